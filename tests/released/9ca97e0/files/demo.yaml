version: 1
title: Three nodes
system: textbook
seed: 1
settings: {send-delay: 2s}
script:
- {stop: A is the leader. The mode is Async.}
- {at: 1s, do: write x 2}
- {stop: Watch <A> – it has “x”.}
- start slides
- {at: 5s, do: write x 3}
- {stop: 'Client 1 has its OK. x=3 is only on A: its copies haven''t left yet.'}
- predict:
    id: survives-2-at-2
    premise: The mode is Async. Next, we kill A.
    ask: Does x=3 survive?
    measure: {probe: op(2).lost}
    options:
    - {id: option-1, text: 'Yes, it survives', match: not x}
    - {id: option-2, text: 'No, it''s lost', match: x, why: 'Replication was asynchronous, so A said OK to x=3 before any follower had it. The copies of x=3 were still waiting to leave A. Then A died, and C took over without it.'}
- {at: 6s, do: kill A}
- {stop: 'We kill A. C is the new leader. x=3 got an OK, but C doesn''t have it.'}
- answer
- {at: 20s, do: restart A}
- {stop: 'We restart A. A discards x=3: it isn''t in the leader''s log.'}
- predict:
    id: read-3-at-4
    premise: The mode is Async. Next, we read x.
    ask: What does the read of x return?
    measure: {probe: op(3).result}
    options:
    - {id: option-1, text: No value, match: x == none}
    - {id: option-2, text: x=2, match: x == "2", why: 'Replication was asynchronous, so A said OK to x=3 before any follower had it. The copies of x=3 were still waiting to leave A. Then A died, and C took over without it: that''s why the read found x=2.'}
    - {id: option-3, text: x=3, match: x == "3"}
- {at: 28s, do: read x}
- {stop: 'Client 1 gets x=2 from C. There''s no sign of x=3, which got an OK.'}
- answer
- end slides
- {at: 30s, do: write y 1}
- wait 6s
- {stop: y=1 is on all three nodes.}
