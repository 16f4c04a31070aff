"""Generates the questions about a read from a follower that lags."""

from __future__ import annotations

from collections.abc import Iterator

from server.teaching.lessons.practice.situation import DrawnOption, Draws, PracticeSituation, time_text

WRITTEN_MS = {2: 0, 3: 1000, 4: 2000}
"""When each value is written. Before that, x is 1."""
CLIENTS = ["Ann", "Bob"]
RULE = (
    "A follower answers with the newest write that it has received and applied, however old that is. "
    "With *read-your-writes*, it first waits for the reader's own writes, but not for anybody else's."
)


def read_result(draws: Draws) -> Iterator[PracticeSituation]:
    """Yield three writes by Ann and Bob, and a read by Ann while those are on their way."""
    has_session = draws.choice([False, True])
    while True:
        delays_ms = dict(zip("BC", draws.sample(range(200, 3001, 200), 2), strict=True))
        node, apply_ms = draws.choice("BC"), draws.choice([200, 400, 600, 800])
        read_ms = draws.choice([2300, 2500, 2700, 2900])  # Odd tenths, so that there's never a tie.
        writers = {value: draws.choice([1, 2, 2]) for value in WRITTEN_MS}
        lag_ms = delays_ms[node] + apply_ms
        applied = 1 + sum(at_ms + lag_ms < read_ms for at_ms in WRITTEN_MS.values())
        own = max((value for value, client in writers.items() if client == 1), default=0)
        result = max(applied, own) if has_session else applied
        reason = (
            f"{node} lags by {time_text(lag_ms)} in all, so at {time_text(read_ms)} it had `x={applied}`."
        )
        if result > applied:
            reason += f" But Ann wrote `x={own}`, so {node} waited for that before it answered."
        elif has_session:
            reason += " Ann wrote nothing newer, so there was nothing to wait for."
        first, second, third = (CLIENTS[client - 1] for client in writers.values())
        script = []
        for value, client in writers.items():
            pause_ms = WRITTEN_MS.get(value + 1, read_ms) - WRITTEN_MS[value]
            script += [f"write x {value} by {client}", f"wait {pause_ms}ms"]
        script += [f"read x by 1 from {node}", "wait until last_read.ok"]
        options = [_option(each, node, applied, result, lag_ms, read_ms + apply_ms) for each in range(1, 5)]
        yield PracticeSituation(
            premise=f"{first} writes `x=2` at 0 s, {second} writes `x=3` at 1 s, and {third} writes `x=4` "
            f"at 2 s. A says `OK` at once. A write takes {time_text(delays_ms['B'])} to reach B, "
            f"{time_text(delays_ms['C'])} to reach C, and {time_text(apply_ms)} more to be applied there. "
            f"Nothing else takes any time. Read-your-writes is {'on' if has_session else 'off'}.",
            ask=f"At {time_text(read_ms)}, Ann reads x from {node}. What does she get?",
            options=options,
            expected=result - 1,
            is_hard=result > applied,
            reason=reason,
            rule=RULE,
            settings={
                "nodes": 3, "clients": 2, "replication": "async", "client-latency": "0ms",
                "session": "read-your-writes" if has_session else "none",
            },
            setup=[
                "write x 1 by 2", "wait 1s", f"set apply {apply_ms}ms on B,C",
                *(f"latency A {name} {each}ms" for name, each in delays_ms.items()), "wait 4s",
            ],
            runs={"Write and read": script},
            probe="last_read.value",
            focus={"logs": "rows", "entries": 4, "values": ["x"], "shows": ["unapplied"]},
            drawn="At first, x is 1.",
            proof=f"node:{node}",
            speed=0.5,
            clients=CLIENTS,
        )  # fmt: skip


def _option(value: int, node: str, applied: int, result: int, lag_ms: int, soon_ms: int) -> DrawnOption:
    """Return an option. A write that's applied before `soon_ms` had arrived when the read did."""
    text, match = f"`x={value}`", f"x == {value}"
    if value < applied:
        return DrawnOption(text, match, f"{node} had already applied a newer write.")
    if value <= result:
        return DrawnOption(text, match, "That's older than Ann's own write, and read-your-writes is on.")
    ready_ms = WRITTEN_MS[value] + lag_ms
    why = f"{text} isn't readable on {node} until {time_text(ready_ms)}, and this read doesn't wait for it."
    belief = "M-LAG-IS-NETWORK" if ready_ms < soon_ms else "M-FOLLOWER-KNOWS" if value == 4 else None
    return DrawnOption(text, match, why, belief)
