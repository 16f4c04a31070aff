"""The one account of a run: typed answers, without any words, that every sentence about it is built from.

`Account` answers who has a write, what it waits for, why there's no leader and how one took over. `News` says
which of those matters since the person last acted, and `subject.py` which write they're watching.
`waits.py` knows where a slow write's time went, and `fallbacks.py` which leaders settle for fewer copies.
`measures.py` has the results of experiments. A family's own rules are in `rules.py`.

`narration/reasons.py` and `mechanisms/` put the answers into words. `view/waiting.py` copies
`Account.awaited` into each write's `waits_for`, so that the diagram agrees with those words.
"""
