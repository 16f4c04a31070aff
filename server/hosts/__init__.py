"""The top tier: the ways in which people and programs reach everything below.

`web` is the Flask server, `in_browser` replaces it on a static site, and `api` has the handlers that both
share. `real_servers` starts real databases, and `scripting` is the Python API. Code that needs a web
framework, a database or a socket belongs here.
"""
