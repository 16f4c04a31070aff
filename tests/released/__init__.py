"""Hold today's code to what every release stored, and what the last one's docs offered.

See docs/releasing.md. Each folder here is the frozen corpus of one release. `corpus` reads it; `checks`,
`browser_checks` and `site_checks` observe what a `program` makes of it; `comparing` finds the breaks.
`freeze` writes a new one.

The corpus of c73e251 has no outcomes, because its links and files can't be told from those of 2c5d221.
"""
