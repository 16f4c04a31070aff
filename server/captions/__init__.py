"""Which moments of a run to slow down, and what to say at them."""
