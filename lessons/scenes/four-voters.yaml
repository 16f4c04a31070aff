title: Four nodes, and C has the shortest timer
about: >-
  A leads, and B, C and D follow. If A falls silent, C asks for votes after 3 s, and the others after 5 to 6 s.
  Nothing has been written yet.
seed: 2
settings: { nodes: 4, clients: 1, jitter: 0, election-timeout-min: 5s }
script:
  - set election-timeout-min 3s on C
  - set election-timeout-max 3s on C
  - wait 2320ms
