"""The catalogue of known mechanisms, such as a split brain or an unclean election.

Each module asks one question about a run: on what grounds did a write get its OK, why does a node lack it,
why is there no leader? A mechanism is a function there that recognises its case from the account, and tells
it with the run's own nodes, times and settings. The first one that answers wins, so the special cases come
first. `diagnoses.py` joins the answers for *Why?* and the card.

`situations/` has the states and measured results whose wordings for all three places are in one module.
The shorter wordings of an OK, a missing copy, a loss and a survival are beside their mechanisms, too.
"""
