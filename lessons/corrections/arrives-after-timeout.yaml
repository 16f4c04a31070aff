title: The write arrives after you've checked
about: >-
  Client 1's request is held up in the network, and the client gives up. Client 2 checks and finds nothing. Then
  the request arrives.
settings: { operation-timeout: 2s }
script:
  - latency client 1 -> A 5s
  - write x 1
  - wait until last_write.unknown
  - read x by 2
  - wait until last_read.ok
  - expect last_read.value == none
  - wait 4s
  - read x by 2
  - wait until last_read.ok
  - expect last_read.value == 1
