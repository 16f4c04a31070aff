title: An asynchronous primary works without replicas
about: >-
  Both replicas are dead, and clients don't notice.
system: mariadb
script:
  - kill followers
  - write x 1
  - wait 1s
  - expect op(1).ok
