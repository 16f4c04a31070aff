"""Recognizes SQL, shell scripts and Terraform, and the parts of them that change no setting."""

from __future__ import annotations

import re

OTHER_SQL = re.compile(
    r"(?:SELECT|SHOW|(?:UN)?INSTALL|STOP|START|CREATE|DROP|ALTER|GRANT|REVOKE|FLUSH|CHANGE|RESET|INSERT|UPDATE"
    r"|DELETE|TRUNCATE|USE|SET|BEGIN|COMMIT|END|DO|COMMENT|CALL|LOCK|UNLOCK|CHECKPOINT|ANALYZE|VACUUM|WITH"
    r"|COPY|DELIMITER)(?:;|\s++(?![=#]|(?:ON|OFF|\d++)\s*+$))",
    re.IGNORECASE | re.MULTILINE,
)
"""The start of a statement. MySQL also has an option called `flush`."""
AFFECTS_REPLICATION = re.compile(
    r"ALTER\s.{0,200}?\sSET\s++synchronous_commit|.{0,2000}?(?:(?:MASTER|SOURCE)_DELAY|group_replication)"
    r"|(?>.{0,500}?(?:\$\w*+\$|DELIMITER)).{0,4000}?(?:ALTER SYSTEM|SET GLOBAL|SET PERSIST)",
    re.IGNORECASE | re.DOTALL,
)
"""A statement that could change a verdict, but doesn't simply change a server's setting."""
HARMLESS = re.compile(
    r"--(?:\s|$)|\\(?:c|connect|set|echo|timing)\b|/\*(?!!.{0,20}(?:GLOBAL|PERSIST))"
    r"|set [-+]\w|(?:echo|sleep|exit)\b[^>|;&\n]*+$|(?:psql|mysql|mariadb)\b[^|;&\n]*<<"
    r"|(?:EO[A-Z]++|SQL) *+$",
    re.MULTILINE,
)
"""The start of a comment, a command of psql, or a line of the shell that feeds SQL to a client."""
PROGRAMS = {
    "postgresql": r"psql|postgres|\bpg_|CREATE ROLE", "patroni": "patroni",
    "mysql": "mysql|REPLICATION SLAVE", "mariadb": "mariadb", "kafka": "kafka", "redis": "redis",
}  # fmt: skip
"""The words that show which server a script is for, by the keys of `FORMATS`."""
REFUSALS = {
    "sql": "this is an SQL script, and we can't tell which settings it leaves behind.",
    "shell": "this is a shell script, and we can't tell which settings it leaves behind.",
    "terraform": "this is Terraform code, and we can't tell which settings it gives the server.",
}

_COMMENTS = re.compile(r"(?>\s++|(?:#|--(?!\S)).*+|/\*(?s:.*?)\*/)*+")
_SHELL = re.compile(
    r"\A\s*+#!.{0,40}sh\b|^(?:sudo (?:-u \w++ )?)?(?:set -[eux]|(?:cat|tee|psql|mysql|mariadb) .{0,200}<<"
    r"|echo .{0,400}[>|]|sed -i|(?:psql|mysql|mariadb) (?:.{0,200} )?-[ce] )",
    re.MULTILINE,
)
_TERRAFORM = re.compile(r'^(?:(?:resource|module|variable|provider)(?> "[\w-]++")++|locals) \{', re.MULTILINE)
_STATEMENT_END = re.compile(r"^[^#\n]*?;[ \t]*+(?:--.*)?$", re.MULTILINE)
_ONE_FILE = re.compile(
    r"(?>\s++|#.*+|set -.*+)*+(?:sudo )?(?:cat|tee) [^<\n]*+<<-? ?['\"]?(?P<end>\w++).*+\n"
    r"(?P<file>(?>(?![ \t]*+(?P=end)\b).*+\n)*+)\s*+(?P=end)\s*+"
)


def language_of(text: str, rest: str = "") -> str:
    """Return a key of `REFUSALS`, or an empty string if a text isn't a script.

    `rest` is what remains without the statements that we know. A server's file may follow those."""
    if _TERRAFORM.search(text):
        return "terraform"
    if _SHELL.search(text):
        return "shell"
    start = comments.end() if (comments := _COMMENTS.match(text)) else 0
    is_sql = OTHER_SQL.match(text, start) or text.startswith("\\", start)
    return "sql" if is_sql and _STATEMENT_END.search(rest or text) else ""


def unwrapped(text: str) -> str:
    """Return the file that a script writes, if that's all it does. No line changes its number."""
    found = _ONE_FILE.fullmatch(text)
    return "\n" * text.count("\n", 0, found.start("file")) + found["file"] if found else text
