version: 1
title: Comments under the news
minutes: 30
about: Readers on three continents, and everybody wants to see their own comment.
seed: 3
write_rate: 200
opening: >-
  People comment on our articles, all over the world. We've grown out of one server. Design the database for the
  comments.

today:
  clients: [commenters, readers]
  set: { nodes: 1, capacity: 40/s, latency: 1ms, client-latency: 2ms, flush: 1ms, apply: 0ms, outstanding: none }
  do: [load writes 6/s by 1, load reads 60/s by 2, wait 6s]
  say: A small model of today's server. More requests arrive than it can answer.

facts:
  - id: own
    ask: Do people have to see their own comment at once?
    say: It has to be there when the page reloads. Otherwise people post it again, and then they write to me.
    big: At once
    small: you see your own comment
    missed: Does the author have to see their comment at once? It's the one stale read that people notice.
  - id: length
    ask: How long can a comment be?
    say: Two thousand characters. Would another number change your design?
  - id: speed
    ask: How fast does it have to be?
    say: The page should show comments within 100 milliseconds. Posting one may take half a second.
    big: 100 ms
    small: to read; 500 ms to post
    missed: How fast does it have to be? You had half a second to post, but only 100 ms to read.
  - id: writes
    ask: How many comments do you get at the peak?
    say: 200 a second when something big happens.
    big: 200/s
    small: comments at the peak
    missed: How many comments a second? That number times the lag is what a crash costs you.
  - id: loss
    ask: Can we lose a comment?
    say: I'd rather not. But if something big breaks and ten or twenty comments are gone, nobody will sue us.
    big: "20"
    small: lost comments we can live with
    missed: Can we lose a comment? Twenty may go, which is a tenth of a second at the peak.
  - id: outage
    ask: How long can it be down?
    say: Reading mustn't stop for more than a second or two. Posting can be off for five minutes.
    big: 2 s
    small: without reading; 5 min without posting
    missed: How long can it be down? Reading and posting have very different answers.
  - id: places
    ask: Where are your readers?
    say: >-
      America, Europe and Asia. America to Europe takes 90 milliseconds there and back, America to Asia 220, Europe to
      Asia 160.
    big: 220 ms
    small: America to Asia and back
    missed: Where are the readers? I had to tell you that myself.
  - id: framework
    ask: Which framework does the site use?
    say: Your choice. Would the answer change your design?
  - id: reads
    ask: How many readers are there for each comment?
    say: A thousand readers for every comment.
    big: "1,000 : 1"
    small: reads to comments
    missed: How many readers for each comment? At a thousand to one, this is a problem about reads.
  - id: fresh
    ask: How fresh do other people's comments have to be?
    say: They may be five seconds late. Nobody notices.
    big: 5 s
    small: other people's comments may lag
  - id: deleting
    ask: What happens when a moderator removes a comment?
    say: It has to be gone everywhere within a minute.
    big: 1 min
    small: until it's deleted everywhere
  - id: order
    ask: Does the order of comments matter?
    say: A reply must never show up without the comment it answers.
    big: In order
    small: no reply without its comment
  - id: oncall
    ask: Is somebody on call?
    say: Yes. At night it takes them about ten minutes to do something useful.
    big: 10 min
    small: until a person can act

# Client 1 posts everybody else's comments. Client 2 is the person we measure.
clients: [everybody else, Mei]
set:
  latency: 1ms
  client-latency: 5ms
  jitter: 10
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
  - add region America
  - add region Europe
  - add region Asia
  - latency region America region Europe 45ms
  - latency region Europe region Asia 80ms
  - latency region America region Asia 110ms
  - place client 1 in America
  - place client 2 in Asia

choices:
  - id: place
    ask: Where would you put the nodes?
    needs: places
    unasked: >-
      Our readers are in America, Europe and Asia, and America to Asia takes 220 milliseconds there and back. Where
      would you put the nodes?
    default: spread
    why: Every reader has a copy nearby, and two of three votes survive the loss of any continent.
    options:
      - id: together
        text: All three in America
        caption: Three nodes in America.
        do: ["place A,B,C in America", wait 1.5s]
      - id: spread
        text: One on each continent
        caption: One node on each continent, with the leader in America.
        do: [place A in America, place B in Europe, place C in Asia, wait 1.5s]
  - id: mode
    ask: Someone presses “Post”. When do you say it's posted?
    default: majority
    why: >-
      Without it, a crash loses few enough comments, but a leader that's cut off goes on confirming them for seconds.
      The trip to Europe fits into our half second.
    holders: has the comment when its author sees “posted”
    options:
      - id: alone
        text: As soon as the leader has it
        caption: A comment is posted once A has it.
        set: { replication: async }
      - id: majority
        text: Once a majority has it
        caption: A comment is posted once two of three nodes have it.
        set: { replication: quorum }
  - id: readers
    ask: Who answers the readers?
    default: own
    why: A trip to America takes too long. Only someone who has just posted has to wait.
    options:
      - { id: central, text: The leader, caption: The leader answers every reader., set: { reads: leader } }
      - { id: near, text: The nearest node, caption: The nearest node answers readers., set: { reads: nearest } }
      - id: own
        text: The nearest node, but it waits until it has what you wrote yourself
        caption: The nearest node answers readers, once it has their own comments.
        set: { reads: nearest, session: read-your-writes }
  - id: who
    ask: America is gone. Who takes over?
    why: Posting may stop for five minutes, and a person needs ten.
    options:
      - { id: vote, text: The nodes vote, caption: A new leader needs two votes., set: { failover: automatic } }
      - id: person
        text: The engineer on call promotes one
        caption: A new leader waits for the engineer.
        set: { failover: manual }

estimate:
  ask: Mei, in Asia, posts a comment and reloads the page. How long does posting take? And is her comment there?
  first: [load writes 200/s by 1]
  do: [write mei hello by 2, wait until pending == 0, read mei by 2, wait until pending == 0]
  repeat: 6
  client: 2
  speed: 0.5
  measure:
    post: latency(writes, 99%)
    reload: latency(reads, 50%)
    unseen: stale
    tries: answered
  say: Mei posted and reloaded {tries} times, while everybody else kept posting. Her slowest post took {post}.
  result:
    label: slowest post from Asia
    requirement: Posting from Asia takes at most 500 ms
    value: post
    limit: 500ms
    fact: speed
  sum:
    - { label: From Asia to the leader and back, value: "2 * link(2, A).delay" }
    - { when: mode == majority and place == spread, label: To Europe and back, value: "2 * link(A, B).delay" }
  rest: Disks and jitter
  remark:
    - when: unseen > 0
      say: The reload took only {reload}. But her own comment was missing in {unseen} of {tries} tries.
    - { when: reload > 100ms, say: "Her comment was always there. But the reload took {reload}, because it went to America." }
    - { say: "The reload took {reload}, and her comment was always there." }

break:
  ask: It's election night. America is gone. What do people in Europe and Asia notice?
  hint: What happens to reading, and what happens to posting?
  before: Election night. Everybody has something to say.
  steps:
    - do:
        - load reads 4/s by 2
        - wait 500ms
        - kill region America
        - load stop by 1
        - load writes 4/s by 2
        - wait 10ms
      speed: 0.25
      say:
        - { when: place == together, say: America goes dark. All three nodes were there. }
        - { say: America goes dark. A was the leader. }

    - when: place == together
      do: [load stop, wait 2h]
      say: There's no copy anywhere else. Nobody can read or post until America is back, two hours later.
    - when: place == together and who == vote
      do:
        - restart region America
        - load reads 4/s by 2
        - load writes 4/s by 2
        - wait until confirmed > 0 and answered > 0 within 40s
      measure: { down: outage, unread: read_outage }
      say: Power is back, and the nodes elect {leader}.
    - when: place == together and who == person
      do:
        - restart region America
        - promote freshest
        - load reads 4/s by 2
        - load writes 4/s by 2
        - wait until confirmed > 0 and answered > 0 within 10s
      speed: 1
      measure: { down: outage, unread: read_outage }
      say: Power is back, and the engineer promotes {leader}.

    - when: place == spread
      do: [wait 8s, expect leader == none]
      measure: { unread: read_outage }
      say:
        - { when: answered > 0, say: "Nobody can post. But C still answers Mei, so reading goes on." }
        - { say: "Nobody can post. Nobody can read either, because every read goes to the leader." }
    - when: place == spread and who == vote and readers != central
      do: [wait until confirmed > 0 within 30s]
      speed: 2
      measure: { down: outage, unread: read_outage }
      say: B and C are two of three, so they elect {leader}. Posting works again.
    - when: place == spread and who == vote and readers == central
      do: [wait until confirmed > 0 and answered > 0 within 30s]
      speed: 2
      measure: { down: outage, unread: read_outage }
      say: B and C are two of three, so they elect {leader}. Reading and posting work again.
    - when: place == spread and who == person and readers != central
      do:
        - load writes 2 per minute by 2
        - load reads 1/s by 2
        - wait 592s
        - promote freshest
        - load writes 4/s by 2
        - wait until confirmed > 0 within 10s
      measure: { down: outage, unread: read_outage }
      say: Ten minutes after the crash, the engineer promotes {leader}. Posting works again.
    - when: place == spread and who == person and readers == central
      do:
        - load writes 2 per minute by 2
        - load reads 2 per minute by 2
        - wait 592s
        - promote freshest
        - load writes 4/s by 2
        - load reads 4/s by 2
        - wait until confirmed > 0 and answered > 0 within 10s
      measure: { down: outage, unread: read_outage }
      say: Ten minutes after the crash, the engineer promotes {leader}. Reading and posting work again.

    - do: [load stop]
      bad: lost > 20
      say:
        - when: lost > 0
          say: "{lost} comments were confirmed, but only on A. That's what the crash cost."
        - say: Every confirmed comment is still there.
  results:
    - label: without posting
      requirement: Posting stops for at most five minutes
      value: down
      limit: 5min
      fact: outage
      draw: bar
    - label: longest gap in reading
      requirement: Reading stops for at most 2 s
      value: unread
      limit: 2s
      fact: outage
    - label: confirmed comments lost
      requirement: At most 20 confirmed comments are lost
      value: lost
      limit: 20
      fact: loss
    - label: to reload in Asia
      requirement: A reload in Asia takes at most 100 ms
      value: reload
      limit: 100ms
      fact: speed
    - label: reloads without her own comment
      requirement: No reload misses your own comment
      value: unseen
      limit: 0
      fact: own
  verdict:
    - { when: place == together, say: "{down} without a single comment on the site, on election night. That's hard to explain." }
    - { when: readers == central, say: "We had two healthy copies, and still nobody could read for {unread}." }
    - { when: down > 5min, say: "People could read, and that's the main thing. But {down} without posting is too long." }
    - when: unseen > 0
      say: We were back in {down}, and I can live with the crash. What I'd hear about every day is the missing comment.
    - { when: lost > 0, say: "{down} without posting, and {lost} comments gone. I can live with that, but a split network would cost far more." }
    - { say: "{down} without posting, and nothing lost. I'd take that." }

search:
  moments: [0s, 350ms, 700ms]
  first: [load writes 200/s by 1, load reads 4/s by 2, wait 300ms]
  faults:
    - name: the leader crashes
      do: [kill A, load stop by 1]
      speed: 0.25
      say: A, the leader, crashes.
    - name: a follower crashes
      do: [kill B, load stop by 1]
      speed: 0.25
      say: B, a follower, crashes.
    - name: America burns down
      when: place == together
      do: [wait 500ms, kill region America, "wipe A,B,C", load stop]
      speed: 0.25
      bad: "true"
      say: America burns down, with all three disks. Every comment that we ever had is gone.
    - name: America burns down
      when: place == spread
      do: [kill region America, wipe A, load stop by 1]
      speed: 0.25
      say: America burns down, with A's disk.
    - name: the followers are slow to show new comments
      first: [set apply 300ms on followers, load writes 2/s by 1, load stop by 2]
      do: [write mei hello by 2, wait until pending == 0, read mei by 2, wait until pending == 0]
      repeat: 2
      client: 2
      measure: { unseen: stale }
      say: The followers are slow to show new comments. Mei posts and reloads.
    - name: an ordinary evening
      first: [load writes 20/s by 1, load stop by 2]
      do: [write mei hello by 2, wait until pending == 0, read mei by 2, wait until pending == 0]
      repeat: 2
      client: 2
      measure: { post: "latency(writes, 99%)", reload: "latency(reads, 50%)", unseen: stale }
      say: Nothing is broken. Mei posts and reloads.
    - name: an ordinary evening
      do:
        - load stop
        - write reply hello by 1
        - "wait until all n in nodes: store(n).reply == hello"
      measure: { late: time - last_write.called }
      say: Nothing is broken. Someone posts a reply, and {late} later every node shows it.
    - name: an ordinary evening
      do:
        - load stop
        - write spam hello by 1
        - "wait until all n in nodes: store(n).spam == hello"
        - delete spam by 1
        - "wait until all n in nodes: store(n).spam == none"
      measure: { removal: time - last_write.called }
      say: Nothing is broken. A moderator removes a comment, and {removal} later it's gone everywhere.
    - name: one follower is slow to show new comments
      do:
        - load stop
        - set apply 2s on B
        - write question hello by 1
        - wait until last_write.ok
        - write reply hello by 1
        - load reads 10/s on reply by 2
        - wait until count(reads.where(value == hello)) > 0
        - load reads 10/s on question by 2
        - wait 500ms
        - load stop
      measure: { orphans: count(reads.where(key == question and ok and value == none)) }
      say: B is slow to show new comments. Mei sees a reply, and looks for the comment that it answers.
    - name: America is cut off for 15 s
      when: place == spread
      do: [partition region America, load writes 4/s by 1, wait 15s, load stop by 1, heal]
      speed: 5
      measure: { down: outage, unread: read_outage }
      say: America is cut off from the other continents for 15 seconds. People there keep posting.
  results:
    - label: until everybody can see a comment
      requirement: Other people's comments are at most 5 s late
      value: late
      limit: 5s
      fact: fresh
    - label: until a removed comment is gone
      requirement: A removed comment is gone within a minute
      value: removal
      limit: 1min
      fact: deleting
    - label: replies without their comment
      requirement: No reply shows without its comment
      value: orphans
      limit: 0
      fact: order
  steps:
    - when: "unseen == none and late == none and removal == none and orphans == none and (any n in nodes: n.up)"
      do: [load writes 1/s by 2, load reads 2/s by 2, wait 20s]
      speed: 10
      client: 2
      measure: { down: outage, unread: read_outage }
      say:
        - when: leader != none and lost > 0
          say: Twenty seconds later, {leader} is the leader. At 200 a second, {lost} confirmed {comment is|comments are} gone.
        - { when: leader != none, say: "Twenty seconds later, {leader} is the leader." }
        - { say: "Twenty seconds later, there's still no leader." }
    - when: "leader == none and (any n in nodes: n.up)"
      do: [load stop, wait 580s, promote freshest, load writes 4/s by 2, wait until confirmed > 0 within 10s]
      measure: { down: outage }
      bad: "true"
      say: Ten minutes after the fault, the engineer promotes {leader}.
  note: In a long fault, it plays a sample of the comments, and scales the loss up to 200 a second.

probes:
  - id: own
    skill: choose
    when: unseen > 0
    ask: Mei posts, reloads, and her comment is gone. She posts it again. What happened?
    hint: Which node took the comment, and which one answered the reload?
    answer: >-
      Nothing was lost. She wrote to the leader and read from a follower that couldn't show it yet. I'd give her
      browser a marker with the position of her last write, and the follower waits until it's got that far. If that
      takes too long, it asks the leader. Everyone else keeps the fast read.
  - id: far
    skill: predict
    when: reload > 100ms
    ask: 200,000 reads a second, all of them to America. What do people in Asia see?
    hint: How old may other people's comments be?
    answer: >-
      A page that waits {reload} for its comments, and we only have 100. Comments may be a few seconds old, so a node
      in Asia can answer. I'd only make someone wait if they've just written something.
  - id: one-region
    skill: fail
    when: place == together
    ask: You had three copies. Why couldn't anybody read for {unread}?
    hint: What do three copies in one place protect you from?
    answer: >-
      They protect us from a dead machine, not from a dead region. With one node on each continent, the other two keep
      answering readers, and they're a majority, so they can elect a leader. It also puts a copy next to every reader.
  - id: pager
    skill: operate
    when: who == person and place == spread
    ask: Nobody could post for {down}. What would you change?
    hint: Could B and C have decided by themselves?
    answer: >-
      I'd let the nodes vote. There's one on each continent, so any two are a majority, and that takes about ten
      seconds. Meanwhile I'd keep the text in the browser and send it again, so nobody has to type it twice.
  - id: majority
    skill: choose
    when: mode == majority and place == spread
    ask: You chose a majority. What did it buy, and who pays?
    hint: What's the rate times the lag to Europe?
    answer: >-
      It saves the comments that are on their way to Europe when we lose America: 200 a second times 45 milliseconds,
      so about ten. We could live with that. But it also stops a leader that's cut off from confirming comments for ten
      seconds, and that would be thousands. Every person who posts pays the 90 milliseconds to Europe and back.
  - id: split
    skill: fail
    when: mode == alone and place == spread and who == vote
    ask: A fire costs us {lost} comments. What if America is only cut off, and people there keep posting?
    hint: How long does the old leader take to notice?
    run:
      do: [partition region America, load writes 20/s by 1, wait 15s, load stop, heal, wait 5s]
      speed: 4
      say: A went on confirming comments until it noticed that it was alone. Then it rejoined under {leader}.
      results:
        - { label: confirmed comments erased, value: lost, limit: 20, fact: loss }
      note: Measured at 20 comments a second, and scaled up to 200.
    answer: >-
      That's far worse: {lost} comments at the peak. The old leader confirms comments for
      about ten seconds before it steps down, and drops them when it rejoins. They're still on its disk until then, so
      I'd save them first and post them again. If we can't do that, I'd wait for a majority.
  - id: returns
    skill: operate
    when: lost > 0 and place == spread
    ask: America comes back with {lost} comments that nobody else has. Keep them or drop them?
    hint: Can a late comment clash with anything?
    answer: >-
      The node will drop them when it rejoins, so I'd save them first. Here I can put them back: a comment doesn't
      clash with anything, it just turns up late. With ticket sales I couldn't, because the seat may have been sold
      again.
  - id: reply
    skill: fail
    ask: A reply is on the page, but the comment it answers isn't. How?
    hint: How many nodes did the page ask?
    answer: >-
      The page asked two different nodes, and one was behind. If both come from one node's log, that can't happen,
      because the log has them in order. So I'd load a whole thread from one node, and keep a reader on the same node
      while they scroll.
  - id: deleted
    skill: operate
    ask: A moderator deletes a comment. Ten minutes later it's still there in Asia. Where do you look?
    hint: What stands between the leader and that reader?
    answer: >-
      First at the lag of the node that answered: is it behind, or is it cut off and serving old data without knowing?
      Then at the caches in front of it, which is more likely. A node that's more than a minute behind should stop
      answering. I'd alert on that, not on an average.
  - id: leaders
    skill: choose
    ask: Why not let each continent have its own leader?
    hint: What happens when two people change the same thing?
    answer: >-
      Then posting is fast everywhere, but two people can change the same thing at the same time, and somebody has to
      merge that. For new comments it's easy, because they don't collide. For edits, deletes and like counts it isn't.
      {post} to post is inside your half second, so I'd stay with one leader.
  - id: hot
    skill: predict
    ask: One article gets half of all comments tonight. What gets hot?
    hint: How many reads come with those writes?
    answer: >-
      Not the writes: 100 a second is nothing. It's the reads of that one page. More replicas help, and a one-second
      cache helps far more, because a hundred thousand readers then cost one query a second.

debrief:
  opening:
    - { when: place == together, say: "One region held everything, so one region took everything down." }
    - { when: readers == central, say: "The copies were in the right places, but the readers didn't use them." }
    - { when: unseen > 0, say: "The site was fast, but it hid people's own comments from them." }
    - { when: down > 5min, say: "Reading never stopped, but posting was away too long." }
    - { when: worst_lost > 20, say: "Your design survives a crash, but a split network would cost {worst_lost} comments." }
    - { say: Your design held under the faults below. }
  skills:
    - id: ask
      name: Asks before designing
      stage: clarify
      practise: [comment-vanishes]
      junior: I'd put replicas everywhere.
      senior: May we lose a comment? And does the author have to see it at once?
      staff: Which promise would your readers notice if we broke it? I'd pay for that one only.
    - id: choose
      name: Gives a reason for each choice
      stage: choose
      practise: [give-read-your-writes]
      junior:
        - { when: readers == central, say: "The leader answers, because it's always right." }
        - { say: Eventual consistency is fine here. }
      senior:
        - { when: readers == central, say: "The leader answers, so nobody misses their own comment. Asia pays for it." }
        - { when: readers == near, say: "The nearest node answers, and I accept that it can be a moment behind." }
        - { say: "The nearest node answers, but it waits for your own writes." }
      staff: "Different people need different promises: the author, the readers and the moderator."
    - id: predict
      name: Puts numbers on it
      stage: estimate
      practise: [lag]
      junior: Asia will be a bit slower.
      senior:
        - { when: mode == majority and place == spread, say: "One trip to America and one to Europe, so {post} to post." }
        - { say: "One trip to America, so {post} to post." }
      staff: "{post} to post and {reload} to read. With a thousand reads for each post, the second number is the one that counts."
    - id: fail
      name: Thinks through a failure
      stage: break
      practise: [walk-through-failover]
      junior: Another region takes over.
      senior:
        - { when: place == together, say: "Every node is in America, so reading and posting stop until it's back." }
        - { when: readers == central, say: "About {down} without a leader, and without one nobody can read either." }
        - { say: "About {down} without new comments. Reading goes on." }
      staff:
        - { when: place == together, say: "One follower in Europe would keep the site readable. I'd start there." }
        - { when: lost > 0, say: "We lose rate times lag, {lost} comments here, and I can put them back afterwards." }
        - { say: "Every post pays for the majority. I'm buying it for the split network, not for the crash." }
    - id: operate
      name: Thinks about the people
      stage: probes
      practise: [diagnose-lag]
      junior: We'd show an error.
      senior: I'd keep the text in the browser and send it again.
      staff: I'd tell the newsroom before election night what they'll see when a region fails.

expect:
  - { that: post > 200ms and post < 500ms }
  - { when: readers != near, that: worst_unseen == 0 }
  - { when: readers == near, that: worst_unseen > 0 }
  - { when: place == together, that: worst_lost > 20 }
  - { when: place == spread and mode == majority, that: worst_lost == 0 }
  - { when: place == spread and mode == alone and who == vote, that: worst_lost > 1500 }
  - { when: readers == central, that: worst_unread > 9s }
  - { when: place == spread and readers != central, that: worst_unread < 2s }
  - { when: readers != near, that: unseen == 0 }
  - { when: place == spread and readers == near, that: unseen > 0 }
  - { when: place == spread and readers != central, that: reload < 100ms and unread < 2s }
  - { when: place == together or readers == central, that: reload > 200ms and unread > 9s }
  - { when: mode == majority, that: lost == 0 }
  - { when: place == spread and mode == alone, that: lost >= 7 and lost <= 13 }
  - { when: place == spread and who == vote, that: down > 9s and down < 15s }
