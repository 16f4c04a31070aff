"""Answers what pages ask for, however the question arrives. Flask and the engine in the browser both call it.

`routes.py` has the table of handlers, and `service.py` what they work with.
"""
