"""Code that only programs written for an earlier release still use.

Nothing else in `server` imports it. A row in `server/moved.txt` leads from each old address to its place
here, so it's loaded only when a program asks for that name.
"""
