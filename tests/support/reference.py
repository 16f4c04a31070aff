"""The generated parts of the README and the manual. Each function returns the Markdown of one part.

A page asks for a part with `<!-- generated: NAME -->` and `<!-- end -->`; `PARTS` has the names."""

from __future__ import annotations

import argparse
import re
from collections.abc import Callable, Iterable, Iterator, Sequence

from server.__main__ import parser
from server.observers.language.grammar import GROUPS, ROWS, Row
from server.observers.language.settings import print_value
from server.observers.language.vocabulary import CALLS, CALLS_SAY, FACTS, FIELDS, LINK, LOG, NODE, OPERATION
from server.simulator.cluster.phrases import capital
from server.simulator.cluster.settings import EXAMPLES, SETTINGS, Setting, Settings
from server.simulator.systems import SYSTEMS, TEXTBOOK, System
from server.teaching.lessons.library import scenes_of
from server.teaching.rooms.catalogue import ours
from tests.support.serving import ROOT

PRESETS = [system for system in SYSTEMS.values() if system is not TEXTBOOK]
GENERATED = re.compile(r"(<!-- generated: ([\w-]+) -->\n).*?(<!-- end -->)", re.DOTALL)


def regenerated(page: str) -> str:
    """Return a page with its generated parts up to date."""
    return GENERATED.sub(lambda found: f"{found[1]}\n{PARTS[found[2]]()}\n\n{found[3]}", page)


def table(headings: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """Return a Markdown table."""
    lines = [f"| {' | '.join(str(cell).replace('|', chr(92) + '|') for cell in row)} |" for row in rows]
    return "\n".join((f"| {' | '.join(headings)} |", "|---" * len(headings) + "|", *lines))


def code(*texts: object) -> str:
    """Return texts as a list of code spans."""
    return ", ".join(f"`{text}`" for text in texts)


def sections(parts: Iterable[tuple[str, str]], level: int = 2) -> str:
    """Return texts under their headings."""
    return "\n\n".join(f"{'#' * level} {heading}\n\n{text}" for heading, text in parts)


# --- the language --------------------------------------------------------------------------------


def commands() -> str:
    """Return every form of every command, by group."""

    def example(row: Row) -> str:
        """Return the first example, unless it only repeats the form."""
        return "" if row.examples[0] == row.form else f" Example: {code(row.examples[0])}."

    def group_list(group: str) -> str:
        rows = [row for row in ROWS if row.group == group]
        return "\n".join(f"- **{code(row.form)}**<br>{row.says}{example(row)}" for row in rows)

    return sections(((capital(group), group_list(group)) for group in GROUPS), level=3)


def facts() -> str:
    """Return the facts, functions and fields that an expression can use."""
    parts = [
        ("Facts", table(("fact", "meaning"), [(code(row.form), row.says) for row in FACTS.values()])),
        (
            "Functions",
            table(("function", "meaning"), [(code(CALLS[name]), CALLS_SAY[name]) for name in CALLS]),
        ),
    ]
    for kind, owner in {NODE: "a node", LOG: "a log", LINK: "a link", OPERATION: "an operation"}.items():
        names: dict[str, list[str]] = {}
        for row in FIELDS[kind].values():  # An alias shares the row of its field.
            original = FIELDS[kind].get(row.says.removeprefix("Same as ").rstrip("."), row)
            names.setdefault(original.name, []).append(f".{row.name}")
        rows = [(code(*spellings), FIELDS[kind][name].says) for name, spellings in names.items()]
        parts.append((f"Fields of {owner}", table(("field", "meaning"), rows)))
    return sections(parts)


def settings() -> str:
    """Return every setting: the general ones, the safety switches, and those of some protocols only."""
    groups: dict[str, list[Setting]] = {"General": [], "Safety switches": []}
    for row in SETTINGS.values():
        own = f"Only with `protocol: {'` or `'.join(row.protocols)}`" if row.protocols else "General"
        groups.setdefault("Safety switches" if row.defends else own, []).append(row)
    return sections((title, "\n".join(map(_setting_item, rows))) for title, rows in groups.items())


def _setting_item(row: Setting) -> str:
    ends = " to ".join(code(print_value(row.name, end)) for end in (row.minimum, row.maximum))
    by_kind = {kind: code(*values) for kind, values in EXAMPLES.items()}
    values = code(*row.choices) or by_kind.get(row.kind) or (f"{ends}, or `{row.zero}`" if row.zero else ends)
    per_node = f"*Per node with `protocol: {row.per_node_in}`.*" if row.per_node_in else "*Per node.*"
    notes = [row.says, *["*Fixed.*"] * row.is_fixed, *[per_node] * row.per_node]
    notes += [f"It ensures that {row.defends}."] * bool(row.defends)
    default = code(print_value(row.name, Settings().value(row.name)))
    if row.kind == "switch":
        values = f"{default} by default"
    elif default in values and not values.startswith(f"{default} to "):
        values = values.replace(default, f"{default} (default)")
    else:
        values += f". Default: {default}"
    return f"- **{code(row.name)}**: {values}.<br>{' '.join(notes)}"


# --- the command line ----------------------------------------------------------------------------


def subcommands() -> str:
    """Return every subcommand with its arguments and flags."""
    return sections(_subcommands(parser(), ()), level=3)


def _subcommands(above: argparse.ArgumentParser, words: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    for group in above._actions:
        for choice in group._choices_actions if isinstance(group, argparse._SubParsersAction) else ():
            own, path = group.choices[choice.dest], (*words, choice.dest)
            actions = [each for each in own._actions if each.dest != "help"]
            if any(isinstance(each, argparse._SubParsersAction) for each in actions):
                yield from _subcommands(own, path)
                continue
            places = [_spelled(each) for each in actions if not each.option_strings]
            lines = [f"- {code(_spelled(each))}: {_explained(each)}" for each in actions if each.help]
            yield code(" ".join((*path, *places))), "\n".join((f"{capital(choice.help)}.\n", *lines)).strip()


def _spelled(action: argparse.Action) -> str:
    value = action.metavar or "|".join(action.choices or ()) or action.dest.upper()
    if action.option_strings:
        return action.option_strings[0] + ("" if action.nargs == 0 else f" {value}")
    return {"?": f"[{value}]", "*": f"[{value}…]", "+": f"{value}…"}.get(action.nargs, str(value))


def _explained(action: argparse.Action) -> str:
    return (str(action.help) % vars(action)).replace(
        "your data folder", "[your data folder](hosting.md#the-data-folder)"
    )


# --- systems -------------------------------------------------------------------------------------


def comparisons() -> str:
    """Return each preset's last comparison with real servers, as the app shows it."""
    rows = []
    for system in PRESETS:
        compared = system.compared or {"version": "never", "date": "", "cases": 0}
        tools = compared.get("tools", {}).items()
        versions = "".join(
            f"; {each['cases']} cases with {name.title()} {each['version']}" for name, each in tools
        )
        retried = ", ".join(map(code, compared.get("second_tries", ()))) or "none"
        counts = (compared.get(name, "not recorded") for name in ("cases", "not_driven", "defaults"))
        retried = retried if "second_tries" in compared else "not recorded"
        rows.append(
            (
                system.title,
                code(system.name),
                compared["version"] + versions,
                compared["date"],
                *counts,
                retried,
            )
        )
    heads = ("held against", "on", "same outcome", "skipped", "defaults read", "second tries")
    return table(("system", "`system:`", *heads), rows)


def presets() -> str:
    """Return what each preset models, what it doesn't, and its sources."""
    return sections((system.title, _preset(system)) for system in PRESETS)


def _preset(system: System) -> str:
    rows = [
        (
            code(each.name),
            code(each.initial or each.default) if each.default else "empty",
            each.says + " *Fixed.*" * each.is_static,
        )
        for each in system.parameters.values()
    ]
    parts = [system.about, table(("setting", "starts as", "what it does"), rows)]
    for title, lines in {**_gaps(system), "Sources:": system.sources}.items():
        parts += [title, "\n".join(f"- {line}" for line in lines)]
    return "\n\n".join(parts)


def _gaps(system: System) -> dict[str, Sequence[str]]:
    """Return what a preset leaves out, by title. The gaps that MySQL and MariaDB share are listed once."""
    if system.name not in ("mysql", "mariadb"):
        return {"Not modelled:": system.not_modelled}
    in_mysql, in_mariadb = SYSTEMS["mysql"].not_modelled, SYSTEMS["mariadb"].not_modelled
    translated = {line: line.replace("primary", "source") for line in in_mariadb}
    shared = [line for line in in_mysql if line in translated.values()]
    own = [line for line in system.not_modelled if translated.get(line, line) not in shared]
    if system.name == "mysql":
        return {"Not modelled, here or in MariaDB:": shared, "Also not modelled in MySQL:": own}
    return {"Not modelled, besides the gaps that it [shares with MySQL](#mysql):": own}


# --- the README's figures ------------------------------------------------------------------------


def benchmark_rows() -> list[dict[str, str]]:
    """Return the figures of docs/performance.md, each with its cells by heading."""
    page = (ROOT / "docs/performance.md").read_text("utf-8")
    figures = []
    for found in re.findall(r"^\| what .*?(?=\n\n)", page, re.DOTALL | re.MULTILINE):
        headings, _, *rows = (line.strip("| ").split(" | ") for line in found.splitlines())
        figures += [dict(zip(headings, cells, strict=True)) for cells in rows]
    assert figures, "docs/performance.md has lost its figures."
    return figures


def headlines() -> str:
    """Return the README's figures, counted in the library and the presets."""
    library = ours().library
    questions = len(library.of_kind("interview"))
    cases = sum(int(system.compared["cases"]) for system in PRESETS if system.compared)
    return "\n".join([
        f"- **{len(library.lessons)} lessons** and **{questions} interview questions**."
        " The tests play each one and check its answers.",
        f"- **{cases} scenarios** ended the same in the simulator and on real servers, across"
        f" [{len(PRESETS)} systems](docs/systems.md).",
    ])  # fmt: skip


def scenes() -> str:
    """Return the scenes that our lessons begin with."""
    library = ours().library
    used = {name for lesson in library.lessons.values() for name in scenes_of(lesson)}
    rows = [
        (code(name), scene.first_settings.nodes, scene.title)
        for name, scene in sorted(library.scenarios.items())
        if name in used and scene.tape is None
    ]
    return sections([("Starting points of our lessons", table(("id", "nodes", "title"), rows))])


PARTS: dict[str, Callable[[], str]] = {
    part.__name__: part
    for part in (commands, facts, settings, subcommands, comparisons, presets, headlines, scenes)
}
