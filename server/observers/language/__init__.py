"""The command and expression language: one grammar for every way to control a run.

Buttons, palette, lessons, scenario files, permalinks and the headless runner all use lines that `parse`
reads and `print_command` writes. `cursor` splits a line into words, `grammar` has the table of commands,
`spellings` the other ways to say them, and `lines` ties it all together. `slots` lists the arguments, which
`texts`, `amounts`, `ends` and `settings` read. `expressions` compiles the condition after `expect`,
`evaluation` runs it, and `vocabulary` lists the names it can use.

>>> parse("write x 1 by 2")
Write(key='x', value='1', client='2', to=None, replication=None)
>>> print_command(parse("LATENCY a->b 0.4s  # slow"))
'latency A -> B 400ms'
>>> parse("kill leeder")
Traceback (most recent call last):
server.observers.language.words.LanguageError: 'leeder' isn't a node. ... Did you mean leader?
"""

from server.observers.language.evaluation import Expression
from server.observers.language.expressions import compile_condition, compile_expression
from server.observers.language.grammar import Directive, Expect, ExpectRefusal, Wait, WaitUntil, grammar
from server.observers.language.help import help_text, main
from server.observers.language.lines import (
    Completion,
    complete,
    parse,
    parse_saved,
    print_command,
    script_text,
)
from server.observers.language.matches import Match, compile_match
from server.observers.language.settings import print_value, read_setting
from server.observers.language.words import LanguageError, print_time, read_time

__all__ = [
    "Completion",
    "Directive",
    "Expect",
    "ExpectRefusal",
    "Expression",
    "LanguageError",
    "Match",
    "Wait",
    "WaitUntil",
    "compile_condition",
    "compile_expression",
    "compile_match",
    "complete",
    "grammar",
    "help_text",
    "main",
    "parse",
    "parse_saved",
    "print_command",
    "print_time",
    "print_value",
    "read_setting",
    "read_time",
    "script_text",
]
