"""Commands in plain words, for buttons and lists: `latency A C 2s` is "Delay the link A–C by 2 s"."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import groupby
from string import Formatter
from typing import Any, NamedTuple

from server.observers.language.grammar import Plain
from server.observers.language.lines import parse_saved, row_of
from server.observers.language.settings import print_value
from server.observers.narration.words import listed
from server.simulator.cluster import commands as c
from server.simulator.cluster.actor_profiles import ACTORS
from server.simulator.cluster.functions import FunctionCall
from server.simulator.cluster.phrases import EXACT, assignment, capital, duration, mention
from server.simulator.systems import system_named

PHRASES_MAX = 2
"""More would be too long for a button."""

_ROLES = {
    "leader": "the leader", "followers": "the followers", "freshest": "the freshest follower",
    "stalest": "the stalest follower", "all": "all nodes", "others": "the others", "any": "any node",
    "clients": "the clients", **{each.address: each.name for each in ACTORS.values()},
}  # fmt: skip


class Deed(NamedTuple):
    """One verb with its objects, for one or more commands of a kind: `kill` and `A and B`."""

    plain: Plain
    rest: str
    is_compound: bool = False
    """True if `rest` joins several things with "and"."""


def in_words(texts: Sequence[str], system: str, names: Mapping[str, str]) -> str:
    """Return what some commands do, as an instruction. `names` has the clients' names by their numbers."""
    actions = [each for each in map(parse_saved, texts) if isinstance(each, c.Command)]
    phrases = [_of_several(list(alike), names) for _, alike in groupby(actions, type)]
    if len(phrases) > PHRASES_MAX:
        phrases = [", ".join(phrases[:PHRASES_MAX]), "more"]
    return capital(system_named(system).wording.say(" and ".join(phrases)))


def in_full_words(
    texts: Sequence[str], system: str, *, is_past: bool = False, inflect: Callable[[str], str] = str
) -> str:
    """Return all that some commands do, or did: `cut the link A–C and killed A and B`.

    `inflect` puts each verb into another form, such as `gerund`."""
    deeds, say = _deeds(texts), system_named(system).wording.say
    verbs = [_past(each.plain) if is_past else inflect(each.plain.verb) for each in deeds]
    # A setting keeps its name: `set failover to manual`.
    rests = [each.rest if "setting" in _fields(each.plain) else say(each.rest) for each in deeds]
    is_nested = len(deeds) > 1 and any(each.is_compound for each in deeds)
    are_on_a_node = len(deeds) == 2 and all(each.plain.rest == "{node}" for each in deeds)
    if is_past and are_on_a_node and not is_nested and rests[0] == rests[1]:
        return f"{listed(verbs)} {rests[0]}"  # killed and restarted A
    phrases = [f"{verb} {rest}" for verb, rest in zip(verbs, rests, strict=True)]
    return f"{', '.join(phrases[:-1])}, and {phrases[-1]}" if is_nested else listed(phrases)


def is_one_deed(texts: Sequence[str]) -> bool:
    """Return whether `in_full_words` lists nothing for some commands, so that an "and" can follow them."""
    deeds = _deeds(texts)
    return len(deeds) == 1 and not deeds[0].is_compound


def _deeds(texts: Sequence[str]) -> list[Deed]:
    deeds: list[Deed] = []
    actions: list[Any] = [each for each in map(parse_saved, texts) if isinstance(each, c.Command)]
    for kind, repeated in groupby(actions, type):
        alike = list(dict.fromkeys(repeated))
        plain = row_of(alike[0]).plain
        if _fields(plain) == ["node"]:
            nodes = list(dict.fromkeys(node for each in alike for node in _named(each.node, {}).split(", ")))
            deeds.append(Deed(plain, plain.rest.format(node=listed(nodes)), len(nodes) > 1))
        elif kind is c.Cut and len(alike) > 1 and all(links := [_short_link(each) for each in alike]):
            deeds.append(Deed(plain, f"the links {listed(links)}", is_compound=True))
        else:
            deeds += dict.fromkeys(map(_deed, alike))
    return deeds


def _deed(command: Any) -> Deed:
    plain = row_of(command).plain
    if isinstance(command, c.Partition) and len(command.groups) <= 2:
        side = [_named(each, {}) for each in command.groups[0]]
        return Deed(plain, f"{listed(side)} off from the rest", len(side) > 1)
    is_between = "link" in _fields(plain) and command.target and not (command.one_way or _short_link(command))
    return Deed(plain, _rest(command, {}), bool(is_between))


def _past(plain: Plain) -> str:
    return plain.past or f"{plain.verb.removesuffix('e')}ed"


def gerund(verb: str) -> str:
    """Return `killing` for `kill`."""
    is_doubled = verb in ("cut", "set", "reset", "split", "shut", "let", "drop", "stop", "cancel")
    return f"{verb}{verb[-1]}ing" if is_doubled else f"{verb.removesuffix('e')}ing"


def third_person(verb: str) -> str:
    """Return `kills` for `kill`."""
    return f"{verb}es" if verb.endswith("ch") else f"{verb}s"


def _of_several(alike: list[c.Command], names: Mapping[str, str]) -> str:
    """Return one phrase for commands of the same kind."""
    if len(alike) == 1:
        return _phrase(alike[0], names)
    match alike[0]:
        case c.Write() | c.Read():
            return f"send {len(alike)} {'reads' if isinstance(alike[0], c.Read) else 'writes'}"
        case c.Cut():
            ends = [{each.source, each.target} for each in alike if isinstance(each, c.Cut)]
            shared = set.intersection(*ends)
            return f"cut {_named(min(shared), names)} off" if shared else f"cut {len(alike)} links"
        case c.SetLatency():
            return f"change the delay of {len(alike)} links"
        case c.SetSetting():
            return f"change {len(alike)} settings"
    phrases = list(dict.fromkeys(_phrase(each, names) for each in alike))
    if len(phrases) > PHRASES_MAX:
        phrases = [*phrases[:PHRASES_MAX], "…"]
    return ", ".join(phrases)


def _named(selector: str, names: Mapping[str, str]) -> str:
    if selector.isdigit():
        return f"client {selector}" if names.get(selector, "you") == "you" else names[selector]
    return c.region_named(selector) or _ROLES.get(selector) or selector.replace(",", ", ")


def _phrase(command: c.Command, names: Mapping[str, str]) -> str:
    return f"{row_of(command).plain.verb} {_rest(command, names)}"


def _fields(plain: Plain) -> list[str]:
    return [name for _, name, _, _ in Formatter().parse(plain.rest) if name]


def _rest(command: c.Command, names: Mapping[str, str]) -> str:
    plain = row_of(command).plain
    return plain.rest.format_map({field: _worded(field, command, names) for field in _fields(plain)})


def _worded(field: str, command: Any, names: Mapping[str, str]) -> str:
    """Return the words for a name in braces in `Plain.rest`."""
    match field:
        case "node" | "source" | "target" | "upstream":
            return _named(getattr(command, field), names)
        case "to" | "from" | "on":
            node = getattr(command, {"to": "to", "from": "source", "on": "node"}[field])
            return f" {field} {_named(node, names)}" if node else ""
        case "key" | "region":
            return mention(getattr(command, field))
        case "assignment":
            value = FunctionCall(command.value) if isinstance(command, c.Compute) else command.value
            return assignment(command.key, value)
        case "setting_value":
            return print_value(command.setting, command.value) or "an empty value"
        case "ends":
            return ", ".join(_named(end, names) for end in command.ends)
        case "latency":
            return duration(command.latency_us, EXACT)
        case "link":
            return _link(command, names)
    return str(getattr(command, field))


def _short_link(command: Any) -> str:
    """Return `A–C` if a command is about both ways between two ends that have short names."""
    ends = command.source, command.target
    if command.one_way or any(end.isdigit() or _ROLES.get(end, end) != end for end in ends):
        return ""
    return "–".join(_named(end, {}) for end in ends)


def _link(command: Any, names: Mapping[str, str]) -> str:
    if command.target is None:
        return {None: "the network", "all": "all links"}.get(command.source, "the clients' links")
    if short := _short_link(command):
        return f"the link {short}"
    one, other = _named(command.source, names), _named(command.target, names)
    return f"the link from {one} to {other}" if command.one_way else f"the link between {one} and {other}"
