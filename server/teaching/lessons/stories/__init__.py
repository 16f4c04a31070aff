"""Stories: the same failure on several real systems, at the same second.

`story` reads a file from `lessons/stories/`. `filming` plays one run for each system and keeps what the page
shows, in the shapes of `film`. `sketch` says what to draw at one moment, and `findings` judges it.
`cache` keeps the films. `corrections` reads the common mistakes, each with the scenario that disproves it.
"""
