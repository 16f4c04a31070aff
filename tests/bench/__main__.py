"""Runs the benchmark. Start it with `python3 -m tests bench`, which sets up the test environment."""

from __future__ import annotations

import gc
import sys

from server.__main__ import COLLECTION_THRESHOLDS

from . import main

if __name__ == "__main__":
    gc.set_threshold(*COLLECTION_THRESHOLDS)  # As in the app; the peers get the same.
    sys.exit(main(sys.argv[1:]))
