"""How each real server reads its lines: its own booleans, units, letter case, prefixes and groups.

Each module's `read` pauses after every line, and returns a `Meaning`. It raises `UnreadableFile` if the
server wouldn't start. `tests/runs/configurations/test_real_programs.py` holds them against the real programs.
"""
