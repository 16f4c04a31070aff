"""Chooses what the picture says right now: a caption in slow motion, or else the summary."""
