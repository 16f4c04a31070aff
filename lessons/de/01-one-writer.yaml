# The texts of 01-one-writer.md: Deutsch. `base` is a digest of the English text in the
# comment above it. An empty text is shown in English.
lesson: one-writer
texts:

  # One writer, many copies
  title:
    base: "9dfe8145a6"
    text: "Einer schreibt, viele haben Kopien"

  # After this you can say why databases keep copies, and why one of them leads.
  goal:
    base: "aeea6136ad"
    text: "Danach kannst du sagen, warum Datenbanken Kopien halten und warum eine davon führt."

  # One node takes the writes. The others copy them.
  keep:
    base: "91365b6653"
    text: "Ein Knoten nimmt die Schreibvorgänge an. Die anderen kopieren sie."

  # One machine
  step.alone.title:
    base: "0af8bac58b"
    text: "Ein Rechner"

  # An airport keeps its departures in a database on one machine, or *node*. We'll call it A.
  #
  # The airline has just saved that your flight leaves from gate 4. But disks fail, and server rooms flood. Today, you're the accident.
  step.alone.prose.1:
    base: "aec794d987"
    text: |
      Ein Flughafen hat seinen Flugplan in einer Datenbank auf einem einzigen Rechner, A. So ein Rechner heißt *Knoten*.

      Die Airline hat gerade gespeichert, dass dein Flug von Gate 4 geht. Aber Festplatten fallen aus, und Serverräume laufen voll Wasser. Heute bist du der Unfall.

  # Destroy A, and see what's left
  do.alone.goal.gone:
    base: "8877a03c7f"
    text: "Zerstöre A und sieh nach, was bleibt"

  # Press *Destroy A*, below the picture.
  do.alone.hint.1:
    base: "ceba06ed5c"
    text: "Drücke *Destroy A* unter dem Bild."

  # The gate number is gone, and there's nowhere else to look it up. One copy of your data is one accident away from none.
  step.alone.explain.1:
    base: "33de243530"
    text: "Die Nummer des Gates ist weg, und sie steht nirgendwo sonst. Wer seine Daten nur einmal hat, hat sie nach einem Unfall gar nicht mehr."

  # [beat] Ask who has ever lost a disk or a phone. [beat] Play it, and ask which gate the flight leaves from.
  step.alone.note.1.say:
    base: "96af7ab0c5"
    text: "[beat] Fragen, wer schon einmal eine Festplatte oder ein Handy verloren hat. [beat] Abspielen und fragen, von welchem Gate der Flug geht."

  # Keep a copy
  step.copy.title:
    base: "e53d3b7be9"
    text: "Eine Kopie anlegen"

  # Go back to before the accident. This time, add a second node, and let it copy A's data first.
  step.copy.prose.1:
    base: "4b744afb26"
    text: "Zurück in die Zeit vor dem Unfall. Füge diesmal einen zweiten Knoten hinzu und lass ihn zuerst die Daten von A kopieren."

  # A second node has the gate
  do.copy.goal.copied:
    base: "c2e7b46a20"
    text: "Ein zweiter Knoten kennt das Gate"

  # Then destroy A again
  do.copy.goal.survives:
    base: "51e52205b4"
    text: "Zerstöre A dann noch einmal"

  # A was gone before another node had the gate, and copying takes a moment. Restore the scene, and wait for the copy.
  do.copy.nudge.early:
    base: "42af30b372"
    text: "A war weg, bevor ein anderer Knoten das Gate kannte, denn Kopieren dauert einen Moment. Drücke „Restore the scene“ und warte auf die Kopie."

  # Press *Add a copy*, and wait until B shows gate 4. Then press *Destroy A*.
  do.copy.hint.1:
    base: "bad3a8b650"
    text: "Drücke *Add a copy* und warte, bis B Gate 4 zeigt. Drücke dann *Destroy A*."

  # A is gone, but B still knows the gate. Keeping the same data on several nodes is called *replication*, and each copy is a *replica*.
  step.copy.explain.1:
    base: "0a161368fb"
    text: "A ist weg, aber B kennt das Gate noch. Dieselben Daten auf mehreren Knoten zu halten heißt *Replikation*, und jede Kopie ist ein *Replikat*."

  # [beat] Play it. [beat] Write *replication* on the board, and ask what could go wrong with two copies.
  step.copy.note.1.say:
    base: "025a8cc675"
    text: "[beat] Abspielen. [beat] *Replikation* an die Tafel schreiben und fragen, was mit zwei Kopien schiefgehen kann."

  # Two answers to one question
  step.meet.title:
    base: "7b12d44031"
    text: "Zwei Antworten auf eine Frage"

  # “The board said gate 9. My plane left from gate 4.”
  step.meet.poster.1.text:
    base: "445e102515"
    text: "„Auf der Anzeige stand Gate 9. Mein Flugzeug ging von Gate 4.“"

  # A passenger, one minute too late
  step.meet.poster.1.title:
    base: "676b95ccac"
    text: "Ein Fluggast, eine Minute zu spät"

  # Copies bring a problem of their own: they can disagree. Here, both A and B accept changes. Each change is called a *write*, and a node lists its writes in a *log*.
  step.meet.prose.1:
    base: "09ab9137b1"
    text: "Kopien bringen ein eigenes Problem mit: Sie können sich widersprechen. Hier nehmen sowohl A als auch B Änderungen an. Jede Änderung heißt *Schreibvorgang*, und ein Knoten listet seine Schreibvorgänge in einem *Log* auf."

  # Change the gate twice
  run.differ.text:
    base: "3f2c562076"
    text: "Das Gate zweimal ändern"

  # Neither node knows which gate is right. The usual fix is to let only one node accept writes: the `leader`. Its `followers` copy them, in the same order.
  step.meet.explain.1:
    base: "c39d016f09"
    text: "Keiner der beiden Knoten weiß, welches Gate stimmt. Die übliche Lösung: Nur ein Knoten nimmt Schreibvorgänge an, der `Leader`. Seine `Follower` kopieren sie in derselben Reihenfolge."

  # Try it with a leader
  run.change.text:
    base: "3dcfa1cad9"
    text: "Mit einem Leader versuchen"

  # A took both writes, copied them to B and C, and told the airline `OK`, or “saved”. All three logs end with gate 4.
  step.meet.explain.2:
    base: "4f5e49d77d"
    text: "A hat beide Schreibvorgänge angenommen, zu B und C kopiert und der Airline `OK` gesagt, also „gespeichert“. Alle drei Logs enden mit Gate 4."

  # [beat] Read the complaint aloud. [beat] Play it, and ask which node is right. [beat] Then follow a write with your finger: to A, then to B and C.
  step.meet.note.1.say:
    base: "efa2cce7c4"
    text: "[beat] Die Beschwerde vorlesen. [beat] Abspielen und fragen, welcher Knoten recht hat. [beat] Dann einem Schreibvorgang mit dem Finger folgen: zu A, dann zu B und C."

  # Someone asking when the OK came. Good question: save it for the lesson on OK.
  step.meet.note.1.watch_for:
    base: "8a93ac630f"
    text: "Jemand fragt, wann das OK kam. Gute Frage: für die Lektion über das OK aufheben."

  # Ask a follower
  step.bet.title:
    base: "d194221648"
    text: "Einen Follower fragen"

  # Leading is a role, and any of the three nodes could have it. Today A leads, and all three agree. But nothing stops the airline from talking to a different node.
  step.bet.prose.1:
    base: "49d24602c1"
    text: "Führen ist eine Rolle, und jeder der drei Knoten könnte sie haben. Heute führt A, und alle drei sind sich einig. Aber nichts hindert die Airline daran, sich an einen anderen Knoten zu wenden."

  # A accepted it, and B got its copy {x} later.
  question.bet.means:
    base: "753f8f7c2b"
    text: "A hat ihn angenommen, und B bekam seine Kopie {x} später."

  # The gate changes, and the airline sends `gate=9` to B, a `follower`. Which node adds it to its log first?
  question.bet.ask:
    base: "ecb210c17c"
    text: "Das Gate ändert sich, und die Airline schickt `gate=9` an B, einen `Follower`. Welcher Knoten nimmt es zuerst in sein Log auf?"

  # Node B, which then passes it on to the others.
  question.bet.stored.text:
    base: "ac95e6e72f"
    text: "Knoten B, der es dann an die anderen weitergibt."

  # B refused the write, and told the airline to ask A.
  question.bet.stored.why:
    base: "95857f7ea4"
    text: "B hat den Schreibvorgang abgelehnt und die Airline an A verwiesen."

  # Node A, after B has sent the airline there.
  question.bet.refused.text:
    base: "425c22b058"
    text: "Knoten A, nachdem B die Airline dorthin geschickt hat."

  # All three, at the same moment.
  question.bet.together.text:
    base: "47ab5d8b93"
    text: "Alle drei, im selben Augenblick."

  # Copying takes time. When A had the write, it was still on its way to B and C.
  question.bet.together.why:
    base: "c7b958d9f8"
    text: "Kopieren dauert. Als A den Schreibvorgang hatte, war er noch unterwegs zu B und C."

  # None, because B drops it without a word.
  question.bet.nowhere.text:
    base: "ae28426e63"
    text: "Keiner, weil B es wortlos verwirft."

  # B did answer: it said that A is the `leader`. The airline asked A and got its `OK`.
  question.bet.nowhere.why:
    base: "cecbef1166"
    text: "B hat geantwortet: A ist der `Leader`. Die Airline hat A gefragt und ihr `OK` bekommen."

  # Send it to B
  run.knock.text:
    base: "b5f18e7c24"
    text: "An B schicken"

  # Why does B refuse the write?
  step.bet.reflection.1.ask:
    base: "569b88d946"
    text: "Warum lehnt B den Schreibvorgang ab?"

  # Followers don't accept writes. While A is the only node that does, the others get the same gates in the same order.
  step.bet.reflection.1.answer:
    base: "64da47c873"
    text: "Follower nehmen keine Schreibvorgänge an. Solange nur A das tut, bekommen die anderen dieselben Gates in derselben Reihenfolge."

  # [beat] Take the vote. [beat] Play it, and stop when B answers.
  step.bet.note.1.say:
    base: "753b8675d3"
    text: "[beat] Abstimmen lassen. [beat] Abspielen und anhalten, wenn B antwortet."

  # Ask what would happen if A and B both accepted writes. It's what the passenger saw.
  step.bet.note.1.if_high:
    base: "b8d6a9c607"
    text: "Fragen, was geschähe, wenn A und B beide Schreibvorgänge annähmen. Genau das hat der Fluggast erlebt."

  # A change of leader
  step.roles.title:
    base: "a49856e64f"
    text: "Ein Wechsel des Leaders"

  # So every write depends on A. But A is due for maintenance, so it has swapped roles with C. It keeps running for now. The change of leader goes into the logs too.
  step.roles.prose.1:
    base: "d048ab97fd"
    text: "Jeder Schreibvorgang hängt also von A ab. Aber A muss gewartet werden und hat deshalb mit C die Rollen getauscht. Vorerst läuft A weiter. Auch der Wechsel des Leaders kommt in die Logs."

  # The airline hasn't heard of the change, so it sends `gate=5` to A as usual. Which node accepts it?
  question.roles.ask:
    base: "b1140ca41c"
    text: "Die Airline weiß nichts von dem Wechsel und schickt `gate=5` wie gewohnt an A. Welcher Knoten nimmt es an?"

  # Node C, once A has turned it down.
  question.roles.sends.text:
    base: "6b0523f5c9"
    text: "Knoten C, nachdem A es abgelehnt hat."

  # Only the current `leader` accepts writes, and that's C now.
  question.roles.sends.why:
    base: "575a3d94a9"
    text: "Nur der aktuelle `Leader` nimmt Schreibvorgänge an, und das ist jetzt C."

  # Node A, which then hands it over to C.
  question.roles.takes.text:
    base: "24e2499602"
    text: "Knoten A, der es dann an C weitergibt."

  # Any node can be the leader. A has handed that role to C, so now it's a `follower` like B.
  question.roles.takes.why:
    base: "c7361ecffe"
    text: "Jeder Knoten kann der Leader sein. A hat diese Rolle an C abgegeben und ist jetzt ein `Follower` wie B."

  # Neither. A ignores it, and C never sees it.
  question.roles.silent.text:
    base: "a8fc878bb7"
    text: "Keiner. A ignoriert es, und C sieht es nie."

  # A did answer: it told the airline to ask C.
  question.roles.silent.why:
    base: "f2b72fc4bd"
    text: "A hat geantwortet und die Airline an C verwiesen."

  # Send it to A
  run.former.text:
    base: "096f9cc3e6"
    text: "An A schicken"

  # [beat] Cover the letters with your hand: which node is the leader? [beat] The crown tells you, not the letter.
  step.roles.note.1.say:
    base: "60af66689b"
    text: "[beat] Die Buchstaben mit der Hand abdecken: Wer ist der Leader? [beat] Das sagt die Krone, nicht der Buchstabe."

  # Two lookups
  step.read.title:
    base: "32bdfd7fe6"
    text: "Zwei Abfragen"

  # Copies can do more than wait for an accident. It's the next day, with a new flight at gate 7, and A is the `leader`. The departure board looks up the gate twice. Each lookup is a *read*.
  step.read.prose.1:
    base: "81b47b0764"
    text: "Kopien können mehr, als auf einen Unfall zu warten. Am nächsten Tag geht ein neuer Flug von Gate 7, und A ist der `Leader`. Die Anzeigetafel („Board“) fragt das Gate zweimal ab. Das sind zwei *Leseanfragen*."

  # A answered both reads, while B and C sat idle. They have the gate too.
  sentence.leader.why:
    base: "cffcc1a69b"
    text: "A hat beide Anfragen beantwortet, während B und C nichts zu tun hatten. Auch sie kennen das Gate."

  # leader answered {count(reads.where(node == A))} of 2
  sentence.leader.measured:
    base: "4c0153eb93"
    text: "{count(reads.where(node == A))} von 2 beim Leader"

  # To A, the one node that can answer
  sentence.leader:
    base: "d89c694578"
    text: "An A, denn nur er kann antworten"

  # That helps, but the leader still gets some of the reads.
  sentence.all.why:
    base: "49fcf69b1d"
    text: "Das hilft, aber einen Teil der Anfragen bekommt der Leader immer noch."

  # leader answered {count(reads.where(node == A))} of 2
  sentence.all.measured:
    base: "4c0153eb93"
    text: "{count(reads.where(node == A))} von 2 beim Leader"

  # To each node in turn, to share the work
  sentence.all:
    base: "998a6ac1e8"
    text: "Reihum an alle, um die Arbeit zu teilen"

  # B answered both reads from its own copy, without asking the leader.
  sentence.follower.why:
    base: "8ebb5f7075"
    text: "B hat beide Anfragen aus seiner eigenen Kopie beantwortet, ohne den Leader zu fragen."

  # leader answered {count(reads.where(node == A))} of 2
  sentence.follower.measured:
    base: "4c0153eb93"
    text: "{count(reads.where(node == A))} von 2 beim Leader"

  # To B, even though it refuses writes
  sentence.follower:
    base: "e198ca11b1"
    text: "An B, obwohl er Änderungen ablehnt"

  # Both reads need an answer, and A is busy. Where should they go to give A the least work?
  step.read.tries.1.ask:
    base: "ee3a05cadf"
    text: "Beide Anfragen brauchen eine Antwort, und A hat viel zu tun. Wohin sollen sie gehen, damit A möglichst wenig Arbeit hat?"

  # [beat] Let the class choose, and play it. [beat] Read out how many A answered.
  step.read.note.1.say:
    base: "34732f00ab"
    text: "[beat] Den Saal wählen lassen und abspielen. [beat] Vorlesen, wie viele Anfragen A beantwortet hat."

  # Find the leader
  step.check.title:
    base: "5674723e7b"
    text: "Den Leader finden"

  # Real servers don't wear crowns. Without this picture, how could you tell which of these nodes is the leader?
  question.find.ask:
    base: "ff90debe01"
    text: "Echte Server tragen keine Krone. Wie findest du ohne dieses Bild heraus, welcher dieser Knoten der Leader ist?"

  # Look at the names. The writer always comes first.
  question.find.first.text:
    base: "e108ed18dc"
    text: "Auf die Namen schauen. Wer schreibt, steht immer vorn."

  # Any node can be the leader. A could hand that role to C.
  question.find.first.why:
    base: "09054cb4e1"
    text: "Jeder Knoten kann der Leader sein. A könnte diese Rolle an C abgeben."

  # You couldn't. Each takes writes, and each has a copy.
  question.find.any.text:
    base: "964b2ec8b0"
    text: "Gar nicht. Jeder schreibt, und jeder hat eine Kopie."

  # That's how the airport ended up with two gates for one plane.
  question.find.any.why:
    base: "ba64fbd743"
    text: "So kam der Flughafen zu zwei Gates für ein Flugzeug."

  # Send each a new gate. Two of them will refuse.
  question.find.write.text:
    base: "4edc54dda2"
    text: "Jedem ein neues Gate schicken. Zwei lehnen ab."

  # That's the difference: the `leader` accepts writes, and a `follower` refuses them.
  question.find.write.why:
    base: "7331e6984d"
    text: "Das ist der Unterschied: Der `Leader` nimmt Schreibvorgänge an, ein `Follower` lehnt sie ab."

  # Ask each for the gate. Two of them will refuse.
  question.find.silence.text:
    base: "d102aa821a"
    text: "Jeden nach dem Gate fragen. Zwei lehnen ab."

  # Followers answer reads too. B just answered two of them.
  question.find.silence.why:
    base: "23d5499067"
    text: "Auch Follower beantworten Leseanfragen. B hat das gerade zweimal getan."

  # What you can do now
  step.keep.title:
    base: "fa0d0940dc"
    text: "Was du jetzt kannst"

  # - With *replication*, data outlives a machine (*redundancy*), and more nodes can answer reads (*read scalability*).
  # - The `leader` accepts writes. A `follower` refuses them, but can answer reads.
  # - The cost is *complexity*: more machines, and copies to keep in step.
  step.keep.prose.1:
    base: "f95a080807"
    text: |
      - Mit *Replikation* überleben die Daten einen Rechner (*Redundanz*), und mehr Knoten können Leseanfragen beantworten (*Leseskalierung*).
      - Der `Leader` nimmt Schreibvorgänge an. Ein `Follower` lehnt sie ab, beantwortet aber Leseanfragen.
      - Der Preis ist *Komplexität*: mehr Rechner, und Kopien, die auf demselben Stand bleiben müssen.

  # What does your own database call the two roles?
  step.keep.note.1.ask:
    base: "18288438a3"
    text: "Wie nennt eure eigene Datenbank die beiden Rollen?"
