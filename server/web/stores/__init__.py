"""Keeps rooms, halls and homework in SQLite or PostgreSQL."""
