"""Reads the files that people write: their encodings, and YAML."""
