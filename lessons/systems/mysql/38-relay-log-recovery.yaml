title: relay_log_recovery can discard an acknowledged write
about: >-
  B acknowledges the write, and both servers crash before B applies it. B discards its relay log, and can't
  fetch the write again.
system: mysql
settings:
  rpl_semi_sync_source_enabled: ON
  source_delay: 4
  relay_log_recovery: ON
script:
  - cut A C
  - write x 1
  - wait until last_write.ok
  - kill B
  - kill A
  - restart B
  - promote B
  - wait until leader == B
  - expect lost == 1
