"""Explains in plain words what's wrong with invalid YAML, and in which line.

The parser reports where it gave up. The mistake is often earlier: where a quote was opened, or in the line
where a bracket should have been closed.
"""

from __future__ import annotations

import re
from typing import Any, NamedTuple

import yaml

from server.simulator.files.yaml_repairs import ODD_SPACES
from server.work import Work

EXPLAINED_CHARACTERS_MAX = 64_000
"""A longer text isn't read again just to explain its mistake better, because that would take seconds."""
INDENTATION = "this line's indentation doesn't match the lines above it"
QUOTE = "a quote opens in this line and never closes"
AFTER_QUOTE = "there's text after the closing quote: if a text contains quotes, put the other kind around it"
CURLY_QUOTES = "this line has curly quotes, which YAML doesn't treat as quotes: type straight ones (\")"
ODD_SPACE = "this line has a no-break space, which only looks like a space: type its spaces again"


class YamlFault(NamedTuple):
    """A mistake in a YAML text."""

    line: int
    """Counted from 0."""
    says: str
    """An explanation in plain words if there is one, then the parser's own in brackets."""


def finding_fault(problem: Exception, text: str, from_libyaml: Exception | None = None) -> Work[YamlFault]:
    """Return the mistake that made PyYAML's parser give up, pausing after each token before it."""
    marks = [getattr(each, "problem_mark", None) for each in (problem, from_libyaml)]
    # libyaml allows a tab after a colon and a ? between brackets, so there the mistake comes later.
    if re.search(r"'(\\t|\?)'", str(problem)) and marks[0] and marks[1] and marks[0].line < marks[1].line:
        problem = from_libyaml or problem
    if isinstance(problem, yaml.reader.ReaderError):
        line = text.count("\n", 0, problem.position)
        return YamlFault(line, f"it contains a character that isn't allowed ({problem.character:#x})")
    if not isinstance(problem, yaml.MarkedYAMLError) or problem.problem_mark is None:
        return YamlFault(0, str(problem).splitlines()[0])
    tokens = (yield from _scanning(text)) if len(text) <= EXPLAINED_CHARACTERS_MAX else []
    line, plain = _Place(problem, text, tokens).fault()
    line = min(line, max(0, len(text.splitlines()) - 1))  # The end of the text counts as a further line.
    words = (problem.problem or problem.context or "").replace("\n", " ")[:120]
    if "nesting depth" in words:  # libyaml's own limit, which a long text can reach before ours.
        return YamlFault(line, "it's nested too deeply")
    return YamlFault(line, f"{plain} ({words})" if plain else words)


class _Place:
    """The point where the parser gave up, and the tokens before it."""

    def __init__(self, problem: yaml.MarkedYAMLError, text: str, tokens: list[Any]) -> None:
        assert problem.problem_mark is not None
        self.says, self.context = problem.problem or "", problem.context or ""
        self.mark: Any = problem.problem_mark
        self.opened: Any = problem.context_mark or problem.problem_mark
        self.lines = text.splitlines() or [""]
        self.tokens = [token for token in tokens if token.end_mark.index <= self.mark.index]

    @property
    def before(self) -> str:
        """The text before this point, in the same line."""
        return self._line(self.mark.line)[: self.mark.column]

    def fault(self) -> tuple[int, str]:
        """Return the line of the mistake and an explanation, which may be empty."""
        found = self._invisible() or self._quote() or self._bracket() or self._block() or self._sign()
        line, says = found or (int(self.mark.line), "")
        if says not in (QUOTE, INDENTATION) and re.search(r"[-:,\[] *[“‘„]", self._line(line)):
            return line, CURLY_QUOTES
        return line, says

    def _invisible(self) -> tuple[int, str] | None:
        """Explain a tab or a no-break space, which the author can't see."""
        line = self._line(self.mark.line)
        if re.match(r" *\t", line) and self.before.strip() == "":
            return self.mark.line, "this line begins with a tab: indent it with spaces"
        if "'\\t'" in self.says:
            return self.mark.line, "there's a tab here: use spaces instead"
        if re.search(rf"[:,\[{{][{ODD_SPACES}]", line):
            return self.mark.line, ODD_SPACE
        return None

    def _quote(self) -> tuple[int, str] | None:
        if self.context.endswith("quoted scalar") and "escape" not in self.says:
            return self.opened.line, QUOTE
        if "escape" in self.says:
            says = "a backslash begins an escape in double quotes: write two, or use single quotes"
            return self.mark.line, says
        last = self.tokens[-1] if self.tokens else None
        is_quoted = isinstance(last, yaml.ScalarToken) and last.style in ("'", '"')
        if last is None or not is_quoted or last.end_mark.line != self.mark.line:
            return None
        if last.start_mark.line < last.end_mark.line:  # An unclosed quote ended at the next opening quote.
            return last.start_mark.line, QUOTE
        if last.end_mark.index == self.mark.index or "<block end>" in self.says:
            return self.mark.line, AFTER_QUOTE
        return None

    def _bracket(self) -> tuple[int, str] | None:
        open_ones: list[Any] = []
        for token in self.tokens:
            if isinstance(token, yaml.FlowSequenceStartToken | yaml.FlowMappingStartToken):
                open_ones.append(token)
            elif isinstance(token, yaml.FlowSequenceEndToken | yaml.FlowMappingEndToken) and open_ones:
                open_ones.pop()
        if not open_ones or not ("flow" in self.context or "expected ','" in self.says):
            return None
        sign = "]" if isinstance(open_ones[-1], yaml.FlowSequenceStartToken) else "}"
        line = int(self.mark.line)
        # There's nothing but a field's name before this point, so the mistake is in an earlier line.
        if open_ones[-1].start_mark.line < line and re.fullmatch(r"\s*[\w.-]*\s*", self.before):
            earlier = [token.end_mark.line for token in self.tokens if token.end_mark.line < line]
            line = max(earlier, default=line)
        elif self.says.endswith("got ':'"):
            return line, "a comma is missing in this line, or a text that contains a colon needs quotes"
        return line, f"a comma or the closing {sign} is missing in this line"

    def _block(self) -> tuple[int, str] | None:
        line = int(self.mark.line)
        if self.says.startswith("mapping values are not allowed"):
            is_text = ": " in self.before
            return line, "a text that contains a colon and a space needs quotes" if is_text else INDENTATION
        if self.says.startswith("expected <block end>"):
            if not self.before.strip():
                return line, INDENTATION
            if re.search(r"'[\]}]'$", self.says):
                return line, "this line closes a bracket that was never opened"
        if "could not find expected ':'" in self.says:
            return (
                self.opened.line,
                "this line isn't a field: a field begins with a name, a colon and a space",
            )
        if self.context.endswith("block scalar"):
            return line, "the text after | must begin on the next line"
        return None

    def _sign(self) -> tuple[int, str] | None:
        """Explain a text that begins with a character that's special in YAML."""
        if self._line(self.mark.line).startswith("```"):
            return self.mark.line, "this line is a Markdown fence: remove it"
        is_name = re.search(r"alias|anchor|tag|directive", f"{self.context} {self.says}") is not None
        if not is_name and "cannot start any token" not in self.says:
            return None
        mark = self.opened if is_name else self.mark
        sign = self._line(mark.line)[mark.column : mark.column + 1]
        return mark.line, f'a text that begins with {sign} needs quotes, as in "{sign}"'

    def _line(self, number: int) -> str:
        return self.lines[number] if number < len(self.lines) else ""


def _scanning(text: str) -> Work[list[Any]]:
    """Return the tokens up to the mistake."""
    found: list[Any] = []
    token: Any  # The stubs allow a token without marks, but the scanner always sets them.
    try:
        for token in yaml.scan(text, yaml.SafeLoader):
            if token.end_mark.index > token.start_mark.index:
                found.append(token)
            yield
    except (yaml.YAMLError, ValueError, OverflowError):
        pass
    return found
