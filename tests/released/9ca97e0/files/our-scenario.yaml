# Follow the Leader. To replay this run exactly:
# follow-the-leader run THIS_FILE
version: 1
title: The leader loses power before its copies leave
about: We added a wait of 3 s before A sends its copies, and it loses power while it still has those of x=2. Replication is async, so A has already said OK to x=2. The new leader never receives that write, and carries on with x=3.
system: textbook
seed: 7
settings: {send-delay: 3s, operation-timeout: 8s, discovery: connections}
script:
- {at: 0ms, do: write x 1}
- {at: 15s, do: write x 2}
- {at: 17.5s, do: kill A}
- {at: 29156.367ms, do: write x 3}
- wait 12879.251ms
