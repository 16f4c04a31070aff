title: An asynchronous source works without replicas
about: >-
  Both replicas are dead, and clients don't notice.
system: mysql
script:
  - kill followers
  - write x 1
  - wait 1s
  - expect op(1).ok
