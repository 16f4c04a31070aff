"""Compares the simulator with real servers: both play the same case, and the outcomes must be the same."""
