"""The situations that a run can be in, each with its short, card and long wording in one module.

A situation is a state that the picture marks, such as a stopped applier, or the measured result of an
experiment, such as a catch-up. `ranking.py` says which ones matter now. The summary, the card and *Why?* only
choose a length. To add one, write its module and give it a place in the ranking.
"""
