"""Homework: a teacher chooses items, students report their first answers, and the teacher sees the counts.

Nothing about a homework is kept in memory, so any worker can answer any request. Start at `service.py`.

Each request is safe to send twice. Pages report through an outbox instead of their room, because a room is
deleted after a day. A teacher's change names the edition that it began from, and is refused if another
edition has been stored since. Lateness isn't stored: it follows from when an item's last step arrived.
"""
