"""Design cases: a candidate chooses a design, and the live cluster runs it and breaks it.

`loader` reads a file into `records`, `play` runs one design, and `reports` puts what it measured into words.
"""
