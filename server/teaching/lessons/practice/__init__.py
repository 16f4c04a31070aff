"""Practice questions, which are generated from a kind and a seed, and marked by running them.

One question, or a few in a row, is a lesson that the library makes from its id. So the lessons' player,
homework, slides and handouts all take it as it is.

An id must always give the same question, so tests pin what each generator draws. To change that, add a kind.
"""
