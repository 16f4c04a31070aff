"""Finds a server's settings in what people keep them in.

- `source.py`: what's found.
- `containers.py`: an image's variables and flags, and files of variables or `docker run` commands.
- `manifests.py`: compose files, Kubernetes manifests and Helm values.
- `commands.py`: what changes a running server. `scripts.py`: the SQL and shell around that.
- `outputs.py`: what the servers' own tools print.
- `redis.py`: the containers of Redis and Sentinel, and the replies of `redis-cli`.
"""
