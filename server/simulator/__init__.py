"""The lowest tier: it turns settings, a seed and commands into events, the same ones every time.

`cluster` is the simulator, `systems` has the presets of real systems, and `files` reads what people bring.
The rules of replication belong here. It imports no other tier.
"""
