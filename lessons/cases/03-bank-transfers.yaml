version: 1
title: Bank transfers on PostgreSQL
minutes: 35
about: Somebody set it to synchronous. The auditors want to hear that nothing can be lost.
seed: 7
write_rate: 300
opening: >-
  We run transfers between accounts on one PostgreSQL server with two standbys. Somebody set it to synchronous, so I'm
  told we can't lose anything. The auditors would like to hear that from you.
first_turn: Where do you start?

today:
  clients: [transfers, balances]
  set: { system: postgresql, capacity: 60/s, outstanding: none }
  do: [load writes 15/s by 1, load reads 20/s by 2, wait 6s]
  say: A small model of a normal day. The primary takes each transfer, and both standbys copy it.

facts:
  - id: load
    ask: How many transfers do you get at the peak?
    say: 300 transfers a second on payday.
    big: 300/s
    small: transfers on payday
  - id: settings
    ask: What exactly is set to synchronous?
    say: "`synchronous_commit` is `on`. `synchronous_standby_names` is empty."
    big: on, but no names
    small: in the list of standbys
    missed: >-
      What exactly is set? With no names in the list, `on` waits for no standby. The system was asynchronous all along.
  - id: version
    ask: Which operating system is it on?
    say: Linux. Would another answer change your design?
  - id: loss
    ask: Can we ever lose a confirmed transfer?
    say: Not one. Ever.
    big: "0"
    small: confirmed transfers lost
    missed: Can we ever lose a transfer? Never, and that decides which standby you may promote.
  - id: outage
    ask: How long can transfers be down?
    say: Two minutes. Then the regulator gets a report.
    big: 2 min
    small: outage we can live with
    missed: How long can we be down? Two minutes rules out a person with a document.
  - id: places
    ask: Where are the servers?
    say: Three buildings in one city, one or two milliseconds there and back.
    big: 1–2 ms
    small: between three buildings
    missed: Where are the servers? A millisecond or two apart, so waiting for a standby costs almost nothing.
  - id: failover
    ask: Who does the failover today?
    say: A person does it. It's in a document, and it takes about ten minutes.
    big: 10 min
    small: to fail over by hand
    missed: Who does the failover, and how fast? It takes them ten minutes.
  - id: tables
    ask: How many tables are there?
    say: A few hundred. What would you do with that number?
  - id: tools
    ask: Could we automate the failover?
    say: We could run Patroni and etcd. Nobody has had the time.
    big: Patroni
    small: is possible
  - id: standbys
    ask: Do the standbys do anything else?
    say: C runs the month-end reports. They fill its network link, so it falls behind.
    big: C
    small: is busy with reports
    missed: Do the standbys do anything else? C runs reports, so it's the one that falls behind.
  - id: retries
    ask: What does the app do after an error?
    say: It tries again.
    big: retried
    small: after every error
  - id: fresh
    ask: May the app show an old balance?
    say: No. If people don't see their transfer, they send it again.
    big: Never
    small: an old balance after a transfer
    missed: May the app show an old balance? It mustn't, and a standby can have a transfer without showing it.
  - id: test
    ask: When did you last fail over?
    say: I'd have to ask.
    big: Never
    small: tested

clients: [the app]
set: { system: postgresql, clients: 1, keys: 100000, outstanding: none, discovery: connections }
do:
  - add region North
  - add region Centre
  - add region South
  - latency region North region Centre 0.5ms
  - latency region Centre region South 0.5ms
  - latency region North region South 1ms
  - place A in North
  - place B in Centre
  - place C in South
  - wait 1.5s

choices:
  - id: who
    ask: Say the primary dies. Who promotes one of its two standbys, and which one?
    default: strict
    why: A person takes too long, and ordinary Patroni may promote a standby that lacks confirmed transfers.
    options:
      - id: hasty
        text: A person promotes whichever standby answers first
        caption: A person promotes the first standby they reach.
      - id: careful
        text: A person compares both, and promotes the one that has received most
        caption: A person promotes the standby that's ahead.
      - id: patroni
        text: Patroni promotes the standby that's ahead
        caption: Patroni promotes the standby that's ahead.
        set: { patroni: "on", use_pg_rewind: "true" }
      - id: strict
        text: Patroni picks the standby that commits wait for, and promotes only that one
        caption: Patroni runs in strict synchronous mode, and promotes only its synchronous standby.
        set: { patroni: "on", use_pg_rewind: "true", synchronous_mode: "true", synchronous_mode_strict: "true" }
        do: [wait 30s]
  - id: names
    ask: What would you put in `synchronous_standby_names`?
    needs: settings
    unasked: >-
      `synchronous_commit` is `on`, and `synchronous_standby_names` is empty. The standbys are B and C. What would you
      put in that list?
    default: any1
    why: One of two standbys is enough. In synchronous mode, Patroni writes this list itself, so any answer will do.
    holders: has received the transfer when A confirms it
    options:
      - id: empty
        text: Leave it empty
        caption:
          - { when: who == strict, say: Patroni fills in the list itself. }
          - { say: A commit waits for no standby. }
      - id: first1
        text: "`FIRST 1 (b, c)`"
        caption:
          - &replaced { when: who == strict, say: Patroni replaces your list with the standby that it has picked. }
          - { say: "A commit waits for B, or for C once B is disconnected." }
        set: { synchronous_standby_names: "FIRST 1 (b, c)" }
      - id: any1
        text: "`ANY 1 (b, c)`"
        caption: [*replaced, { say: "A commit waits for the quicker standby." }]
        set: { synchronous_standby_names: "ANY 1 (b, c)" }
      - id: first2
        text: "`FIRST 2 (b, c)`"
        caption: [*replaced, { say: "A commit waits for both standbys." }]
        set: { synchronous_standby_names: "FIRST 2 (b, c)" }
  - id: balance
    ask: Who answers the balance in the phone app?
    why: A commit waits until the standby has stored a transfer, not until it shows it.
    options:
      - { id: main, text: The primary, caption: The primary answers the balance., set: { reads: leader } }
      - { id: copy, text: A standby, caption: C answers the balance., set: { reads: C } }

estimate:
  ask: One transfer, from the commit to the answer. How long does it take with your setting?
  do: [load writes 300/s, wait 300ms]
  speed: 0.1
  measure: { commit: "latency(writes, 50%)" }
  say: "{confirmed} transfers, measured. Half of them took {commit} or less."
  result: { label: p50 of a transfer, value: commit }
  sum:
    - { label: From the app to the primary and back, value: "2 * link(1, A).delay" }
    - { label: The primary's disk, value: setting(flush) }
    - { when: "who == strict or names in (first1, any1)", label: To B and back, value: "2 * link(A, B).delay" }
    - { when: names == first2 and who != strict, label: "To C and back, which is further", value: "2 * link(A, C).delay" }
    - { when: names != empty or who == strict, label: The standby's disk, value: setting(flush) }
  remark:
    - { when: names == empty and who != strict, say: That's quick. No standby is in that sum. }
    - { say: "So a standby costs us a millisecond or two, as long as it answers." }

break:
  ask: >-
    It's payday, and the end of the month. First B freezes for five minutes. Later the primary's building loses its
    link to the others, and a moment after that its power. What happens?
  hint: "Take them one at a time: who waits, for how long, and what's missing afterwards?"
  before: Payday. Transfers are coming in.
  steps:
    - do: [wait 50ms, pause B, wait 150ms]
      speed: 0.1
      measure: { stall: outage }
      say:
        - { when: stall > 100ms, say: "B freezes. Its connection stays open, so every commit waits for it." }
        - { when: names == empty and who != strict, say: "B freezes. Nobody notices, because no commit waits for a standby." }
        - { say: "B freezes. C's answer is enough, so transfers go on without a pause." }
    - when: who == strict
      do: [load stop, wait until pending == 0 within 90s]
      measure: { stall: outage }
      say: After {stall}, Patroni has noticed. It makes C the synchronous standby, and the transfers go through.
    - when: names == first1 and who != strict
      do: [load stop, wait until pending == 0 within 90s]
      measure: { stall: outage }
      say: After {stall}, `wal_sender_timeout` drops B. Only then does C count, and the transfers go through.
    - when: names == first2 and who != strict
      do: [load stop, wait 5min, expect confirmed == 0, resume B, wait until pending == 0 within 20s]
      measure: { stall: outage }
      say: PostgreSQL never falls back by itself. Every transfer hangs for {stall}, until B wakes up.

    - when: names == first1 or who == strict
      do: [wait 4min, resume B, wait 10s, latency A C 40ms]
      say: B wakes up and catches up. Then the reports begin, and they slow down C's link.
    - when: (names == empty or names == any1) and who != strict
      do: [load stop, wait 5min, resume B, wait 10s, latency A C 40ms]
      say: B wakes up and catches up. Then the reports begin, and they slow down C's link.
    - when: names == first2 and who != strict
      do: [wait 10s, latency A C 40ms]
      say: B has caught up. Then the reports begin, and they slow down C's link.

    - do:
        - load writes 300/s
        - wait 300ms
        - cut region North region Centre
        - cut region North region South
        - wait 100ms
        - kill region North
        - load stop
      speed: 0.15
      say: North loses its link to the other buildings, and a tenth of a second later its power. A was the primary.

    - when: who == hasty and names != first2
      do: [wait 10min, promote C, rewind B, rejoin B, load writes 4/s, wait until confirmed > 0 within 20s]
      measure: { down: outage }
      say: Ten minutes later, someone has the document. C happens to answer first, so they promote it and rewind B.
    - when: who == careful and names != first2
      do: [wait 10min, promote freshest, rejoin stalest, load writes 4/s, wait until confirmed > 0 within 20s]
      measure: { down: outage }
      say: Ten minutes later, someone has found the document. They compare both standbys and promote {leader}.
    - when: who == patroni and names != first2
      do: [load writes 2/s, wait until confirmed > 0 within 45s]
      measure: { down: outage }
      say: A's leader key expires. Patroni compares both standbys and promotes {leader}.
    - when: who == strict
      do: [load writes 2/s, wait until confirmed > 0 within 90s]
      measure: { down: outage }
      say: A's leader key expires. The store names {leader} as the synchronous standby, so Patroni promotes it.
    - when: who == hasty and names == first2
      do:
        - wait 10min
        - promote C
        - rewind B
        - rejoin B
        - set synchronous_standby_names "ANY 1 (b, c)"
        - load writes 4/s
        - wait until confirmed > 0 within 20s
      measure: { down: outage }
      say: Ten minutes later, someone promotes C. Only one standby is left, so they change the setting too.
    - when: who == careful and names == first2
      do:
        - wait 10min
        - promote freshest
        - rejoin stalest
        - set synchronous_standby_names "ANY 1 (b, c)"
        - load writes 4/s
        - wait until confirmed > 0 within 20s
      measure: { down: outage }
      say: Ten minutes later, someone promotes {leader}. Only one standby is left, so they change the setting too.
    - when: who == patroni and names == first2
      do:
        - load writes 2 per minute
        - wait 10min
        - expect confirmed == 0 and leader != none
        - set synchronous_standby_names "ANY 1 (b, c)"
        - wait until confirmed > 0 within 20s
      measure: { down: outage }
      say: >-
        Patroni promotes {leader}, but only one standby is left. Commits hang until a person changes the setting, ten
        minutes after the crash.

    - do: [load stop]
      bad: lost > 0
      say:
        - { when: lost > 0 and names == empty, say: "{lost} confirmed transfers aren't on {leader}. No commit ever waited for a standby." }
        - { when: lost > 0, say: "{lost} confirmed transfers aren't on {leader}. B had them, and the rewind erased them." }
        - { say: "Every confirmed transfer is on {leader}." }
  results:
    - label: without transfers
      requirement: A failover takes at most two minutes
      value: down
      limit: 2min
      fact: outage
      draw: bar
    - label: longest pause while B was frozen
      requirement: A frozen standby stops transfers for at most two minutes
      value: stall
      limit: 2min
      fact: outage
    - label: confirmed transfers lost
      requirement: No confirmed transfer is lost
      value: lost
      limit: 0
      fact: loss
      draw: dots
  verdict:
    - { when: lost > 0, say: "{lost} transfers were confirmed, and now they don't exist. I can't take that to the auditors." }
    - when: worst_lost > 0
      say: >-
        Nothing is lost today, and we were back in {down}. But that's one run. The auditors will ask whether it can
        lose a transfer, and it can.
    - { when: down > 2min, say: "Nothing is lost. But we were down for {down}, so the regulator gets a report." }
    - when: worst_outdated > 0
      say: Nothing is lost, and we were back in {down}. But while the reports run, customers will see old balances.
    - say: >-
        Nothing is lost, and we were back in {down}. I didn't like that pause of {stall}, but I can show this to the
        auditors.

search:
  moments: [0s, 6s]
  first: [set operation-timeout 1s, load writes 20/s, wait 300ms]
  before:
    - { name: C slowed down by the reports, do: [latency A C 40ms, wait 1s], speed: 1, say: The reports slow down C's link. }
  faults:
    - name: the primary crashes
      do: [kill A, load stop]
      speed: 0.2
      say: A, the primary, crashes.
    - name: the primary loses a link and then its disk
      do: [cut A C, wait 300ms, wipe A, load stop]
      speed: 0.2
      say: A loses its link to C, and a moment later its disk.
    - name: the primary loses a link and then its disk
      do: [cut A B, wait 300ms, wipe A, load stop]
      speed: 0.2
      say: A loses its link to B, and a moment later its disk.
    - name: the primary is cut off for a minute
      do: [partition A, load writes 30 per minute, wait 60s, heal, load stop]
      speed: 12
      measure: { down: outage }
      say: A is cut off from the other servers for a minute. The app still reaches it.
    - name: only one standby reaches etcd for a minute
      when: who == patroni or who == strict
      do: [partition A B | C store, load writes 30 per minute, wait 60s, heal, load stop]
      speed: 12
      measure: { down: outage }
      say: A switch fails, and cuts A and B off from C and etcd for a minute. The app still reaches them.
    - name: only one standby reaches etcd for a minute
      when: who == patroni or who == strict
      do: [partition A C | B store, load writes 30 per minute, wait 60s, heal, load stop]
      speed: 12
      measure: { down: outage }
      say: A switch fails, and cuts A and C off from B and etcd for a minute. The app still reaches them.
    - name: a standby freezes for three minutes
      do: [pause B, load writes 12 per minute, wait 3min, resume B, wait 10s, load stop]
      measure: { stall: outage }
      say: B freezes for three minutes.
    - name: the reports hold up C's replay
      first: [load stop, set apply 200ms on C]
      do: [write balance 90, wait until pending == 0, read balance, wait until pending == 0, wait 400ms]
      repeat: 5
      speed: 0.5
      measure: { outdated: stale }
      say: The reports hold up C's replay. A customer sends money and looks at the balance, {answered} times.
  results:
    - label: old balances shown
      requirement: No customer sees an old balance
      value: outdated
      limit: 0
      fact: fresh
  steps:
    - do: [load writes 30 per minute, wait 50s, load stop]
      speed: 12
      measure: { down: outage, is_open: "count(writes.where(ok and called > time - 5s)) > 0" }
      say:
        - { when: is_open and leader == A, say: "A is still the primary, and it's taking transfers." }
        - { when: is_open, say: "Patroni has promoted {leader}, which is taking transfers." }
        - { when: leader == none, say: "There's no primary." }
        - { say: "{leader} is the primary, but its commits wait for a standby that's gone." }
    - when: leader == none and who == hasty
      do: [wait 550s, promote C, wait 1s]
      say: Ten minutes after the fault, someone promotes C, which happens to answer first.
    - when: leader == none
      do: [wait 550s, promote freshest, wait 1s]
      say: Ten minutes after the fault, someone compares both standbys and promotes {leader}.
    - when: not is_open and (who == patroni or who == strict)
      do: [wait 550s]
      say: It takes ten minutes until someone looks at it.
    - when: not is_open
      do: ['set synchronous_standby_names ""', load writes 2/s, wait until confirmed > 0 within 30s, load stop]
      measure: { down: outage }
      say: They let {leader} commit on its own until its standbys are back. Transfers go through again.
    - do: [load stop]
      bad: lost > 0 or outdated > 0
      say:
        - { when: lost > 0, say: "At the full 300 a second, {lost} confirmed transfers aren't on {leader}." }
        - { when: outdated > 0, say: "No transfer is lost, but C showed the old balance {outdated} {time|times}." }
        - { say: "Every confirmed transfer is on {leader}." }
  note: It plays a sample of the transfers, and scales each loss up to 300 a second.

probes:
  - id: unreachable
    skill: fail
    when: who == patroni and lost == 0 and worst_lost > 0
    ask: >-
      Every commit waits for a standby, and Patroni promotes the one that's ahead. Suppose a switch fails, and only C
      can still reach etcd. What happens?
    hint: Does Patroni know which standby each commit waited for?
    run:
      do: [load writes 2/s, wait 2s, partition A B | C store, wait 45s, load stop]
      speed: 8
      say: A and B confirm transfers until A gives up its role. Then its key expires, and Patroni promotes {leader}.
      results:
        - { label: confirmed transfers lost, value: lost, limit: 0, fact: loss }
      note: Measured at two transfers a second, and scaled up to 300.
    answer: >-
      We lose {lost} transfers. A and B had them, and C is only ahead of the standbys that Patroni can reach. Patroni
      doesn't read my list, so it doesn't know that C may be missing commits. With `synchronous_mode`, it writes the
      synchronous standby's name into etcd and promotes no other. We'd be down until the switch is back, but we'd keep
      every transfer.
  - id: strict
    skill: choose
    when: who == strict
    ask: Both standbys are gone, and the primary is fine. What does your design do, and is that what you want?
    hint: What does the word “strict” add?
    run:
      do: ["kill B,C", load writes 12 per minute, wait 2min]
      say: B and C are dead. For two minutes, the app keeps trying.
      results:
        - { label: transfers confirmed, value: confirmed }
    answer: >-
      It stops: {confirmed} transfers in two minutes. Without `synchronous_mode_strict`, Patroni would stop waiting for
      a standby, and the next transfers would be on one disk only. You told me that we can never lose one, so I'd rather
      have the outage, and an alarm as soon as the first standby is gone.
  - id: empty
    skill: choose
    when: names == empty and who != strict
    ask: The setting says `on`. Why did we lose {lost} transfers?
    hint: Which standbys does `on` wait for?
    answer: >-
      Because `on` means “wait for the synchronous standbys”, and the list of those is empty. So a commit waits for the
      local disk and nothing else. I'd name the standbys, and then I'd check `pg_stat_replication`: if `sync_state`
      says `async`, we aren't protected, whatever the setting is called.
  - id: frozen
    skill: predict
    when: names == first1 and who != strict
    ask: B didn't die, it froze, and every transfer hung for {stall}. Why so long?
    hint: How does the primary find out that a standby is gone?
    answer: >-
      When a process dies, the connection closes and PostgreSQL moves on to the next standby at once. A frozen machine
      says nothing, so the primary waits for `wal_sender_timeout`, which is 60 seconds by default. I'd lower that to a
      few seconds, or use `ANY 1`, where the quicker standby is enough.
  - id: wrong-standby
    skill: fail
    when: lost > 0 and names != empty
    ask: We waited for a standby every time, promoted a standby, and still lost {lost} transfers. How?
    hint: Was it the same standby?
    answer: >-
      One of the two had each transfer, and we promoted the other. So before promoting, I have to ask both how far
      they've got and take the one that's further. If I can only reach one of them, I can't be sure, and I'd rather
      stay down than guess.
  - id: both
    skill: choose
    when: names == first2 and who != strict
    ask: You wait for both, so you're as safe as can be. Why did the bank stop for {stall} while the primary was fine?
    hint: How many machines can stop a commit?
    answer: >-
      Because one standby froze, and then no commit could finish. PostgreSQL never falls back by itself. Waiting for
      both means that any of three machines can stop the bank. I'd wait for one of two and choose carefully whom to
      promote.
  - id: balance
    skill: fail
    when: balance == copy
    ask: A customer sends money while the reports are running, and then opens the app. Which balance do they see?
    hint: Is having a transfer on disk the same as showing it?
    run:
      first: [set apply 200ms on C]
      do: [write balance 90, wait until pending == 0, read balance, wait until pending == 0, wait 400ms]
      repeat: 5
      speed: 0.5
      say: The reports hold up C's replay. The customer sends money and looks at once, {answered} times.
      results:
        - { label: transfers confirmed, value: confirmed }
        - { label: old balances shown, value: stale, limit: 0, fact: fresh }
    answer: >-
      The old one, {stale} times out of {answered} here. Even a synchronous standby only has the transfer on its disk;
      it hasn't applied it yet. `remote_apply` waits for that too, but then a long report on that standby can hold up
      transfers. I'd read the balance from the primary: it's one row.
  - id: cancel
    skill: operate
    when: names != empty or who == strict
    ask: A transfer hangs. An engineer kills its connection, the app gets an error and tries again. What's in the accounts?
    hint: What does killing the connection undo?
    run:
      do:
        - cut A B
        - cut A C
        - cas transfer7 none 100
        - wait 300ms
        - drop next ok A -> client 1 # A killed connection carries no answer.
        - cancel operation 1
        - wait 100ms
        - read transfer7 from A
        - wait 100ms
        - expect last_read.value == 100
        - kill A
        - promote B
        - wait until leader == B within 45s
        - read transfer7 from B
        - wait 100ms
      speed: 0.2
      measure:
        found: count(reads.where(ok and value == 100))
        gone: count(reads.where(ok and value == none))
      say: A reaches no standby. The retry finds the transfer's ID on A, and reports success. Then A dies.
      results:
        - { label: transfer reported as done, value: found }
        - { label: of those missing after the failover, value: gone }
      note: The app's retry causes this loss. None of your three choices can prevent it, so the verdict leaves it out.
    answer: >-
      Killing the connection only ends the waiting: the transfer is committed on the primary. Without a transfer ID, the
      retry pays twice. With one, there's a quieter trap: the retry finds the ID and reports success, although no
      standby has that row, and a failover loses it. So a retry that finds the ID must still write something, such as
      an update of that row. That commit waits for a standby, and for everything before it.
  - id: returns
    skill: fail
    ask: The old primary comes back and starts up. What's the worst that can happen?
    hint: Who tells it that it's been replaced?
    answer: >-
      It doesn't know it's been replaced, so it takes transfers, and now there are two banks. PostgreSQL won't stop it.
      Patroni will, because it only lets the holder of the leader key be primary. By hand, I'd make sure the old
      machine can't start on its own, and I'd bring it back with `pg_rewind` as a standby.
  - id: auditors
    skill: operate
    ask: What would you show the auditors?
    hint: Would you believe a configuration file?
    answer: >-
      A test, not a setting. We write transfers at payday speed, cut the power of the primary, promote, and compare
      what was confirmed with what's there. Then we do it every quarter and file the result. Until today we could only
      show them a configuration file, and it was wrong.
  - id: mysql
    skill: choose
    ask: Someone suggests MySQL, because its semi-synchronous replication never hangs for long. What do you say?
    hint: What does it do instead of hanging?
    answer: >-
      That it doesn't hang because it gives up. After ten seconds without an answer it carries on without waiting, and
      the application isn't told. For a shop that's a sensible default. For a bank I'd rather have the hang, with an
      alarm.
  - id: ttl
    skill: predict
    when: (who == patroni or who == strict) and down < 2min
    ask: Patroni needed {down}. Where did that time go?
    hint: What has to run out before anybody may be promoted?
    answer: >-
      Nearly all of it was waiting for the old primary's leader key to expire. It lasts 30 seconds and is renewed every
      ten, so 20 to 30 are left when the primary dies. I could shorten it, but then a short hiccup of etcd or the
      network demotes a healthy primary. We have two minutes, so I'd leave it.
  - id: by-hand
    skill: operate
    when: who == hasty or who == careful
    ask: The failover took {down}, and we have two minutes. What would you change?
    hint: Which part of that time was PostgreSQL's?
    answer: >-
      Almost none of it was the promotion. It was a person waking up and reading. I'd run Patroni in synchronous
      mode, so the decision takes about half a minute, and I'd rehearse it until it's boring.

debrief:
  opening:
    - { when: lost > 0, say: "It was called synchronous, and it still lost transfers. An interviewer would ask you why." }
    - { when: worst_lost > 0, say: "We kept every transfer in this run, but this design can lose them." }
    - { when: down > 2min, say: "We kept every transfer, but we were away too long." }
    - { when: worst_outdated > 0, say: "We kept every transfer, but customers can see an old balance." }
    - { say: Your design held under the faults below. }
  skills:
    - id: ask
      name: Asks before designing
      stage: clarify
      practise: [synchronous-commit]
      junior: It's synchronous, so it's safe.
      senior: Which standbys are in the list?
      staff: When did we last fail over, and what was missing afterwards?
    - id: choose
      name: Gives a reason for each choice
      stage: choose
      practise: [sync-or-async]
      junior:
        - { when: who == strict, say: "Synchronous mode, because it sounds safest." }
        - { when: names == empty, say: "It already says `on`, so I'd leave it." }
        - { when: names == first2, say: "`FIRST 2`, because two is better." }
        - { say: "One standby, because that's the usual setting." }
      senior:
        - { when: who == strict, say: "Synchronous mode: Patroni knows which standby has every transfer, and promotes that one." }
        - { when: names == empty, say: "With an empty list it's asynchronous: fast, and a crash loses the newest transfers." }
        - { when: names == first1, say: "`FIRST 1`: then I know which standby has every transfer." }
        - { when: names == first2, say: "`FIRST 2`: either standby can be promoted, but either can stop the bank." }
        - { say: "`ANY 1`: one slow standby then holds nobody up." }
      staff:
        - { when: who == strict, say: "And strict, so that we stop when no standby is left. For money, that's the right way to fail." }
        - { when: names == empty, say: "A millisecond or two buys a second copy. For money I wouldn't go without it." }
        - { when: names == first1, say: "`FIRST 1` moves to C when B drops out, so I'd still compare both before promoting." }
        - { when: names == first2, say: "After a failover only one standby is left, so `FIRST 2` has to change with it." }
        - { say: "`ANY 1` only works if we can ask both standbys before we promote one, so that rule comes with it." }
    - id: predict
      name: Puts numbers on it
      stage: estimate
      practise: [what-ok-promises]
      junior: Synchronous is slower.
      senior:
        - { when: names == empty and who != strict, say: "Only the primary's own disk, so about {commit}." }
        - { say: "One trip to another building and two disks, so about {commit}." }
      staff:
        - { when: stall > 10s, say: "It's {commit} normally, and {stall} when a standby freezes. I'd fix the second number." }
        - { when: names == empty and who != strict, say: "{commit} is too quick to include another building. That alone tells me it's asynchronous." }
        - { say: "It's {commit} with both standbys. If the quicker one fails, we run at the pace of the other." }
    - id: fail
      name: Thinks through a failure
      stage: break
      practise: [walk-through-failover]
      junior: We promote the standby.
      senior:
        - { when: who == strict, say: "The leader key expires, and Patroni promotes the synchronous standby. About {down}." }
        - { when: names == empty and who != strict, say: "Whatever the standbys hadn't received is lost, whichever one we promote." }
        - { when: names == first2 and who != strict, say: "Both standbys have everything, but commits hang whenever one of them is away." }
        - { say: We have to compare both standbys and promote the one that's ahead. }
      staff: And the old primary must not be able to start on its own.
    - id: operate
      name: Thinks about the people
      stage: probes
      practise: [retry-a-write]
      junior: It's in the document.
      senior: I'd automate it, because nobody reads a document in two minutes.
      staff: We rehearse it every quarter and give the auditors the result.

expect:
  - { when: balance == copy, that: worst_outdated > 0 }
  - { when: balance == main, that: worst_outdated == 0 }
  - { when: names == empty and who != strict, that: lost > 0 and commit < 1.5ms }
  - { when: names != empty or who == strict, that: commit > 2ms and commit < 4ms }
  - { when: (names == empty or names == any1) and who != strict, that: stall < 20ms }
  - { when: names == first1 and who != strict, that: stall > 55s and stall < 65s }
  - { when: names == first2 and who != strict, that: stall >= 5min and lost == 0 and down > 2min }
  - { when: "who == hasty and names in (first1, any1)", that: lost > 0 }
  - { when: who == strict or (who != hasty and names != empty), that: lost == 0 }
  - { when: who == patroni and names != first2, that: down > 19s and down < 35s }
  - { when: who == strict, that: worst_lost == 0 and worst_down < 2min and worst_stall < 2min }
  - { when: who == patroni and names != first2, that: worst_lost > 0 }
