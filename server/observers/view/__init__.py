"""The visible state of a run, folded from its events. `schema/` has its types."""
