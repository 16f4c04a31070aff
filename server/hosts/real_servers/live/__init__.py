"""A real cluster on the diagram.

`session` is a process of its own for each cluster. It reads commands and writes events as JSON lines. In it,
a `watcher` looks at the servers and tells the `mirror`, which works out our events; the `journal` puts them
in order. `process` is the other end of the pipe. The web server imports only that and `hosting`.
"""
