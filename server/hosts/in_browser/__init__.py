"""Plays rooms and halls in a browser's worker, for a site of plain files. It runs under any Python.

The engine and the server call the same handlers, and differ only in their `Host` (`api/service.py`). To keep
the engine's start short, import what only a rare request needs inside its function.

The worker's script passes each message to `Engine.handle` as JSON. These are the types, with their fields:

- `stored`: `records`, which the page has kept or another engine has saved, by name.
- `connect`, `disconnect`: `socket`, an id of the page's choice; `namespace` and `auth` as for Socket.IO.
- `event`: `socket`, `id`, `name` and `payload`. A socket's events are carried out in order.
- `advance`: `socket` and `at_us`. The run plays on without frames, to catch up with the page's prelude.
  `connect` also takes `at_us`, for a new room.
- `request`: `id`, `method`, `path`, and `body` or `body64`. `room` is a frame's token, `root` the site's URL.
- `loaded`: `failed`. This answers the engine's `need` for a file.
- `tick`: no fields.

The engine works for about 10 ms, and answers with three fields:

- `save`: texts to store by name, or to delete if they're null, before anything is passed on.
- `out`: the events, acknowledgements and responses to pass on, and the files to fetch.
- `wake_ms`: when to send the next `tick`, unless it's null.
"""

from server.hosts.in_browser.engine import Engine

__all__ = ["Engine"]
