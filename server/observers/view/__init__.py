"""The visible state of a run, folded from its events. `server/schema.py` has its types."""
