"""A demo: a lecturer's run from the playground, as a scenario with a stop after each press.

`steps` makes one, `questions` finds what the class can be asked in it, and `outline` serves the editor.
"""
