# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: Without that
about: Without cut A B.
system: textbook
seed: 1
script:
- {at: 1s, do: cut A C}
- {at: 1s, do: write x 1}
- {at: 2s, do: kill A}
- wait 4991.307ms
