title: A client with a list of hosts finds the new primary
about: >-
  A refuses the connection and B is read-only, so the client moves on to C. libpq does that with
  target_session_attrs=read-write. A client that only knows A gets an error.
system: postgresql
script:
  - kill A
  - promote C
  - write x 1 to A
  - wait 500ms
  - expect last_write.outcome == failed
  - write x 2
  - wait 500ms
  - expect last_write.outcome == ok
  - read x by 2 from C
  - wait until last_read.outcome == ok within 5s
  - expect last_read.value == 2
