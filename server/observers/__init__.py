"""The tier that reads a run's events: it judges them, folds them into the visible state and words them.

Code that only describes what has happened belongs here. It never changes or replays a run, and it may use
only `simulator`.
"""
