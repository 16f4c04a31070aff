# The texts of 01-one-writer.md: Deutsch. `base` is the digest of the English
# text that was translated, which stands above it. A text that is empty is shown in English.
lesson: one-writer
texts:

  # One writer, many copies
  title:
    base: "9dfe8145a6"
    text: "Einer schreibt, viele haben Kopien"

  # After this you can tell a leader from a follower by what each of them accepts.
  goal:
    base: "34ec799d19"
    text: "Danach kannst du einen Leader von einem Follower daran unterscheiden, was jeder von beiden annimmt."

  # Store something
  step.meet.title:
    base: "9b20aabe9d"
    text: "Etwas speichern"

  # One copy of your data is one accident away from none. So systems keep several.
  #
  # Here are three machines, called *nodes*: **A**, **B** and **C**. A is the *leader*. B and C are *followers*.
  #
  # A *client* is a program that uses the data. Let client 1 store `x = 1`: among the controls, under *Client*,
  # set the value to **1** and press **Write**. Watch which node is asked first.
  step.meet.prose.1:
    base: "00d3666bda"
    text: |
      Wenn es deine Daten nur einmal gibt, genügt ein einziger Unfall, und sie sind weg. Darum halten Systeme mehrere Kopien.

      Hier stehen drei Rechner, *Knoten* genannt: **A**, **B** und **C**. A ist der *Leader*. B und C sind *Follower*.

      Ein *Client* ist ein Programm, das die Daten benutzt. Lass Client 1 `x = 1` speichern: Setz bei den Bedienelementen unter *Client* den Wert auf **1** und drücke auf **Write**. Achte darauf, welcher Knoten zuerst gefragt wird.

  # The client has been told OK
  do.meet.goal.ok:
    base: "642011f09e"
    text: "Der Client hat ein OK bekommen"

  # A, B and C all hold x
  do.meet.goal.copies:
    base: "5bbe1c6244"
    text: "A, B und C haben alle x"

  # That was a question, and nothing is stored yet. Press Write.
  do.meet.nudge.only-read:
    base: "152bacaccb"
    text: "Das war eine Frage, gespeichert ist noch nichts. Drücke auf Write."

  # That went well, under another key. This step is about x.
  do.meet.nudge.other-key:
    base: "5020bd3b8d"
    text: "Das hat geklappt, aber unter einem anderen Schlüssel. In diesem Schritt geht es um x."

  # The client's controls are beside the diagram; on a phone, under Controls.
  do.meet.hint.1:
    base: "3647bd6b33"
    text: "Was der Client tun kann, steht neben dem Diagramm, auf dem Telefon unter Controls."

  # Key x, value 1, then Write.
  do.meet.hint.2:
    base: "35a28f867c"
    text: "Schlüssel x, Wert 1, dann Write."

  # Or press Type a command, above, and give: write x 1
  do.meet.hint.3:
    base: "baa186906b"
    text: "Oder drücke oben auf »Type a command« und gib ein: write x 1"

  # [beat] One write. [beat] Follow the dot with your finger: client, A, then B and C. Say leader and follower, nothing else yet.
  step.meet.note.1.say:
    base: "eb9b8f429b"
    text: "[beat] Ein einziger Schreibauftrag. [beat] Mit dem Finger dem Punkt folgen: Client, A, dann B und C. Leader und Follower sagen, sonst noch nichts."

  # Somebody asks when the OK came. Good question: keep it for the lesson on OK.
  step.meet.note.1.watch_for:
    base: "fd14bef2cc"
    text: "Jemand fragt, wann das OK kam. Gute Frage: für die Lektion über das OK aufheben."

  # Knock on another door
  step.bet.title:
    base: "8b77444be7"
    text: "An einer anderen Tür klopfen"

  # A fresh cluster: nothing is stored yet. B is a node like A, and just as near to the client. So hand the first
  # write to B.
  #
  # The **log**, under each node, is the list of the writes that the node holds.
  step.bet.prose.1:
    base: "70424d37ba"
    text: |
      Ein neuer Cluster: Noch ist nichts gespeichert. B ist ein Knoten wie A und genauso nah am Client. Dann geben wir den ersten Schreibauftrag doch B.

      Das **Log** unter jedem Knoten ist die Liste der Schreibaufträge, die der Knoten hat.

  # How many entries A's log was ahead of B's when the write first showed up.
  question.bet.means:
    base: "6ed6dee864"
    text: "Wie viele Einträge das Log von A dem von B voraus war, als der Schreibauftrag zuerst auftauchte."

  # A client sends write x = 1 to B, a follower. Where does the write show up first?
  question.bet.ask:
    base: "55716cc0e0"
    text: "Ein Client schickt write x = 1 an B, einen Follower. Wo taucht der Schreibauftrag zuerst auf?"

  # In B's log; B then passes it on to A and C
  question.bet.stored.text:
    base: "3a684f966d"
    text: "Im Log von B; B gibt ihn dann an A und C weiter"

  # B took nothing. It is a follower, and a follower's log grows only by what the leader sends.
  question.bet.stored.why:
    base: "c9775d41d3"
    text: "B hat nichts angenommen. B ist ein Follower, und das Log eines Followers wächst nur durch das, was der Leader schickt."

  # In A's log; B only says: ask A instead
  question.bet.refused.text:
    base: "8c323f55cb"
    text: "Im Log von A; B sagt nur: Frag A"

  # In all three logs, at the same moment
  question.bet.together.text:
    base: "be2b094502"
    text: "In allen drei Logs, im selben Augenblick"

  # Copies travel, and travelling takes time. When A had it, B and C did not.
  question.bet.together.why:
    base: "0e98bfe5c6"
    text: "Kopien sind unterwegs, und das dauert. Als A den Eintrag hatte, hatten B und C ihn noch nicht."

  # Nowhere: a follower does not talk to clients
  question.bet.nowhere.text:
    base: "1e8b676688"
    text: "Nirgends: Ein Follower spricht nicht mit Clients"

  # B did answer: it named the leader. The client went there and got its OK.
  question.bet.nowhere.why:
    base: "12aa1973e1"
    text: "B hat sehr wohl geantwortet: Es hat den Leader genannt. Der Client ging dorthin und bekam sein OK."

  # Send the write to B
  run.knock.text:
    base: "085f46b5bf"
    text: "Den Schreibauftrag an B schicken"

  # Hands up: who thinks B keeps it? Who thinks B says no?
  step.bet.note.1.ask:
    base: "e028d992fe"
    text: "Hände hoch: Wer glaubt, dass B ihn behält? Wer glaubt, dass B Nein sagt?"

  # Play it again at 0.25x and stop at the moment B answers.
  step.bet.note.1.if_low:
    base: "76b8f75099"
    text: "Noch einmal mit 0,25-facher Geschwindigkeit abspielen und in dem Moment anhalten, in dem B antwortet."

  # Ask what would happen if both A and B took writes to x at the same moment.
  step.bet.note.1.if_high:
    base: "952a22a762"
    text: "Fragen, was geschähe, wenn A und B im selben Augenblick beide ein neues x annähmen."

  # What you just saw
  step.order.title:
    base: "87cafcd01f"
    text: "Was du gerade gesehen hast"

  # Put the three moments in the order in which they happened. To see them again, go back one step and play it
  # at a lower speed.
  step.order.prose.1:
    base: "1fa6d4cf84"
    text: "Bringe die drei Momente in die Reihenfolge, in der sie eingetreten sind. Um sie noch einmal zu sehen, geh einen Schritt zurück und spiel es langsamer ab."

  # Which came first, which came last?
  question.order.ask:
    base: "ccc6ccc098"
    text: "Was kam zuerst, was zuletzt?"

  # C has a copy of the write
  question.order.copy.text:
    base: "76747cfa15"
    text: "C hat eine Kopie des Schreibauftrags"

  # B points the client to A
  question.order.point.text:
    base: "c78bea05f1"
    text: "B verweist den Client an A"

  # A puts the write in its log
  question.order.leader.text:
    base: "dfbe7837bb"
    text: "A nimmt den Schreibauftrag in sein Log auf"

  # **The leader accepts writes. A follower refuses them and names the leader.** Then the leader copies the
  # write to the followers, so that all three logs end up equal.
  #
  # Not every product is that strict, or that helpful. A PostgreSQL replica refuses writes, but does not say
  # who leads. A MySQL replica takes them until someone sets `read_only`, which is off by default.
  step.order.explain.1:
    base: "aaf11021fc"
    text: |
      **Der Leader nimmt Schreibaufträge an. Ein Follower lehnt sie ab und nennt den Leader.** Danach kopiert der Leader den Schreibauftrag zu den Followern, bis alle drei Logs gleich sind.

      Nicht jedes Produkt ist so streng oder so hilfsbereit. Ein Replikat von PostgreSQL lehnt Schreibaufträge ab, sagt aber nicht, wer der Leader ist. Ein Replikat von MySQL nimmt sie an, bis jemand `read_only` einschaltet; voreingestellt ist es aus.

  # What followers are for
  step.read.title:
    base: "deae438fb8"
    text: "Wozu Follower da sind"

  # A follower that refuses writes is not idle. Ask it a question instead.
  #
  # Read `x` from B or from C: choose the node in the list beside **Read**.
  step.read.prose.1:
    base: "851da1aad2"
    text: |
      Ein Follower, der keine Schreibaufträge annimmt, ist nicht untätig. Stell ihm stattdessen eine Frage.

      Lies `x` von B oder von C: Wähle den Knoten in der Liste neben **Read**.

  # A follower answered a read
  do.read.goal.answered:
    base: "9bbfeb1f8d"
    text: "Ein Follower hat auf eine Leseanfrage geantwortet"

  # The answer was 1
  do.read.goal.value:
    base: "4898ffefb3"
    text: "Die Antwort war 1"

  # A answered that one. Its followers can answer too: choose B or C.
  do.read.nudge.leader:
    base: "e826a09fb6"
    text: "Diesmal hat A geantwortet. Seine Follower können das auch: Wähle B oder C."

  # A read can be sent to any node.
  do.read.hint.1:
    base: "f02f49e617"
    text: "Eine Leseanfrage kannst du an jeden Knoten schicken."

  # In the list beside Read choose: x from C. Then press Read.
  do.read.hint.2:
    base: "399cb58b20"
    text: "Wähle in der Liste neben Read: x from C. Drücke dann auf Read."

  # Or type: read x from C
  do.read.hint.3:
    base: "d84d20a8e9"
    text: "Oder tippe: read x from C"

  # Which of the three nodes can answer a read?
  question.who-reads.ask:
    base: "b63fb5da9d"
    text: "Welche der drei Knoten können eine Leseanfrage beantworten?"

  # A alone: followers do not talk to clients
  question.who-reads.leader-only.text:
    base: "bd0fe2c1ba"
    text: "Nur A: Follower sprechen nicht mit Clients"

  # A follower has just answered one. Followers take no writes, but they do answer.
  question.who-reads.leader-only.why:
    base: "a9cf882d46"
    text: "Ein Follower hat gerade eine beantwortet. Follower nehmen keine Schreibaufträge an, aber sie antworten."

  # Any of them, from the copy it holds
  question.who-reads.each.text:
    base: "099b36e93a"
    text: "Jeder von ihnen, aus seiner eigenen Kopie"

  # Each node answers from its own copy. How fresh that copy is will be a lesson of its own.
  question.who-reads.each.why:
    base: "6176e7168d"
    text: "Jeder Knoten antwortet aus seiner eigenen Kopie. Wie frisch die ist, wird eine eigene Lektion."

  # Two of them together, never one alone
  question.who-reads.majority.text:
    base: "399f181946"
    text: "Immer nur zwei zusammen, nie einer allein"

  # A follower asks nobody. It looks at its own copy and answers, even cut off from the others.
  question.who-reads.majority.why:
    base: "9bcb97ef88"
    text: "Ein Follower fragt niemanden. Er sieht in seine eigene Kopie und antwortet, selbst abgeschnitten von den anderen."

  # The role moves, the name stays
  step.move.title:
    base: "148517046a"
    text: "Die Rolle wandert, der Name bleibt"

  # Is A the leader because it is A? Take the job away from it, politely: a *switchover* hands it to another node.
  #
  # Click C, choose **Switch over**, and see it lead. Then write `x = 2`, and let C accept it.
  #
  # Each leadership has a number, the *term*. A leads in term 1; watch the number change.
  step.move.prose.1:
    base: "c6c269e801"
    text: |
      Ist A der Leader, weil es A ist? Nimm ihm die Aufgabe ab, und zwar höflich: Ein *Switchover* ist ein geplanter Wechsel, der sie einem anderen Knoten übergibt.

      Klicke auf C, wähle **Switch over** und sieh zu, wie C Leader wird. Schreib dann `x = 2`, und lass es C annehmen.

      Jede Amtszeit eines Leaders hat eine Nummer, den *Term*. A ist in Term 1 der Leader; achte darauf, wie sich die Nummer ändert.

  # C leads
  do.move.goal.lead:
    base: "c28adf7bd7"
    text: "C ist der Leader"

  # C has accepted a write
  do.move.goal.write:
    base: "2b98ac186c"
    text: "C hat einen Schreibauftrag angenommen"

  # B leads now. Hand the job on, this time to C.
  do.move.nudge.wrong-node:
    base: "1b2e8f1b7f"
    text: "Jetzt ist B der Leader. Gib die Aufgabe weiter, diesmal an C."

  # C leads. Now see whether it takes a write.
  do.move.nudge.no-write:
    base: "ba0b2af27a"
    text: "C ist der Leader. Sieh nun nach, ob es einen Schreibauftrag annimmt."

  # Click C in the diagram: a menu says what can be done with it.
  do.move.hint.1:
    base: "fe183e8c94"
    text: "Klicke im Diagramm auf C: Ein Menü sagt, was man damit tun kann."

  # Switch over to C, then write x 2.
  do.move.hint.2:
    base: "e1a9d13acf"
    text: "Gib die Aufgabe an C ab (switchover) und schreib dann x 2."

  # Or type: switchover C
  do.move.hint.3:
    base: "8b94cc4494"
    text: "Oder tippe: switchover C"

  # And A?
  step.roles.title:
    base: "58ef4640a5"
    text: "Und A?"

  # The node that accepted the write.
  question.roles.means:
    base: "2ae235529f"
    text: "Der Knoten, der den Schreibauftrag angenommen hat."

  # C leads. A client sends a write to A, the former leader. What does A do?
  question.roles.ask:
    base: "e624bc7a39"
    text: "C ist der Leader. Ein Client schickt einen Schreibauftrag an A, den früheren Leader. Was tut A?"

  # It stores the write: A was the leader first
  question.roles.takes.text:
    base: "2e85051c3d"
    text: "Es speichert ihn: A war zuerst der Leader"

  # Leading is a role, and A gave it away. It now refuses writes like any follower.
  question.roles.takes.why:
    base: "b03f85bf65"
    text: "Leader zu sein ist eine Rolle, und A hat sie abgegeben. Jetzt lehnt es Schreibaufträge ab wie jeder Follower."

  # It gives no answer, so the write is never made
  question.roles.silent.text:
    base: "f404fa1943"
    text: "Es antwortet nicht, und nichts wird geschrieben"

  # A follows C now, and a follower answers: it points to its leader.
  question.roles.silent.why:
    base: "9eafd0ca30"
    text: "A folgt jetzt C, und ein Follower antwortet: Er verweist auf seinen Leader."

  # It says: ask C instead. C stores the write
  question.roles.sends.text:
    base: "c734e2c03f"
    text: "Es sagt: Frag C. Dann speichert ihn C"

  # Write to A
  run.former.text:
    base: "16fc6e3131"
    text: "An A schreiben"

  # Leader and follower are **roles**, not machines. A refused the write that it would have accepted before
  # you handed its job to C, and every copy got it through C.
  #
  # Names differ: PostgreSQL says *primary* and *standby*, MySQL *source* and *replica*. The two roles are
  # the same.
  step.roles.explain.1:
    base: "97acea7e49"
    text: |
      Leader und Follower sind **Rollen**, keine Rechner. A hat den Schreibauftrag abgelehnt, den es angenommen hätte, bevor du seine Aufgabe C gegeben hast, und jede Kopie bekam ihn über C.

      Die Namen sind verschieden: PostgreSQL sagt *Primary* und *Standby*, MySQL *Source* und *Replica*. Die beiden Rollen sind dieselben.

  # C leads. Three writes arrive at once: one at A, one at B, one at C. Whose log gets them first?
  question.three-doors.ask:
    base: "bb7071cb1f"
    text: "C ist der Leader. Drei Schreibaufträge kommen gleichzeitig an: einer bei A, einer bei B, einer bei C. In wessen Log stehen sie zuerst?"

  # Each node's own log gets the write sent to it
  question.three-doors.each.text:
    base: "00466106ab"
    text: "Jeder im Log des Knotens, an den er ging"

  # Only the leader accepts writes. The other two send their clients on.
  question.three-doors.each.why:
    base: "190f51a379"
    text: "Nur der Leader nimmt Schreibaufträge an. Die beiden anderen schicken ihre Clients weiter."

  # A's log: A has led this cluster from its start
  question.three-doors.first.text:
    base: "e13ef13bf6"
    text: "In dem von A: A war von Anfang an Leader"

  # A led until the switchover. What counts is who leads now.
  question.three-doors.first.why:
    base: "7c33e29b9c"
    text: "A war Leader bis zum Switchover. Es zählt, wer es jetzt ist."

  # C's log gets all three of them, in one order
  question.three-doors.leader.text:
    base: "02dba83586"
    text: "Alle drei in dem von C, in einer Reihenfolge"

  # One writer means one order. That is the whole point of having a leader.
  question.three-doors.leader.why:
    base: "795ae6ae39"
    text: "Wenn nur einer schreibt, gibt es nur eine Reihenfolge. Genau dafür gibt es einen Leader."

  # [beat] Cover the letters with your hand: who leads? [beat] The role label, not the letter, answers that.
  step.roles.note.1.say:
    base: "17ef88c5cb"
    text: "[beat] Die Buchstaben mit der Hand abdecken: Wer ist der Leader? [beat] Das sagt die Beschriftung der Rolle, nicht der Buchstabe."

  # Ask for the names their own database uses for the two roles.
  step.roles.note.1.if_high:
    base: "d91cd1124e"
    text: "Nach den Namen fragen, die ihre eigene Datenbank den beiden Rollen gibt."
