"""Prepares YAML that was typed or pasted by someone who doesn't think in YAML. Line numbers don't change.

YAML gives a meaning to `: ` and ` #`, which also occur in commands and titles. Before parsing, `masking`
swaps those characters for stand-ins, and `unmask` puts them back in each value. That needs no knowledge of
the file's structure: inside quotes, comments and block texts, the two steps cancel out.
"""

from __future__ import annotations

import re

from server.work import Work

SPECIAL = ":#,[]{}"
STAND_INS = "\ufdd0\ufdd1\ufdd2\ufdd3\ufdd4\ufdd5\ufdd6"
"""Unicode reserves these code points for a program's internal use."""
ODD_SPACES = "\xa0\u2002\u2003\u2007\u2009\u202f\u3000"
"""The no-break space, and others that web pages and word processors put in place of a plain one."""
_MASK, _UNMASK = str.maketrans(SPECIAL, STAND_INS), str.maketrans(STAND_INS, SPECIAL)

_QUOTED = r"""(?<=[ =(])(?:"(?!\s*[,\]}]|\s*$)(?:[^"\\\n]|\\.)*"|'(?![\s,\]}])[^'\n]*'|“[^“”\n]*”)(?!\w)"""
_UNQUOTED_LINE = re.compile(
    # A title, the command of a timed entry, or a list item of several words: up to the end of the line.
    r"""^[ ]*+(?:-[ ]++)?(?P<field>do|title|about):[ ]++(?P<value>[\w“].*)
    | ^[ ]*+-[ ]++(?=.*[:\#])(?P<item>“?\w[^\s:]*+[ ]++[^\s:].*)"""
    # A command between brackets or braces: up to the next comma.
    r"""| (?:[\[,](?:[ ]*+\n[ ])?|[ {]do:)[ ]*+"""
    rf"""(?P<inline>(?:write|cas|read|set|expect|wait)[ ](?:{_QUOTED}|[^,\[\]{{}}\#"'\n])*)""",
    re.MULTILINE | re.VERBOSE,
)
_PART = re.compile(rf"(?P<mask>{_QUOTED}|:(?=\s|$))|(?P<field>, *+[\w.-]++:)|(?P<number> #(?=\d))|\s#")

_FENCED = re.compile(
    r"^(```++|~~~++) *+(?:ya?ml)? *+\n((?:(?!\1).*+\n)*)\1\s*?$", re.MULTILINE | re.IGNORECASE
)
_STRUCTURE = re.compile(
    # A block text is left alone. Elsewhere: the indentation, dashes, and a field's name with its colon.
    r"(?P<block>^( *+).*[:-] [|>][-+\d]*+ *+\n(?:\2 .*+\n?|\n)*)"
    rf"|^(?:[ {ODD_SPACES}]|-(?=[ {ODD_SPACES}]))*(?:[\w./-]++:[ {ODD_SPACES}]++)?",
    re.MULTILINE,
)


def without_fence(text: str) -> str:
    """Return what's inside a Markdown fence, as copied from a chat or a README, or else the whole text."""
    fences = sum(f"\n{text}".count(f"\n{marks}") for marks in ("```", "~~~"))
    if fences != 2 or (fenced := _FENCED.search(text)) is None:
        return text
    before, after = text[: fenced.start(2)], text[fenced.end(2) :]
    if re.search(r"(?m)^[a-z]++:(?: |$)|^ ++- ", before + after):  # Part of the YAML is outside the fence.
        return text
    return "\n" * before.count("\n") + fenced[2]


def with_plain_spaces(text: str) -> str:
    """Return the text with plain spaces wherever YAML needs them. Those inside values stay as they are."""
    if not any(space in text for space in ODD_SPACES):
        return text
    plain = str.maketrans(ODD_SPACES, " " * len(ODD_SPACES))
    return _STRUCTURE.sub(lambda found: found["block"] or found[0].translate(plain), text)


def masking(text: str) -> Work[str]:
    """Return the text with stand-ins in its commands and titles, pausing after each one."""
    if any(each in text for each in STAND_INS) or re.search(r"\\[uU]0*[fF][dD]{2}", text):
        return text  # `unmask` would change the file's own characters.
    pieces, end = [], 0
    for line in _UNQUOTED_LINE.finditer(text):
        group = line.lastgroup or 0
        for part in _PART.finditer(text, *line.span(group)):
            if part["mask"] or (part["number"] and line["field"] in ("title", "about")):
                pieces += [text[end : part.start()], part[0].translate(_MASK)]
                end = part.end()
            elif not part["field"]:  # A comment begins here.
                break
            yield
        yield
    return "".join([*pieces, text[end:]])


def unmask(value: str) -> str:
    """Return a value from a masked text as it was written."""
    return value if value.isascii() else value.translate(_UNMASK)


def without_curly_quotes(value: str) -> str:
    """Return a command or a word without the curly quotes that a word processor put around it."""
    return value[1:-1] if re.fullmatch("[“„].*[”“]|[‘‚].*[’‘]", value, re.DOTALL) else value
