"""Looks after the server's process: its connections, time, memory, signals, log and metrics."""
