"""The visible state of a run: the document that the page draws, expressions query and patches update.

`cluster.py` has the whole, and each other module the types of one subject. `view/` folds events into it, and
`static/js/core/wire.d.ts` is generated from it. Times end in `_us`: whole microseconds of virtual time. Nodes
are letters and clients digits, so either is an address.
"""
