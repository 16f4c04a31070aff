title: Without a list of standbys, even remote_apply waits for nobody
about: >-
  synchronous_commit only says how far a commit must get on the synchronous standbys. By default, there are
  none.
system: postgresql
settings:
  synchronous_commit: remote_apply
script:
  - kill followers
  - write x 1
  - wait 500ms
  - expect last_write.outcome == ok
