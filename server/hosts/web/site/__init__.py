"""The subcommand `build`: the app as plain files, with its engine in a worker of the page.

`pages.py` follows the links from the home page, and keeps each page. `preludes.py` records a page's first
seconds, which it plays while Python loads. In the browser, `static/js/site/main.js` connects the page to the
engine in place of a server.

Tabs and frames share one `SharedWorker`. In a browser without it, each page starts its own worker, a wall has
no console, and the run of the last tab to act is kept.
"""
