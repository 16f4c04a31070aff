title: A write without an OK survives the failover
about: >-
  B receives the write, but its acknowledgement never reaches A. The client gets no OK, yet the new primary
  has the row.
system: mariadb
settings:
  rpl_semi_sync_master_enabled: ON
  rpl_semi_sync_master_timeout: 60000
script:
  - cut A C
  - cut B -> A
  - write x 1
  - wait 1s
  - kill A
  - promote B
  - wait 500ms
  - expect op(1).unknown and store(B).x == 1
