"""The process in which `lab check` runs a learner's code. It reads the source, and writes lines of JSON.

It's a process of its own for three reasons. Sets of texts need a fixed hash seed to have the same order in
every run. A loop inside Python itself, such as `sum(itertools.count())`, counts no steps, and can only be
killed. And code that ends its process mustn't look like a pass.
"""

from __future__ import annotations

import faulthandler
import json
import os
import signal
import sys

from server.teaching.lab.stages import STAGES
from server.teaching.lab.verdicts import LabCheck


def _allow(processor_s: float, real_s: float) -> None:
    """End this process with a traceback once either time is up. Windows has no timer for the first."""
    faulthandler.dump_traceback_later(real_s, exit=True, file=2)
    if hasattr(signal, "SIGPROF"):
        faulthandler.register(signal.SIGPROF, file=2, chain=True)
        signal.setitimer(signal.ITIMER_PROF, processor_s)


def main() -> None:
    """Check the stages up to the one in the request. The last line has the verdict."""
    request = json.load(sys.stdin)
    with open(os.dup(1), "w") as parent, open(os.devnull, "w") as nowhere:
        os.dup2(nowhere.fileno(), 1)
        sys.stderr = nowhere
        try:
            _allow(request["stuck_s"], request["silent_s"])
            for line in LabCheck(request["source"], STAGES[: request["stage"]], request["seed"]):
                print(json.dumps(line), file=parent, flush=True)
                _allow(request["stuck_s"], request["silent_s"])
        finally:
            sys.stderr = sys.__stderr__


if __name__ == "__main__":
    main()
