"""Cleans up pasted text: encodings, prompts, and a template's blanks. No line changes its number."""

from __future__ import annotations

import re
import textwrap
from dataclasses import dataclass, field

from server.runs.configurations.syntax import CALLED, SETTING_COMMAND, fault
from server.simulator.files.text import FILE_BYTES_MAX, decode
from server.simulator.files.yaml_repairs import ODD_SPACES
from server.work import Work

UNFILLED = "Unfilled0Blank"
"""Stands for a template's blank. It's one word in every grammar."""
CONDITIONAL = f"{UNFILLED}Branch"
"""Stands for the value of a line that a template may leave out."""

_PLAIN = str.maketrans(ODD_SPACES + "‘’“”", " " * len(ODD_SPACES) + "''\"\"", "\u200b")
"""Undoes what a wiki or a word processor does to a file."""
_USER = r"[\w.-]{1,40}@"
_SHELL = rf"(?:\(\S{{1,40}}\) )?(?:{_USER}[\w.-]{{1,80}}:[~/]\S{{0,200}}?|\[{_USER}[^\]]{{1,200}}\]) ?[$#]"
_PROMPT = re.compile(
    rf"[ \t]*+(?:{_SHELL}|(?:{_USER}\S{{1,80}} \S{{1,80}} [$%]|-?\w{{0,4}}sh-[\d.]+[$#]|[~/]\S{{0,80}} ?[$#]"
    r"|[$%❯➜]|PS [^>]{1,200}>|mysql>|MariaDB \[\S{1,70}\]>|(?:postgres|template1)=[#>]"
    r"|\w{1,63}=[#>](?= (?i:ALTER SYSTEM|SELECT pg_reload))"
    r"|[\w.-]{1,80}:\d{1,5}(?:\[\d+\])?>)(?= |$))"
)
_PROMPT_AFTER_JSON = re.compile(rf"(?<=\}})(?:{_SHELL}|%) ?$")
_CONTAINER_COMMAND = re.compile(r"\s*+(?:sudo )?(?:(?:docker|podman) run|export) ")
_TAG = re.compile(
    r"(?P<comment>\{#(?>[^#{]|#(?!\})|\{(?!#))*+#\}|\{\{-? ?/\*(?>[^*{]|\*(?!/)|\{(?!\{))*+\*/ ?-?\}\})"
    r"|\{\{(?P<braces>(?>[^{}]|\{[^{}]*+\})*+)\}\}"
    r"|\{%(?P<statement>(?>[^%{]|%(?!\})|\{(?!%))*+)%\}"
    r"|%\{(?P<terraform>~?\s*+(?:if|else|endif|for|endfor)\b(?>[^{}]|\{[^{}]*+\})*+)\}"
    r"|<%(?P<ruby>(?>[^%<]|%(?!>)|<(?!%))*+)%>"
    r"|\$\$?\{[\w.]++:?[-=](?P<default>[^${}\n]*+)\}"
    r"|(?P<variable>\$\$?\{(?>[^{}\n]|\{[^{}\n]*+\})*+\}|\$\$?\((?>[^()\n]|\([^()\n]*+\))++\)"
    r"|(?<![\w$])\$\$?[A-Z_]\w++(?!\$[\s;])"
    r"|(?<=[\s='\"])(?:\$[a-z]\w*+|%\{\w[^{}\n]*+\}|%\(\w++\)[sd])(?![\w$/])"
    r"|(?:(?<==)|(?<== ))(?:#?\{[\w.]++\}|\[\[[^\[\]\n]++\]\]|`[^`\n]++`)"
    r"|(?<!\w)(?:@@?[A-Z]\w++@@?|%%?[A-Z]\w\w++%%?|__[A-Z][A-Z0-9_]{0,60}__|<[A-Za-z][\w -]{0,60}>))"
)
_OPENS = re.compile(
    r"[-+~\s]*+(?:[#^]|(?:if|unless|for|range|with|case)\b)|.*\bdo\b\s*+(?:\|[^|]*+\|)?[-\s]*+$"
)
_CLOSES = re.compile(r"[-+~\s]*+(?:/|end(?:if|for)?\b)")
_SILENT = re.compile(r"[-+~\s]*+(?:else\b|!|\$\w++\s*+:?=|ansible_managed)")


@dataclass
class Pasted:
    """A text that the grammars can read, and what had to be done to it."""

    text: str
    tagged: set[int] = field(default_factory=set)
    """The lines with a template language's tags. A variable alone doesn't make a template."""
    conditional: set[int] = field(default_factory=set)
    """The lines that a template may leave out."""
    inserted: list[int] = field(default_factory=list)
    """The lines where a template inserts whole settings."""
    defaulted: set[int] = field(default_factory=set)
    """The lines where a variable's default, as in `${COUNT:-3}`, was filled in."""


def read_pasted(content: bytes) -> Work[Pasted]:
    """Clean up a file, pausing regularly. Raises `UnreadableFile`."""
    lines, is_command = [], False
    rows = _decoded(content).split("\n")
    for place, line in enumerate(rows):
        yield
        line = line if line.isascii() else line.translate(_PLAIN)
        prompt = _PROMPT.match(line)
        typed = line[prompt.end() :].strip() if prompt else ""
        # The settings may be in the command itself, whose options can go on for a few lines.
        if typed and (
            _CONTAINER_COMMAND.match(typed)
            or SETTING_COMMAND.match("\n".join([typed, *rows[place + 1 : place + 9]]))
        ):
            lines.append(typed)
        elif prompt or is_command or re.fullmatch(r"\s*+```\w*+\s*+", line):
            lines.append("")
            is_command = line.endswith("\\")
        else:
            lines.append(line[:-300] + _PROMPT_AFTER_JSON.sub("", line[-300:]))
    pasted = yield from _filled(textwrap.dedent("\n".join(lines)))
    if not pasted.text.strip() and not pasted.tagged:
        raise fault("there's nothing here yet. Paste a file, or choose one.", None)
    return pasted


def _decoded(content: bytes) -> str:
    if len(content) > FILE_BYTES_MAX:
        says = f"the file passes its limit of {FILE_BYTES_MAX // 1024} KiB here. Paste only a part of it."
        raise fault(says, content.count(b"\n", 0, FILE_BYTES_MAX) + 1)
    # All that we use is ASCII, so an accent in a comment doesn't matter.
    return decode(content, CALLED, errors="replace")


def _filled(text: str) -> Work[Pasted]:
    """Take out the tags of Jinja, Go, Mustache, ERB and Terraform. Mark their blanks, and a shell's."""
    pasted, parts, rows = Pasted(""), [], text.split("\n")
    position, number, depth = 0, 1, 0
    for tag in _TAG.finditer(text):
        yield
        before = text[position : tag.start()]
        first, number = number, number + before.count("\n")
        if depth:
            pasted.conditional.update(range(first, number + 1))
        kind, inside = tag.lastgroup, tag[tag.lastgroup or 0][:400]
        is_commented = rows[number - 1][:200].lstrip().startswith("#")
        if kind not in ("variable", "default") and not is_commented:
            pasted.tagged.add(number)
        is_code = kind in ("statement", "terraform") or (kind == "ruby" and not inside.startswith(("=", "#")))
        filler = UNFILLED
        if kind == "default":
            filler = inside
            pasted.defaulted.add(number)
        elif kind == "comment" or (kind == "ruby" and inside.startswith("#")):
            filler = ""
        elif is_code or kind == "braces":
            step = -1 if _CLOSES.match(inside) else 1 if _OPENS.match(inside) else 0
            depth = max(0, depth + step)
            if step or (is_code and "include" not in inside) or _SILENT.match(inside):
                filler = ""
        parts += [before, filler, "\n" * tag[0].count("\n")]
        position, number = tag.end(), number + tag[0].count("\n")
    lines = "".join([*parts, text[position:]]).split("\n")
    for index, line in enumerate(lines):
        yield
        if re.fullmatch(rf"\s*+(?>{UNFILLED}[\s=:'\"]*+)++", line) and not line.rstrip().endswith(":"):
            lines[index] = ""
            pasted.inserted.append(index + 1)
    pasted.text = "\n".join(lines)
    return pasted
