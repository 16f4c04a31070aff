title: There's a new leader, but the client still calls the old one
about: >-
  Client 1 finds the leader by its name, and caches the answer for 30 s. The election takes a few seconds, but
  the write has to wait until the cache expires. The second time, a proxy checks the nodes every second, and
  the client finds the new leader almost at once.
seed: 3
settings: { replication: quorum, discovery: names, name-cache: 30s, retries: 10, clients: 1 }
script:
  - wait 1s
  - kill A
  - write x 1
  - wait until leader != none within 20s
  - expect believes(1) == A
  - wait until last_write.ok
  - expect time > 30s and noticed(1) > 10s
  - restart A
  - set discovery proxy
  - wait 3s
  - kill leader
  - write x 2
  - wait until last_write.ok
  - expect noticed(1) < 2s
