"""The tier that plays a cluster with its observers, and compares, searches or shares such runs.

`run` is one run, and the other packages use it. Code that starts or replays a run belongs here, unless it
knows about visitors or lessons. It may use `observers` and `simulator`.
"""
