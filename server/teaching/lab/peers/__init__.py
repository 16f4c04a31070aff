"""Runs without a single leader: every node runs one of our own programs, which the setting `program` names.

- `peer.py` is the lab's API, widened for them, and `programs/` has the programs.
- `replica.py` runs one as a family of the simulator, with the messages and events in `records.py`.
- `judges.py`, `view.py`, `narration.py` and `captions.py` are that family's other parts.

The programs are ordinary modules. Nothing here compiles code, so the server may load this package.

A new program is a subclass of `Peer`, listed in `PROGRAMS` and in the setting `program`. Each kind of message
that it sends needs a caption in `captions.py`.
"""
