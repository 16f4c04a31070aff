title: Two standbys are promoted without knowing of each other
about: >-
  B and C can't reach each other, and each is promoted. Both take writes. Real servers without a shared archive
  would both choose timeline 2. The simulator numbers them apart.
system: postgresql
script:
  - write x 1
  - wait 1s
  - kill A
  - cut B C
  - promote B
  - promote C
  - wait 1s
  - write x 2 to B
  - write x 3 by 2 to C
  - wait 1s
  - expect leaders == 2 and op(2).ok and op(3).ok
  - expect store(B).x == 2 and store(C).x == 3
