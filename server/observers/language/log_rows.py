"""Tells an exercise's logs from the lines around them. A line that could be either is unclear."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Literal

from server.observers.language.log_cells import counts_up, has_pairs, read_cells, words_of
from server.observers.language.log_lines import NODE_WORDS, Line
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.given_logs import check_logs
from server.simulator.cluster.log_history import why_impossible
from server.simulator.cluster.settings import NODE_LETTERS

Kind = Literal["node", "heading", "indexes", "layout", "unclear"]


def _words(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern, re.IGNORECASE)


_ROLE = _words(
    r"(?:(?:the|old|new|former|current) )?"
    rf"(?:{NODE_WORDS}|leader|candidate|master|primary|backup)(?: ?(?:[0-9]+|[a-z])| (?:for|of|in) term \w+)?"
)
_ANY_NODE = _words("server|node|peer")
_TITLE = _words(
    r"\W*(?:figure|fig|table|exercise|question|problem|task|example|scenario|part|page|quiz|homework)"
    r"\b\.? ?(?:[0-9]+(?:\.[0-9]+)*)?(?P<rest>.*)"
)
_INDEX = _words(r"(?:log )?(?:index|indexes|indices|idx|slot|position|entry)")
_COLUMN = _words(rf"(?:(?:{NODE_WORDS}|machine|name|id|log|term)s?|entries|of|[\s:/\\,|()*])+")
"""The title of the column of names, or of the logs."""
_VARIABLE = _words(
    r"(?:current|commit(?:ted)?|last|next|match|voted)[ _-]?(?:log)?[ _-]?(?:terms?|index|idx|applied|for)?"
    r"|terms?|votes?|majority|quorum|total|sum"
)


def kinds_of(lines: Sequence[Line]) -> list[Kind]:
    """Return what each line of a text is."""
    table = _Table(lines)
    kinds: list[Kind] = []
    for place in range(len(lines)):
        kinds.append(table.kind(place))
        if kinds[-1] != "node" and place in table.rows:
            table.rows.remove(place)  # The next line may now be the first row.
    return kinds


def kind_of_key(line: Line) -> Kind:
    """Return what an item of a mapping is. Rows that are pasted into a YAML file become one."""
    numbers = _numbers(line, is_paired=False)
    if _INDEX.fullmatch(line.name) and numbers and counts_up(numbers):
        return "indexes"
    return "unclear" if _VARIABLE.fullmatch(line.name) else "node"


def _numbers(line: Line, is_paired: bool) -> tuple[int, ...] | None:
    """Return a number for each of a line's entries, or None if it has something else."""
    try:
        cells = read_cells(line.name, line.entries, is_paired=is_paired)
    except CommandRefused:
        return None
    # Pairs never make an index row, so they all get the same number.
    return tuple(cell.numbers[0] if len(cell.numbers) == 1 else 1 for cell in cells)


def _has_column_title(line: Line) -> bool:
    """Return whether a line's name could head a column. `Follower:` begins a follower's log."""
    return bool(_COLUMN.fullmatch(line.name)) and (line.name.lower(), line.mark) != ("follower", ":")


def _stem(name: str) -> str:
    """Return what the names of a series share: `S1` and `S2`, `(a)` and `(b)`, or `Node A` and `Node B`."""
    name = re.sub(r"(?<=\w) ?\(.*\)", "", name.lower()).strip("(). ")
    return re.sub(r" ?#?[0-9]+|\b[^\W\d]$", "#", name)


def _in_series(lines: Mapping[int, Line]) -> set[int]:
    """Return the places of the lines whose names belong together."""
    names = {place: line.name.lower().strip("(). ") for place, line in lines.items()}
    letters = {ord(name) for name in names.values() if len(name) == 1}
    groups: dict[str, list[int]] = {}
    for place, name in names.items():
        # Beside A, B and C, an N or an i is more likely a variable.
        is_apart = len(name) == 1 and name.isalpha() and letters.isdisjoint((ord(name) - 1, ord(name) + 1))
        if "#" in (stem := _stem(lines[place].name)) and not is_apart:
            groups.setdefault(stem, []).append(place)
    # A name by itself, such as Q1 or (d), may label a question.
    bare = {place for place, line in lines.items() if not line.mark and not line.entries}
    series: set[int] = set()
    for places in groups.values():
        if places[0] in bare and places[0] != min(places, key=names.__getitem__):
            del places[0]
        if len(places) > 1 and (len(groups) == 1 or not bare.issuperset(places)):
            series.update(places)
    return series


class _Table:
    """Some lines, and what most of their rows have in common."""

    def __init__(self, lines: Sequence[Line]) -> None:
        self.lines = lines
        is_paired = has_pairs(line.entries for line in lines)
        self.numbers = [_numbers(line, is_paired) for line in lines]
        self.plain_kinds = [self._plain_kind(place) for place in range(len(lines))]
        left = [place for place, kind in enumerate(self.plain_kinds) if kind is None]
        self.rows = [place for place in left if self.numbers[place] is not None]
        """The lines that could be logs."""
        self.series = _in_series({place: lines[place] for place in left})
        named = [lines[place] for place in self.rows if lines[place].name]
        self.has_names = bool(self.series) or 2 * len(named) >= len(self.rows)
        self.marks = Counter(line.mark for line in named)

    def _plain_kind(self, place: int) -> Kind | None:
        """Return a line's kind, if its own words decide that."""
        line, numbers = self.lines[place], self.numbers[place]
        if line.is_layout:
            return "layout"
        if re.fullmatch(r"[0-9]+\.|\.{3}", line.text) and len(self.lines) > 1:
            return "unclear"
        if _INDEX.fullmatch(re.sub(r" [0-9]+$", "", line.name)):
            if numbers is None:
                return "indexes" if _is_numbered(line.text) else "unclear"
            return "indexes" if counts_up(numbers) else "unclear"
        if title := _TITLE.fullmatch(line.text):
            return "unclear" if re.fullmatch(r"[\W0-9]*[0-9]\W*", title["rest"]) else "heading"
        if _COLUMN.fullmatch(line.text) and not _ROLE.fullmatch(line.text.strip(":*|\t ")):
            # A third column, such as the current term, would be taken for entries.
            columns, words = re.findall(r"[^\t|,;]*\w[^\t|,;]*", line.text), line.text.lower().split()
            return "unclear" if len(columns) > 2 or {"log", "term"} < set(words) else "heading"
        return "unclear" if _VARIABLE.fullmatch(line.name) else None

    def kind(self, place: int) -> Kind:
        """Return what a line is."""
        if kind := self.plain_kinds[place]:
            return kind
        if self._may_be_variable(place):
            return "unclear"
        if place in self.series:
            return "node"
        if self.numbers[place] is None:
            return self._kind_of_words(place)
        if len(self.rows) == 1:
            return "node"
        return self._kind_of_count(place) or self._kind_of_row(place)

    def _may_be_variable(self, place: int) -> bool:
        """Return whether a line such as `f = 1` could state a number, although the rows go from a to e."""
        line = self.lines[place]
        if line.mark != "=" or not re.fullmatch(r"[^\W\d]+ *[0-9]+", f"{line.name}{line.entries}"):
            return False
        logs = [self.lines[other] for other in self.rows if len(self.numbers[other] or ()) > 1]
        is_like_logs = any(log.mark == "=" and log.name.islower() == line.name.islower() for log in logs)
        return bool(logs) and (not is_like_logs or line.name in ("f", "n", "N"))

    def _is_alike(self) -> bool:
        """Return whether the rows share a form that a title doesn't have."""
        return bool(self.series) or not self.has_names

    def _kind_of_words(self, place: int) -> Kind:
        """Return the kind of a line that has something other than entries."""
        line = self.lines[place]
        is_above = bool(self.rows) and place < self.rows[0]
        if is_above and _COLUMN.fullmatch(line.name) and _is_numbered(line.entries):
            return "indexes"
        if is_above and re.fullmatch(r"[^\d\t|]+ [^\d\t|]+[:?]", line.text) and self._is_alike():
            return "heading"
        is_like_rows = bool(line.name) == self.has_names and not self.series and not is_above
        words = words_of(line.entries)
        has_typo = 2 * sum(word.isdecimal() for word in words) >= len(words)
        return "node" if not self.rows or (is_like_rows and has_typo) else "unclear"

    def _others(self, place: int) -> list[tuple[int, ...]]:
        return [self.numbers[other] or () for other in self.rows if other != place]

    def _kind_of_count(self, place: int) -> Kind | None:
        """Return the kind of a line that may number the columns, or None if it can't."""
        line, numbers, others = self.lines[place], self.numbers[place] or (), self._others(place)
        if not numbers or not counts_up(numbers):
            return None
        is_first, width = place == self.rows[0], max(map(len, others))
        has_no_name = _has_column_title(line) or (not line.name and self.has_names)
        if has_no_name and is_first and numbers[0] == 1 and (len(numbers) > 1 or width == 1):
            return "indexes"
        if len(numbers) < max(2, width):
            return None
        if has_no_name:
            return "indexes" if is_first or numbers[0] <= 1 else None
        if not is_first or _ROLE.fullmatch(line.name):
            return None
        if "#" in _stem(line.name):
            return "unclear"  # Such a name could be a node's, and an exercise's logs may be impossible.
        if len(others) >= len(NODE_LETTERS) or not _can_arise([numbers, *others]):
            return "indexes" if self.series or numbers[0] == 0 or len(numbers) > 3 else "unclear"
        if self.series:
            return "unclear"
        if len(numbers) == 2:
            return "unclear" if self._has_spare_row() else None
        is_continued = len(numbers) > width and any(other[:2] == numbers[:2] for other in others)
        return None if is_continued and len(self.rows) % 2 else "unclear"

    def _has_spare_row(self) -> bool:
        """Return whether there's one row more than in a usual cluster of three, five or seven."""
        return len(self.rows) in (4, 6, 8)

    def _kind_of_row(self, place: int) -> Kind:
        """Return the kind of a line that could be a log, but whose name isn't one of a series."""
        line, numbers = self.lines[place], self.numbers[place] or ()
        if _has_column_title(line):
            return "unclear"
        if _ROLE.fullmatch(line.name):
            # In `Follower 1 1 2`, the first number may belong to the name.
            may_be_numbered = re.fullmatch(NODE_WORDS, line.name, re.IGNORECASE) and numbers and not line.mark
            return "unclear" if may_be_numbered or self._may_announce_role(place) else "node"
        is_title = " " in line.name and not re.search("[0-9]", line.name) and not words_of(line.entries)
        if is_title and place == self.rows[0] and self._is_alike():
            return "heading"
        if bool(line.name) != self.has_names:
            return "unclear"
        if self.series:
            is_like_rows = len(numbers) > 1 and self._is_related(place) and self.marks[line.mark] > 1
            is_footnote = place > max(self.series) and "#" not in _stem(line.name)
            return "node" if is_like_rows and not is_footnote else "unclear"
        return "unclear" if self._may_be_stray(place) else "node"

    def _may_announce_role(self, place: int) -> bool:
        """Return whether a line such as `Leader` or `Leader: 1` could be about another row."""
        line, numbers = self.lines[place], self.numbers[place] or ()
        if len(numbers) > 1 or (not numbers and words_of(line.entries)):
            return False
        others = [self.lines[other].name for other in self.rows if other != place]
        roles = [name for name in others if _ROLE.fullmatch(name) and not _ANY_NODE.match(name)]
        return line.name in others or not (roles or _ANY_NODE.match(line.name))

    def _is_related(self, place: int) -> bool:
        """Return whether another row begins with the same term."""
        return any(other and other[:1] == (self.numbers[place] or ())[:1] for other in self._others(place))

    def _may_be_stray(self, place: int) -> bool:
        """Return whether a short first or last line could be a title or a page number."""
        line, numbers = self.lines[place], self.numbers[place] or ()
        if place not in (self.rows[0], self.rows[-1]) or len(numbers) > 1:
            return False
        if not numbers:
            has_dash = not line.name or bool(words_of(line.entries))
            return not has_dash and (place == self.rows[0] or self._has_spare_row())
        if line.name and not line.mark and (place == self.rows[0] or self._has_spare_row()):
            return True
        if line.name and self.marks[line.mark] == 1:
            return True
        highest = max((max(other, default=0) for other in self._others(place)), default=0)
        is_far_off = not line.mark and highest > 0 and numbers[0] > highest + 1
        return not self._is_related(place) and (self._has_spare_row() or is_far_off)


def _is_numbered(text: str) -> bool:
    """Return whether a text numbers its columns in words, as in `Entry 1 | Entry 2`."""
    numbers = [int(number) for number in re.findall("[0-9]{1,9}", text)]
    titles = [word for word in words_of(re.sub("[0-9]+", " ", text)) if word.isalpha()]
    is_about_entries = all(_INDEX.fullmatch(title) or title.lower() in ("log", "i") for title in titles)
    return len(numbers) > 1 and counts_up(numbers) and is_about_entries


def _can_arise(rows: Sequence[Sequence[int]]) -> bool:
    logs = dict(zip(NODE_LETTERS, rows, strict=False))
    try:
        check_logs(logs)
    except CommandRefused:
        return False
    return not why_impossible(logs, {})
