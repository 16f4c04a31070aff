version: 1
title: Ticket shop
minutes: 35
about: 2,000 orders a second, three sites, and no seat may be sold twice.
seed: 7
write_rate: 2000
opening: >-
  We sell tickets for big concerts. When a sale opens, everybody arrives in the same minute. Design the database
  behind it: how it's replicated, and what happens when something breaks.
first_turn: Before you draw anything, what do you need to know?

today:
  clients: [buyers, the seat map]
  set: { nodes: 1, capacity: 40/s, latency: 1ms, client-latency: 2ms, flush: 1ms, apply: 0ms, outstanding: none }
  do: [load writes 10/s by 1, load reads 70/s by 2, wait 6s]
  say: A small model of a sale on one machine. It's full, and it has the only copy.

facts:
  - id: size
    ask: How much data is it?
    say: Very little. 60,000 seats a concert, a few hundred concerts. It fits on one machine.
    big: fits on one
    small: "machine: no need to shard"
  - id: loss
    ask: Can we ever lose a confirmed order?
    say: No. Once we've said “sold”, it's sold. People book flights around these concerts.
    big: "0"
    small: confirmed orders lost
    missed: Can we ever lose a confirmed order? That one answer picks your replication mode.
  - id: budget
    ask: What's the budget?
    say: Machines are cheap next to a failed sale. Just don't be silly about it.
  - id: outage
    ask: How long can the sale be down?
    say: A minute hurts, but we'd live. Ten minutes is in the newspapers.
    big: 1 min
    small: outage we can live with
    missed: How long can the sale be down? Without a number you can't say whether a person may do the failover.
  - id: regions
    ask: Where do you run today?
    say: >-
      Two regions, West and East, 64 milliseconds there and back. We also have a small site halfway between them,
      Central.
    big: 64 ms
    small: West to East and back
    missed: Where do we run? I had to tell you that myself.
  - id: language
    ask: Which language is the shop written in?
    say: Java, mostly. Would another answer change your design?
  - id: latency
    ask: How fast does an order have to be?
    say: Under 300 milliseconds for 99 out of 100. If it's slower, people click again.
    big: 300 ms
    small: p99 for an order
    missed: How fast does an order have to be? You had 300 ms to spend, and that buys a lot of safety.
  - id: peak
    ask: How many orders do you get at the peak?
    say: About 2,000 a second for the first ten minutes. After that it's quiet.
    big: 2,000/s
    small: orders at the peak
    missed: How many orders a second? You chose how long each one waits without knowing how many there are.
  - id: failure
    ask: What if a node fails?
    say: We'll get to that. What do you want to have promised by then?
  - id: double
    ask: Can a seat ever be sold twice?
    say: Never. It happened once. I had two people with valid tickets standing at the same seat.
    big: Never
    small: one seat, two buyers
    missed: Can a seat be sold twice? A lost order is one thing. Two people at one seat is another.
  - id: reads
    ask: How many reads are there for each order?
    say: Fifty for every order, mostly people staring at the seat map. One node can answer about 40,000 a second.
    big: "50 : 1"
    small: reads to orders
    missed: How many reads for each order? It decides whether the leader can answer them alone.
  - id: pay
    ask: Who takes the payment?
    say: A payment provider. If we don't answer, they send the same order again until we do.
    big: retried
    small: until we answer
  - id: stale
    ask: How fresh does the seat map have to be?
    say: Five seconds old is fine, as long as nobody pays for a seat that's gone.
    big: 5 s
    small: the seat map may lag
    missed: How fresh does the seat map have to be? A few seconds of slack takes almost all the reads off your leader.
  - id: oncall
    ask: Is somebody on call?
    say: Yes. It takes about ten minutes from the page to the first sensible command.
    big: 10 min
    small: until a person can act
    missed: Is somebody on call, and how fast are they? It takes them ten minutes.

# An order writes one seat. The shop's servers stand in no region: there's one near every node, so
# reads from the nearest node spread evenly.
clients: [the shop]
set:
  clients: 1
  latency: 1ms
  client-latency: 2ms
  jitter: 5
  flush: 0.5ms
  apply: 0ms
  batch: 256
  window: 10000
  keys: 100000
  outstanding: none
  election-timeout-min: 10s
  election-timeout-max: 12s
  operation-timeout: 1s
do:
  - add region West
  - add region Central
  - add region East
  - latency region West region Central 16ms
  - latency region Central region East 16ms
  - latency region West region East 32ms

choices:
  - id: place
    ask: Where would you put the nodes?
    needs: regions
    unasked: >-
      We run in West and East, 64 milliseconds apart, with a small site between them called Central. Where would you
      put the nodes?
    default: three
    why: No region has a majority, so three votes are left whichever one we lose.
    options:
      - id: one
        text: Three in West, each in its own building
        caption: Three nodes in one place.
        do: ["place A,B,C in West", wait 1.5s]
      - id: two
        text: Two in West, one in East
        caption: Three nodes in two places.
        do: ["place A,B in West", place C in East, wait 1.5s]
      - id: three
        text: Two in West, two in East, one in Central
        caption: Five nodes in three places.
        set: { nodes: 5 }
        do: ["place A,B in West", place C in Central, "place D,E in East", wait 1.5s]
  - id: mode
    ask: Someone presses “Buy”. When do you tell them it's sold?
    default: majority
    why: Three of five always include another region, and a leader that's cut off can't confirm anything.
    holders: has the order when the buyer hears “sold”
    options:
      - id: alone
        text: As soon as the leader has the order
        caption: The buyer hears “sold” while only A has the order.
        set: { replication: async }
      - id: copy
        text: Once one other node has it too
        caption: The buyer hears “sold” once the quickest other node has the order.
        set: { replication: semi-sync }
      - id: majority
        text: Once a majority of the nodes has it
        caption:
          - { when: place == three, say: The buyer hears “sold” once three of five nodes have the order. }
          - { say: The buyer hears “sold” once two of three nodes have the order. }
        set: { replication: quorum }
      - id: every
        text: Once every node has it
        caption: The buyer hears “sold” once every node has the order.
        set: { replication: sync }
  - id: who
    ask: Your leader dies. Who picks the next one?
    why: We have one minute. An election takes about ten seconds, and a person takes ten minutes.
    options:
      - id: vote
        text: The nodes hold an election
        caption:
          - { when: place == three, say: A new leader needs three of five votes. }
          - { say: A new leader needs two of three votes. }
        set: { failover: automatic }
      - id: person
        text: The engineer on call promotes one
        caption: A new leader waits for the engineer.
        set: { failover: manual }
  - id: map
    ask: Everybody is refreshing the seat map. Which node answers them?
    default: near
    why: One node answers 40,000 reads a second, and we get 100,000. The map may be a little old.
    options:
      - { id: central, text: The leader, caption: The leader serves the seat map., set: { reads: leader } }
      - { id: near, text: The nearest node, caption: The nearest node serves the seat map., set: { reads: round-robin } }

estimate:
  ask: >-
    Good. Before we run it: what's the p99 of an order? From the moment it reaches our server until we can say “sold”.
  do: [load writes 2000/s, wait 200ms]
  speed: 0.05
  measure:
    p99: latency(writes, 99%)
    p50: latency(writes, 50%)
    remote: (mode == every and place != one) or (mode == majority and place == three)
  say:
    - when: p99 - p50 < 1ms
      say: "{confirmed} orders, measured. Nothing had to queue, so the typical one took almost as long: {p50}."
    - say: "{confirmed} orders, measured. Half of them took {p50} or less."
  result:
    label: p99 of an order
    requirement: 99 of 100 orders take at most 300 ms
    value: p99
    limit: 300ms
    fact: latency
  sum:
    - { label: From our server to the leader and back, value: "2 * link(1, A).delay" }
    - { when: mode != alone and not remote, label: To the node next door and back, value: "2 * link(A, B).delay" }
    - { when: remote and mode == majority, label: To Central and back, value: "2 * link(A, C).delay" }
    - { when: remote and mode == every and place == two, label: To East and back, value: "2 * link(A, C).delay" }
    - { when: remote and mode == every and place == three, label: To East and back, value: "2 * link(A, D).delay" }
  rest: Disks and jitter
  remark:
    - { when: map == central, say: "That's with nobody looking at the seat map, which your leader has to serve as well." }

break:
  ask: >-
    It's three minutes past eight and the sale is in full swing. The region with your leader goes dark. What happens
    next?
  hint: "Walk me through it: who notices, who decides, what's missing?"
  before: 20:03. The sale is in full swing.
  # After the crash, a few orders are enough to see when the shop is back.
  steps:
    - do: [wait 40ms, kill region West, load writes 4/s, wait 10ms]
      speed: 0.05
      say:
        - { when: place == one, say: West goes dark. All three nodes were there. }
        - { say: "West goes dark. A was the leader, and B was next to it." }

    - when: place == one
      do: [load writes 1 per minute, wait 3h, expect confirmed == 0]
      say: There's nothing anywhere else to promote. We wait three hours for West.
    - when: place == one and who == vote
      do: [restart region West, load writes 4/s, wait until confirmed > 0 within 40s]
      measure: { down: outage }
      say: Power is back. The nodes elect {leader}, and orders go through again.
    - when: place == one and who == person
      do: [restart region West, promote freshest, load writes 4/s, wait until confirmed > 0 within 10s]
      speed: 1
      measure: { down: outage }
      say: Power is back. The engineer promotes {leader}, and orders go through again.

    - when: place == two and who == vote
      do: [wait 25s, expect leader == none and node(C).role == candidate]
      say: C calls an election and votes for itself. That's one vote of three. It keeps trying, and never wins.
    - when: place == three and who == vote
      do: [wait until leader != none within 30s]
      speed: 5
      say: C, D and E have heard no heartbeat for ten seconds. They're three of five, so they can elect {leader}.
    - when: place == three and who == vote and mode != every
      do: [wait until confirmed > 0 within 10s]
      speed: 1
      measure: { down: outage }
      say: The shop finds {leader}, and orders go through again.
    - when: place == three and who == vote and mode == every
      do: [wait 13s, expect confirmed == 0]
      say: But every order still waits for A and B, and they're dead.
    - when: place != one and who == person
      do: [wait 25s, expect leader == none]
      say:
        - { when: place == two, say: "The pager rings. Until somebody acts, C waits." }
        - { say: "The pager rings. Until somebody acts, C, D and E wait." }

    - when: place == two
      do:
        - load writes 6 per minute
        - wait 575s
        - expect confirmed == 0
        - set failover manual
        - set replication async
        - promote C
        - load writes 4/s
        - wait until confirmed > 0 within 10s
      measure: { down: outage }
      say: Ten minutes after the crash, the engineer promotes C and lets it run on its own.
    - when: place == three and who == vote and mode == every
      do:
        - load writes 6 per minute
        - wait 575s
        - expect confirmed == 0
        - set replication quorum
        - load writes 4/s
        - wait until confirmed > 0 within 10s
      measure: { down: outage }
      say: Ten minutes after the crash, the engineer tells {leader} to stop waiting for them. Orders go through again.
    - when: place == three and who == person and mode != every
      do:
        - load writes 6 per minute
        - wait 575s
        - promote freshest
        - load writes 4/s
        - wait until confirmed > 0 within 10s
      measure: { down: outage }
      say: Ten minutes after the crash, the engineer promotes {leader}, which has the most orders.
    - when: place == three and who == person and mode == every
      do:
        - load writes 6 per minute
        - wait 575s
        - set replication quorum
        - promote freshest
        - load writes 4/s
        - wait until confirmed > 0 within 10s
      measure: { down: outage }
      say: Ten minutes after the crash, the engineer promotes {leader} and tells it to stop waiting for A and B.

    # A sale like this sells out, so a confirmed seat that's free on the new leader gets a second buyer.
    - do: [load stop]
      measure: { twice: missing }
      bad: lost > 0
      say:
        - when: lost > 0
          say: >-
            {lost} buyers had heard “sold”, but their orders hadn't arrived anywhere outside West. {leader} thinks
            those seats are free, so they're sold again.
        - { when: place == one, say: "The disks survived, and so did every confirmed order." }
        - { say: Nothing is missing. Every confirmed order was already on a node outside West. }
  results:
    - label: without orders
      requirement: The sale is down for at most a minute
      value: down
      limit: 1min
      fact: outage
      draw: bar
    - label: confirmed orders lost
      requirement: No confirmed order is lost
      value: lost
      limit: 0
      fact: loss
    - label: seats sold twice
      requirement: No seat is sold twice
      value: twice
      limit: 0
      fact: double
      draw: dots
      note:
        - when: twice > 0
          say: Each of these seats has a buyer and is free on the new leader. In a sold-out sale, it gets a second one.
  verdict:
    - when: lost == 0 and worst_lost > 0
      say: "{down} without orders. Nobody lost a seat tonight, but that was luck: I can think of a fault that loses orders."
    - when: down <= 1min and lost == 0 and worst_p99 > 300ms
      say: "{down} without orders, and nobody lost a seat. Now I'm worried about your leader and that seat map."
    - { when: down <= 1min and lost == 0, say: "{down} without orders, and nobody lost a seat. I'd take that." }
    - when: down <= 1min
      say: You were back in {down}. But {twice} people have a ticket for a seat we've sold to someone else.
    - { when: lost == 0, say: "Nobody lost a seat. But {down} without orders is a long time on sale night." }
    - say: "{down} without orders, and {twice} people with a ticket for somebody else's seat. That's a bad evening."

search:
  moments: [0s, 450ms]
  first: [load writes 200/s, wait 100ms]
  before:
    - { name: a congested link, do: [latency A B 50ms, wait 1s], speed: 1, say: The link from A to B is congested. }
  faults:
    - name: the leader crashes
      do: [kill A, load stop]
      speed: 0.1
      say: A, the leader, crashes.
    - name: the leader is cut off and then crashes
      do: [partition A, wait 50ms, kill A, load stop]
      speed: 0.1
      say: A, the leader, loses its links to the other nodes, and crashes a moment later.
    - name: the leader is cut off for 20 s
      do: [partition A, load writes 2/s, wait 20s, heal, load stop]
      speed: 5
      measure: { down: outage }
      say: A, the leader, is cut off from the other nodes for 20 seconds. The shop still reaches it.
    - name: a follower crashes
      do: [kill B, load stop]
      speed: 0.1
      say: B, a follower, crashes.
    - name: West is cut off for 20 s
      when: place != one
      do: [partition A B, load writes 2/s, wait 20s, heal, load stop]
      speed: 5
      measure: { down: outage }
      say: The nodes in West are cut off from the others for 20 seconds. The shop still reaches them.
    - name: a region burns down
      when: place == one
      do: [kill region West, "wipe A,B,C", load stop]
      speed: 0.1
      say: West burns down, with all three disks. Every order is gone, and this sale was only a tenth of a second old.
    - name: a region burns down
      when: place != one
      do: [kill region West, "wipe A,B", load stop]
      speed: 0.1
      say: West burns down, with the disks of A and B.
    - name: a region burns down
      when: place != one
      do: [kill region East, load stop]
      speed: 0.1
      say: East burns down.
    # One request stands for 200 here.
    - name: everybody refreshes the seat map
      do:
        - set operation-timeout 5s
        - set capacity 200/s
        - load writes 10/s
        - load reads 500/s
        - wait 500ms
        - load stop
        - wait until pending == 0 within 5s
        - set capacity none
      speed: 0.25
      measure: { p99: "latency(writes, 99%)" }
      say: Everybody refreshes the seat map, 100,000 times a second. One node can answer 40,000.
    - name: an ordinary sale
      do: [load stop, write seat12 sold, "wait until all n in nodes: store(n).seat12 == sold"]
      speed: 0.1
      measure: { age: time - last_write.called }
      say: Nothing is broken. A seat is sold, and {age} later every node shows it.
  results:
    - label: until every seat map shows a sale
      requirement: The seat map is at most 5 s old
      value: age
      limit: 5s
      fact: stale
  steps:
    - when: not node(A).wiped or place != one
      do: [load writes 1/s, wait 20s]
      speed: 10
      measure: { down: outage, is_selling: "count(writes.where(ok and called > time - 3s)) > 0" }
      say:
        - { when: is_selling, say: "Twenty seconds later, {leader} is taking orders." }
        - { when: leader == none, say: "Twenty seconds later, there's no leader." }
        - { say: "Twenty seconds later, every order still waits for a node that's gone." }
    - when: is_selling == false and leader != none
      do: [load stop, wait 580s, set replication async, load writes 4/s, wait until confirmed > 0 within 10s]
      measure: { down: outage }
      say: Ten minutes after the fault, the engineer tells {leader} to stop waiting.
    - when: is_selling == false and leader == none
      do:
        - load stop
        - wait 580s
        - set failover manual
        - set replication async
        - promote freshest
        - load writes 4/s
        - wait until confirmed > 0 within 10s
      measure: { down: outage }
      say: Ten minutes after the fault, the engineer promotes {leader}, which has the most orders.
    - when: leader != none
      do: [load writes 10/s, wait 500ms, load stop]
      speed: 0.5
      measure: { twice: missing, p99: "latency(writes, 99%)" }
      bad: lost > 0 or down > 1min
      say:
        - when: lost > 0
          say: At the full 2,000 a second, {lost} confirmed orders aren't on {leader}, so those seats are sold again.
        - { when: down > 1min, say: "No order is lost, but we sold nothing for {down}." }
        - { say: No order is lost. }
  note: It plays a sample of the orders, and scales each loss up to 2,000 a second.

probes:
  - id: only-leader
    skill: fail
    when: mode == alone and lost == 0
    ask: Nothing was lost tonight. But when you said “sold”, only A had the order. What if A alone had failed?
    hint: Where was the order between “sold” and the first copy?
    run:
      do:
        - load writes 2000/s
        - wait 20ms
        - partition A
        - wait 20ms
        - kill A
        - load stop
        - wait 20ms
        - promote freshest
        - wait 20ms
      speed: 0.03
      say: A loses its network, and 20 milliseconds later its power. {leader} takes over.
      results:
        - { label: confirmed orders lost, value: lost, limit: 0, fact: loss, draw: dots }
    answer: >-
      We'd have lost {lost} orders, because A went on saying “sold” while nothing it sent arrived. Tonight all three
      nodes stopped together, and the last copies got through. That was luck, not design. If we may never lose an
      order, another node has to have it before the buyer hears “sold”.
  - id: call
    skill: operate
    when: lost > 0
    ask: >-
      {twice} people have a confirmation we know nothing about, and their seats have been sold again. What do you do
      on Monday morning?
    hint: Where do those orders still exist?
    answer: >-
      First I'd make sure West's disks aren't touched, because those orders are still in the old leader's log, and
      rejoining would erase them. I'd compare that log with the payment provider's records to get the list of names.
      Then people get a phone call, not an email: whoever bought first keeps the seat, and the other one gets a better
      seat or their money back. And I'd change when we say “sold”, or this happens again.
  - id: third
    skill: fail
    when: place == two and who == vote
    ask: The node in East was alive the whole time. Why didn't it take over?
    hint: Count the votes on each side.
    answer: >-
      Because it only has one vote out of three. From East, a dead region and a cut cable look exactly the same, so a
      single node mustn't promote itself. With two regions, one of them always holds the majority, and if that's the
      one you lose, you're stuck. I need a third place with a vote. It can be tiny.
  - id: next-door
    skill: choose
    when: lost > 0 and mode != alone
    ask: You waited for a second copy and still lost {lost} orders. How?
    hint: Which node always answers first?
    answer: >-
      Both copies were in West. I waited for whichever node answered first, and that's always the one next door. So I
      had two copies and one power supply. What counts isn't how many copies I wait for but where they are: at least
      one of them has to be in another region before we say “sold”.
  - id: slow
    skill: fail
    when: mode == every
    ask: It's a normal Friday, nothing is broken, but one node's disk has become very slow. What do your buyers notice?
    hint: Who has to answer before you can say “sold”?
    answer: >-
      Every order becomes as slow as that disk, because I wait for all the nodes. If it stops answering, the sale
      stops. So adding a node made us less available, not more. I'd wait for a majority instead: then one slow node
      can't hold anyone up.
  - id: pager
    skill: operate
    when: who == person and place != one
    ask: We were down for {down}, and most of that was someone finding their laptop. What would you change?
    hint: Could the nodes decide without a person? When is that safe?
    answer: >-
      I'd let the nodes elect a leader themselves, which takes about ten seconds. That only survives a lost region if
      there are three places with a vote, so that any two of them are a majority. I'd keep the person for the unusual
      cases, and for planned switchovers, where ten minutes don't matter.
  - id: one-region
    skill: choose
    when: place == one
    ask: You had three copies of everything. Why were we down for {down}?
    hint: What do three copies in one place protect you from?
    answer: >-
      All three were in one region. They protect us from a dead disk or a dead building, but not from losing West as a
      whole. Nothing outside had the data, so there was nothing to promote. I'd move one voting node to East and one
      to Central, and wait for a majority. That adds the 32 milliseconds to Central and back, and we have 300.
  - id: cut
    skill: fail
    when: place != one
    ask: >-
      Suppose West hadn't lost power. Only its network link to the other sites was cut, for thirty seconds, and people
      in West kept buying. What happens to your design?
    hint: Who can still sell on each side of the cut?
    run:
      set: { clients: 2, pre-vote: on }
      clients: [the shop in West, the shop in East]
      do:
        - place client 1 in West
        - place client 2 in East
        - partition region West
        - load writes 3/s by 1
        - load writes 3/s by 2
        - wait 30s
        - load stop
        - wait 2s
        - heal
        - wait 3s
        - expect leaders == 1
      speed: 5
      measure:
        west: count(writes.where(ok and client == 1))
        east: count(writes.where(ok and client == 2))
      say:
        - when: west > 0 and east > 0
          say: A went on selling until it noticed that it was alone. Then the other side sold, under {leader}.
        - { when: east > 0, say: "A couldn't reach a majority, so it couldn't sell. {leader} could." }
        - { when: west > 0, say: A had all it needed and kept selling. The other side waited. }
        - { say: Nobody could confirm an order until the link was back. }
      results:
        - { label: confirmed orders erased when the link came back, value: lost, limit: 0, fact: loss }
      note: Measured at three orders a second on each side, and scaled up to 1,000 on each.
    answer:
      - when: west > 0 and east > 0
        say: >-
          We'd sell seats twice. People in West keep buying from the old leader, because it doesn't need anyone outside
          West to say “sold”. It takes about ten seconds to notice that it's lost its majority, and by then the other
          side is electing its own leader. When the link comes back, {lost} orders that West confirmed are erased.
          A leader that can't reach a majority mustn't confirm anything, not even for ten seconds.
      - when: east > 0
        say: >-
          People in West get an error, and that's what I want. Their leader can't reach a majority, so it can't confirm
          anything. After about ten seconds the other side elects a new one, and everybody who can reach it carries on.
          No seat is sold twice. I'd rather disappoint some buyers for thirty seconds than promise two of them the same
          seat.
      - when: west > 0 and who == vote
        say: >-
          West carries on and East waits. West has two of three votes, so it stays in charge, and the single node in
          East can't elect itself. No seat is sold twice. But it only went well because the majority was on the side
          that survived. When West lost power, the same arithmetic kept us down.
      - when: west > 0
        say: >-
          West carries on and the other side waits, because nobody has promoted anyone. That's fine as long as the
          engineer doesn't panic. If they promote a node in East while West is still selling, we sell the same seats
          twice. So the first step in their instructions has to be: make sure West has stopped.
      - when: mode == every
        say: >-
          Nobody can buy a ticket anywhere. Every order waits for all the nodes, and some of them are on the other side
          of the cut. No seat is sold twice, but a broken cable has stopped the whole sale. With a majority, one side
          could have gone on.
      - say: >-
          Nobody can buy a ticket anywhere. The leader in West can't reach a majority, and the other side has one but
          is waiting for a person. No seat is sold twice, so it's safe, just slow. If the nodes held an election, the
          other side would be selling again after about ten seconds.
  - id: hot-leader
    skill: predict
    when: map == central
    ask: Fifty reads for every order is 100,000 a second. All of them on your leader?
    hint: How old may the seat map be?
    answer: >-
      No, that was a mistake. One node answers 40,000 a second, so the reads pile up, and orders wait in the same
      queue: the p99 reaches {worst_p99} after only half a second of that. The seat map may be a few seconds old, so replicas can answer
      it, or a cache that refreshes once a second.
  - id: map
    skill: choose
    when: map == near
    ask: The map shows seat 12 as free. Someone clicks on it and it's gone. Is that a bug?
    hint: "Which has to be right: the picture of the seat, or the sale?"
    answer: >-
      No, that's the price of not asking the leader a hundred thousand times a second. The map comes from a replica, so
      it can be a moment old. Buying is different: that goes to the leader, and it says “sell seat 12 only if it's
      still free”. So the map can be wrong, but the sale can't. I'd make the message friendly and refresh the map at
      once.
  - id: five
    skill: choose
    when: place == three
    ask: You're paying for five nodes. Wouldn't three do?
    hint: What does a fifth node give you on a quiet Tuesday?
    answer: >-
      Three would do for losing a region, with one in each place and a majority. What the other two buy is ordinary
      days: I can restart a node in West and still have one next to it, and any two machines can fail while a majority
      is left. If money were tight I'd start with three and add the others before the big concerts.
  - id: retry
    skill: operate
    ask: Someone presses “Buy”, gets a timeout, and presses again. How many tickets do they have?
    hint: Does a timeout mean the order failed?
    answer: >-
      One, if we planned for it. A timeout doesn't mean the order failed. It means we don't know. So the browser makes
      up an order number before the first click and sends the same one again. The database has a unique constraint on
      it, so the second try finds the first order and returns that. Without it, every failover sells some people two
      tickets.
  - id: timeout
    skill: predict
    when: who == vote and down < 1min
    ask: We were down for {down}, nearly all of it waiting for heartbeats. Why not wait for one second instead of ten?
    hint: What else looks like a dead leader for one second?
    answer: >-
      Because then a one-second pause would look like a dead leader. Garbage collection or a burst of lost packets can
      do that, and on sale night the machines are busy. Each false alarm is a failover we didn't need. Ten seconds is a
      good start. I'd look at the longest pause we see in healthy nodes and stay well above it.
  - id: back
    skill: fail
    when: place != one
    ask: >-
      An hour later, West comes back, and your old leader still thinks it's in charge. What stops it from selling
      tickets?
    hint: Who has to agree before it can confirm an order?
    answer: >-
      It must not be able to confirm anything. With a majority rule that's automatic: nobody acknowledges its writes,
      because the others know there's a newer term, so it steps down and follows. Without that rule I need fencing: cut
      its power, take away its address, or have the storage refuse its old token. Any orders only it has get saved
      before it rejoins.
  - id: ten
    skill: choose
    ask: Next summer we expect ten times as many orders. What breaks first?
    hint: Which part can't be shared out by adding replicas?
    answer: >-
      The leader. All 20,000 orders a second go through it, and more replicas don't help, because each of them repeats
      every write. I'd first make an order cheaper: one small transaction, written in batches. Then I'd shard by
      concert, so each concert has its own leader. One huge concert is still one hot shard, so I'd be ready to split
      that one by block of seats.
  - id: rehearse
    skill: operate
    ask: How do you know any of this will work on the night?
    hint: When was your last failover?
    answer: >-
      I don't, until we've done it. A week before a big sale I'd switch the leader over on purpose, on the real system,
      at a quiet hour. Then I'd cut off a whole region in a test with realistic load and measure two things: seconds
      without orders, and orders lost. If we've never done a failover, the first one happens on the worst possible
      evening.

debrief:
  opening:
    - when: lost == 0 and worst_lost > 0
      say: We were away too long, and we only kept every order by luck. This design can lose them.
    - when: lost == 0 and down <= 1min and worst_p99 > 300ms
      say: Your design survived the crash, but the seat map would swamp your leader.
    - { when: lost == 0 and down <= 1min, say: Your design held under the faults below. }
    - when: lost > 0 and down > 1min
      say: The design lost orders, and we were away too long. An interviewer would ask you why.
    - { when: lost > 0, say: "You were back quickly, but we broke a promise to our customers." }
    - { say: "We kept every order, but we were away too long." }
  skills:
    - id: ask
      name: Asks before designing
      stage: clarify
      practise: [estimate-loss]
      junior: I'd use five replicas.
      senior: How many orders a second do we get, and can we ever lose one?
      staff: "What costs you more: a lost order, or a minute without sales? That decides the design."
    - id: choose
      name: Gives a reason for each choice
      stage: choose
      practise: [sync-or-async]
      junior:
        - { when: mode == alone, say: "Asynchronous, because it's faster." }
        - { when: mode == every, say: "All of them, because that's safest." }
        - { when: remote, say: "Synchronous, because it's safer." }
        - { say: "Two copies, so it's safe." }
      senior:
        - { when: mode == alone, say: "Asynchronous, and I accept that we lose the last few orders if the leader goes." }
        - { when: mode == every, say: "Waiting for all of them protects every order, but the slowest node sets the pace." }
        - { when: remote, say: "I'd wait for a majority, so one slow node can't hold up an order." }
        - { say: "I'd wait for a second copy, so one dead machine costs us nothing." }
      staff:
        - when: mode == alone
          say: It saves a few milliseconds and risks a double sale. For orders, I wouldn't take that trade.
        - when: mode == every
          say: Every node is now a reason to stop selling. A majority across three places protects us just as well.
        - when: remote
          say: A majority that includes another region. That's {p99} an order, and losing West costs us no order.
        - say: The second copy has to be in another region. Otherwise I'm paying for safety I don't get.
    - id: predict
      name: Puts numbers on it
      stage: estimate
      practise: [what-ok-promises]
      junior: It should be fast enough.
      senior:
        - { when: remote and mode == every, say: "One round trip to East, so about {p99}." }
        - { when: remote, say: "One round trip to Central, so about {p99}." }
        - { say: "Nothing leaves the region before we say “sold”, so about {p99}." }
      staff:
        - { when: remote and mode == every, say: "About {p99}, and it moves whenever any one disk gets slow." }
        - when: remote
          say: About {p99}. If Central is down we wait for East instead, so I'd plan for twice that.
        - say: "About {p99}, and that worries me: a confirmed order exists in one region only."
    - id: fail
      name: Thinks through a failure
      stage: break
      practise: [walk-through-failover]
      junior: Then a replica takes over.
      senior:
        - { when: place == one, say: "All three nodes are in West, so we're down until West is back." }
        - when: place == two and who == vote
          say: East has one vote of three, so it can't take over by itself. Someone has to promote it.
        - when: place == two
          say: East can take over once someone promotes it, so we're down for as long as that takes.
        - { when: who == person, say: "The others notice within seconds, but they wait for a person. So about {down}." }
        - when: mode == every
          say: They elect a leader, but orders still wait for the dead nodes until someone changes that.
        - { when: lost > 0, say: "About ten seconds to notice, then an election. The newest orders in West are lost." }
        - { say: "About ten seconds to notice, then an election. Nothing we confirmed is lost." }
      staff:
        - when: place == one
          say: When the region goes, three copies in it are no better than one. I'd pay for the trip to Central.
        - when: place == two and lost == 0
          say: And after that we're running on one copy. I'd want a third place before I rely on this.
        - when: place == two
          say: And the newest orders exist only in West. I'd add a third place before I rely on that person.
        - { when: who == person, say: "Three of five are left, so they could safely decide by themselves. I'd let them." }
        - when: mode == every
          say: So an election doesn't end the outage here. What we wait for has to change as well.
        - when: lost > 0
          say: And we won't know whose orders those were, so I'd keep West's disks before anything rejoins.
        - say: And the old leader may still be alive, so I'd make sure it can't confirm orders any more.
    - id: operate
      name: Thinks about the people
      stage: probes
      practise: [retry-a-write]
      junior:
        - { when: lost > 0, say: We'd restore the backup. }
        - { when: who == person and place != one, say: We'd call someone. }
        - { say: We'd ask people not to click twice. }
      senior:
        - { when: lost > 0, say: "I'd save the old leader's log before it rejoins, and work out who is affected." }
        - { when: who == person and place != one, say: "I'd let the nodes decide, so nobody has to find a laptop first." }
        - { say: "Both clicks carry the same order number, so the second one does nothing." }
      staff:
        - { when: lost > 0, say: "We'd practise this before every big sale, so the first failover isn't on the night." }
        - when: who == person and place != one
          say: People handle the surprises. Everything we can rehearse should run by itself.
        - { say: "Every failover causes thousands of retries, so I'd test with them, not without." }

expect:
  - { that: p99 < 300ms and twice == lost }
  - { when: not remote, that: p99 < 10ms }
  - { when: remote, that: lost == 0 }
  - { when: remote and mode == majority, that: p99 > 32ms and p99 < 45ms }
  - { when: remote and mode == every, that: p99 > 64ms and p99 < 80ms }
  - { when: place != one and not remote, that: lost > 15 }
  - { when: place == one, that: lost == 0 and down > 3h and down < 181min }
  - { when: not remote, that: worst_lost > 0 }
  - { when: remote, that: worst_lost == 0 and worst_twice == 0 }
  - { when: map == central, that: worst_p99 > 300ms }
  - { when: map == near, that: worst_p99 < 300ms }
  - { when: down <= 1min, that: worst_down <= 1min }
  - { when: place == three and who == vote and mode != every, that: down > 9s and down < 14s }
  - { when: place == two or (place == three and (who == person or mode == every)), that: down > 595s and down < 610s }
