title: The synchronous standby has every acknowledged write
about: >-
  A says OK only after B has flushed the write. Promoting B loses nothing.
system: postgresql
settings:
  synchronous_standby_names: FIRST 1 (b)
script:
  - cut A C
  - write x 1
  - wait until last_write.outcome == ok within 5s
  - partition A | B C
  - kill A
  - promote B
  - wait 500ms
  - read x by 2 from B
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 1
  - expect lost == 0
