"""Guided lessons, interview questions and challenges: loaded from files, judged in live runs.

`fields`, `markdown`, `blocks` and `loader` turn a file into `records`, and `library` holds all of them.
`plan` says how each step starts and what it plays, and `screens` divides an interview question. `opening`
builds a step's run; `clauses` and `measures` watch it. `session` is one learner's progress, `play` the run
itself, and `requests` handles what a page asks for. `documents` and `results` build the JSON for the pages.
`check` plays every lesson to test its claims.
"""
