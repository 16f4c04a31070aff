"""Standbys copy a primary until a person promotes one of them, as in PostgreSQL without any tools."""
