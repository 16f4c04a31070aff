"""Help as plain text, generated from the tables of commands, settings and facts."""

from __future__ import annotations

import sys

from server.observers.language.grammar import GROUPS, ROWS, Row
from server.observers.language.settings import print_value
from server.observers.language.spellings import PHRASES
from server.observers.language.vocabulary import (
    CALLS,
    CALLS_SAY,
    FACTS,
    FIELDS,
    LINK,
    LOG,
    NODE,
    OPERATION,
    Field,
)
from server.observers.language.words import LanguageError, shown, suggestion
from server.simulator.cluster.phrases import capital
from server.simulator.cluster.settings import EXAMPLES, SETTINGS, Setting, Settings
from server.simulator.systems import PARAMETERS, SYSTEMS, System
from server.simulator.systems.parameters import UNITS_US, AmountParameter, Parameter

_FIELD_TITLES = {NODE: "Node fields", LOG: "Log fields", LINK: "Link fields", OPERATION: "Operation fields"}
_TOPICS = ("commands", "settings", "facts", "systems", *GROUPS)


def help_text(topic: str | None = None) -> str:
    """Return help for a group, a command, a setting, a fact or a system; for all commands if `topic` is None.

    Raises `LanguageError` for an unknown topic.
    """
    if topic is None or topic.lower() == "commands":
        lines = [line for group in GROUPS for line in ("", capital(group), *_group_lines(group))]
        closing = "For more, try help settings, help facts, help systems, or help and the name of a command."
        return "\n".join((*lines[1:], "", closing))
    name = topic.lower().replace("_", "-")
    if name == "settings":
        return "\n".join(line for row in SETTINGS.values() for line in _setting_lines(row))
    if name in ("facts", "expressions"):
        return _facts_text()
    if name in ("system", "systems"):
        return _systems_text()
    name = next((verb.split()[0] for verbs, verb in PHRASES.items() if name in verbs.split("|")), name)
    lines = [line for row in ROWS if name in (row.words[0], row.group) for line in _command_lines(row)]
    lines += _setting_lines(SETTINGS[name]) if name in SETTINGS else []
    lines += _fact_lines(topic.lower())
    for system in SYSTEMS.values():
        if name in (system.name, system.title.lower()):
            lines += _system_lines(system)
        elif topic.lower() in system.parameters:
            lines += [f"In {system.title}", *_parameter_lines(system.parameters[topic.lower()])]
    if not lines:
        known = (*_TOPICS, *(row.words[0] for row in ROWS), *SETTINGS, *FACTS, *CALLS, *SYSTEMS, *PARAMETERS)
        hint = suggestion(topic, known) or f" Topics: {', '.join(_TOPICS)}."
        raise LanguageError(f"There is no help on {shown(topic)}.{hint}", topic, 0, known)
    return "\n".join(lines)


def _command_lines(row: Row) -> list[str]:
    return [row.form, f"  {row.says}", *(f"    {text}" for text in row.examples)]


def _group_lines(group: str) -> list[str]:
    return [line for row in ROWS if row.group == group for line in (f"  {row.form}", f"      {row.says}")]


def _setting_lines(row: Setting) -> list[str]:
    if row.kind in EXAMPLES:
        values = " or ".join(EXAMPLES[row.kind])
    else:
        ends = (print_value(row.name, row.minimum), print_value(row.name, row.maximum))
        values = " | ".join(row.choices) or (f"{row.zero}, or " if row.zero else "") + " to ".join(ends)
    plain = print_value(row.name, Settings().value(row.name))
    notes = (
        " Can only be set when a run starts."
        if row.is_fixed
        else " Can be set for one node."
        if row.per_node
        else ""
    )
    return [f"{row.name}: {values} (default {plain})", f"    {row.says}{notes}"]


def _systems_text() -> str:
    lines = [f"  {each.name:12}{each.title}: {each.about}" for each in SYSTEMS.values()]
    closing = "A scenario file chooses one with system: kafka. To see its settings, try help kafka."
    return "\n".join(("Systems", *lines, "", closing))


def _system_lines(system: System) -> list[str]:
    lines = [f"{system.title} (system: {system.name})", f"  {system.about}"]
    if system.parameters:
        lines += ["", *(line for each in system.parameters.values() for line in _parameter_lines(each))]
        lines += ["", "Not modelled", *(f"  {text}" for text in system.not_modelled)]
    return lines


def _parameter_lines(parameter: Parameter) -> list[str]:
    if isinstance(parameter, AmountParameter):
        noun = "time" if parameter.unit in UNITS_US else "size"
        values = f"a {noun} in {parameter.unit}" if parameter.unit else "a number"
    elif parameter.kind == "choice":
        values = " | ".join(parameter.examples)
    else:
        values = f'a text such as "{parameter.examples[-1]}"'
    says = parameter.says + " Can only be set when a run starts." * parameter.is_static
    start = f"; a run starts with {parameter.initial}" if parameter.initial else ""
    return [f"{parameter.name}: {values} (default {parameter.default or 'empty'}{start})", f"    {says}"]


def _facts_text() -> str:
    """Return the table of everything that an expression can use."""
    lines = ["Facts"]
    lines += [f"  {row.form:32}{row.says}" for row in FACTS.values()]
    lines += ["", "Functions"]
    lines += [f"  {form:40}{CALLS_SAY[name]}" for name, form in CALLS.items()]
    for kind, title in _FIELD_TITLES.items():
        lines += ["", f"{title} (after a dot)"]
        lines += [_field_line(row) for row in FIELDS[kind].values()]
    lines += ["", "Operators: == != < <= > >= + - * / ( ) . and or not in"]
    lines += ['Values: 3, 2s, 300ms, B, "text", none, true, false. Stores hold text, but == 2 works too.']
    return "\n".join(lines)


def _field_line(row: Field) -> str:
    return f"  .{row.name:20}{row.says}"


def _fact_lines(name: str) -> list[str]:
    if name in FACTS:
        return [FACTS[name].form, f"  {FACTS[name].says}"]
    return [CALLS[name], f"  {CALLS_SAY[name]}"] if name in CALLS else []


def main(topic: str | None) -> int:
    """Print help on the command line. Return the exit status: 0, or 2 for an unknown topic."""
    try:
        print(help_text(topic))
    except LanguageError as problem:
        print(problem, file=sys.stderr)
        return 2
    return 0
