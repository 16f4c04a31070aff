title: A retried write
about: >-
  You can't tell a lost OK from a lost request, so you try again, and A stores the payment twice. An idempotency key
  would let A recognise the retry.
figure:
  source: Cambridge, 5.1
  also: retry idempotence duplicate exactly-once
  offers: { idempotent-retries: [off, on] }
  focus: { entries: 2, picture: space-time }
settings: { nodes: 2, clients: 1, retries: 1, operation-timeout: 2s, idempotent-retries: off, discovery: names, failover: manual, jitter: 0 }
script:
  - wait 500ms
  - stop: You're about to send a payment, which has no id.
  - drop next ok A -> client 1
  - write pay 20
  - wait until log(A).writes == 1
  - stop: A adds the payment to its log.
  - wait 1s
  - expect not last_write.ok
  - stop: A says `OK`, but the network drops that answer.
  - ask
  - wait until log(A).writes == 2
  - wait 50ms
  - stop: After 2 s without an answer, you send it again, and A takes it for a new payment.
  - wait until last_write.ok
  - wait 500ms
  - expect log(A).writes == 2
predict:
  premise: "You send a payment, which has no id. A's `OK` gets lost, so you send it again."
  ask: "How many payments end up in A's log?"
  measure: { probe: "log(A).writes", means: "A's log has {x} payments." }
  options:
    - { id: a, text: "None", match: "x == 0", why: "Losing the OK didn't undo the write." }
    - { id: b, text: "One", match: "x == 1", why: "A couldn't tell the retry from a new payment." }
    - { id: right, text: "Two", match: "x == 2", why: "The retry looked like a new payment." }
