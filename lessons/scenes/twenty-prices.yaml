title: A shop on PostgreSQL, after twenty prices
about: >-
  A is the primary, and B and C are its standbys. They've had 20 prices, but each only keeps the last four
  in its log.
system: postgresql
seed: 2
settings: { clients: 1, jitter: 0, wal_keep_size: 4, latency: 100ms, reconnect-interval: 2s }
script:
  - wait 500ms
  - load writes 40/s on price
  - wait until count(writes) == 20
  - load stop
  - wait 1s
