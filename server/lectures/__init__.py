"""Lectures: running orders, their slides, and the halls in which they are given."""
