"""The visible state of a run, folded from its events. `server/observers/schema.py` has its types."""
