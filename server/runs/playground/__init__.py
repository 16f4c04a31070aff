"""The card beside the picture, and the replays behind its advice and behind *Why?*."""
