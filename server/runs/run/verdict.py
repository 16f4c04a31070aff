"""The verdict of a comparison: what its runs have measured so far, in a few sentences."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import NamedTuple, NotRequired, TypedDict

from server.observers.narration.words import listed
from server.simulator.cluster.phrases import conjugated, counted, duration, to_two_digits

SLOWER_FROM = 1.1
"""A run counts as slower once its median write takes this many times as long as the fastest run's."""
SENTENCES_MAX = 2
"""How many groups of runs the detail speaks of. The figures have the rest."""


class LastWrite(TypedDict):
    """The write of a run that ended last."""

    label: str
    is_ok: bool
    waited_for: list[str]
    """If it got no OK, the followers that it needed and that couldn't answer."""


class Figures(TypedDict):
    """The costs and losses of one run of a comparison so far."""

    title: str
    """Its name in a sentence, such as `Quorum` or `Kafka`."""
    acknowledged: int
    lost: int
    stale_reads: int
    answered: int
    ended: int
    unanswered_writes: int
    """Writes that were refused or timed out."""
    unanswered_reads: int
    write_median_us: int | None
    added_wait_us: NotRequired[int]
    """Its `send-delay`, if a reader could take that for the system's own time."""
    leaderless_us: int
    """The length of all periods without a running leader that are over."""
    leaderless_since_us: int | None
    messages: int
    last_write: LastWrite | None
    stopped_by: NotRequired[list[str]]
    """The dead followers, if its leader can't give an OK without them."""


class ComparisonVerdict(TypedDict):
    """The most important result of a comparison, and the rest."""

    headline: str
    detail: str
    is_bad: bool


class _Clause(NamedTuple):
    """Something that's true of one or several runs."""

    titles: tuple[str, ...]
    predicate: str


_Runs = list[Figures]
_LOST_NONE = "lost none"


def verdict(figures: Mapping[str, Figures]) -> ComparisonVerdict:
    """Return the verdict on the runs with these figures. The worst news comes first."""
    titles = [run["title"] for run in figures.values()]
    runs: _Runs = [
        run if titles.count(run["title"]) == 1 else {**run, "title": f"{run['title']} (run {name})"}
        for name, run in figures.items()
    ]
    losses = _losses(runs)
    failures = [
        *_counts(runs, lambda run: run["unanswered_writes"], "gave no OK for", "write"),
        *_counts(runs, lambda run: run["stale_reads"], "served", "stale read"),
        *_counts(runs, lambda run: run["unanswered_reads"], "didn't answer", "read"),
    ]
    # Differences come first. A cost that all runs share isn't worth telling beside bad news.
    bad = [*losses, *_leaderless(runs), *sorted(failures, key=lambda each: len(each.titles) == len(runs))]
    costs = [each for each in (*_outages(runs), *_latencies(runs)) if not bad or len(each.titles) < len(runs)]
    costs = [*_stops(runs), *costs]
    if losses and not _leaderless(runs) and (endings := _endings(runs)):
        headline, detail = _sentences(losses[:1], runs), _sentences(endings, runs)
    elif bad:
        headline, detail = _sentences(bad[:1], runs), _sentences([*bad[1:], *costs], runs)
        if not losses:
            detail = f"No acknowledged write was lost. {detail}".strip()
    elif any(run["acknowledged"] for run in runs):
        headline, detail = "No run has lost a write.", _sentences(costs, runs)
    else:
        headline, detail = "No write has been acknowledged yet.", _sentences(costs, runs)
    if any(each.predicate in detail for each in _latencies(runs)):
        detail = f"{detail} {_added_wait(runs)}".strip()
    return {"headline": headline, "detail": detail, "is_bad": bool(bad)}


def _clauses(runs: _Runs, predicate_of: Callable[[Figures], str]) -> list[_Clause]:
    """Return one clause for each group of runs with the same predicate, unless that's empty."""
    groups: dict[str, list[str]] = {}
    for run in runs:
        groups.setdefault(predicate_of(run), []).append(run["title"])
    return [_Clause(tuple(titles), predicate) for predicate, titles in groups.items() if predicate]


def _counts(runs: _Runs, count_of: Callable[[Figures], int], verb: str, noun: str) -> list[_Clause]:
    """Return what the runs did more than zero times, the highest count first."""
    counting = sorted(filter(count_of, runs), key=count_of, reverse=True)
    return _clauses(counting, lambda run: f"{verb} {counted(count_of(run), noun)}")


def _losses(runs: _Runs) -> list[_Clause]:
    most = max(run["lost"] for run in runs)

    def predicate_of(run: Figures) -> str:
        if run["lost"] == most:
            return f"lost {counted(most, 'write')} that {conjugated(most, 'were')} told OK"
        return f"lost {run['lost']:,}" if run["lost"] else _LOST_NONE

    return _clauses(sorted(runs, key=lambda run: -run["lost"]), predicate_of) if most else []


def _endings(runs: _Runs) -> list[_Clause]:
    """Return how the last write went in the runs that lost nothing, if a follower held it up in any."""
    safe = [run for run in runs if not run["lost"]]
    if not any(run["last_write"] and run["last_write"]["waited_for"] for run in safe):
        return []

    def predicate_of(run: Figures) -> str:
        write = run["last_write"]
        if write is None:
            return _LOST_NONE
        if write["is_ok"]:
            return f"{_LOST_NONE}, and {write['label']} got its OK"
        reason = f", because it waited for {listed(write['waited_for'])}" if write["waited_for"] else ""
        return f"{_LOST_NONE}, but {write['label']} got no OK{reason}"

    return _clauses(safe, predicate_of)


def _leaderless(runs: _Runs) -> list[_Clause]:
    waiting = [run for run in runs if run["leaderless_since_us"] is not None]
    return _clauses(waiting, lambda _: f"{conjugated(len(waiting), 'are')} without a leader")


def _stops(runs: _Runs) -> list[_Clause]:
    """Return the runs whose next write would get no OK, unless a write has already shown that."""

    def predicate_of(run: Figures) -> str:
        dead, write = run.get("stopped_by"), run["last_write"]
        if not dead or (write and not write["is_ok"]):
            return ""
        return f"can't give an OK right now ({listed(dead)} {conjugated(len(dead), 'are')} dead)"

    return _clauses(runs, predicate_of)


def _outages(runs: _Runs) -> list[_Clause]:
    over = [run for run in runs if run["leaderless_us"] and run["leaderless_since_us"] is None]
    return _clauses(over, lambda run: f"went {_rounded(run['leaderless_us'])} without a leader")


def _latencies(runs: _Runs) -> list[_Clause]:
    medians_us = {run["title"]: us for run in runs if (us := run["write_median_us"]) is not None}
    if not medians_us:
        return []
    fastest = min(medians_us, key=medians_us.__getitem__)
    least_us = medians_us[fastest]
    slower = [run for run in runs if medians_us.get(run["title"], 0) > SLOWER_FROM * least_us]
    if not slower:
        return [_Clause(tuple(medians_us), f"took about {_rounded(least_us)} per write")]
    return _clauses(
        slower,
        lambda run: f"took {_rounded(medians_us[run['title']] - least_us)} longer per write than {fastest}",
    )


def _added_wait(runs: _Runs) -> str:
    """Say how much of the writes' time we added, or return an empty string."""
    waits_us = {
        wait_us
        for run in runs
        if 0 < (wait_us := run.get("added_wait_us", 0)) <= (run["write_median_us"] or 0)
    }
    if not waits_us:
        return ""
    length = duration(max(waits_us)) if len(waits_us) == 1 else f"up to {duration(max(waits_us))}"
    return f"Where the OK waits for a copy, we added {length}."


def _rounded(time_us: int) -> str:
    """Return a duration so coarsely that runs which differ only by chance share it: `600 ms`, `2.4 ms`."""
    return duration(round(time_us, -5) if time_us >= 95_000 else to_two_digits(time_us))


def _sentences(clauses: list[_Clause], runs: _Runs) -> str:
    """Return one sentence for each group of runs, with everything that's true of it."""
    predicates: dict[tuple[str, ...], list[str]] = {}
    for titles, predicate in clauses:
        predicates.setdefault(titles, []).append(predicate)
    sentences = []
    for titles, (first, *rest) in predicates.items():
        everyone = "Both runs" if len(runs) == 2 else "All three runs"
        said = f"{first}, but {listed(rest)}" if first == _LOST_NONE and rest else listed([first, *rest])
        sentences.append(f"{everyone if len(titles) == len(runs) else listed(titles)} {said}.")
    return " ".join(sentences[:SENTENCES_MAX])
