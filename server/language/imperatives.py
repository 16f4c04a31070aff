"""Commands in plain words, for buttons and lists: `latency A C 2s` is "Delay the link A–C by 2 s"."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from itertools import groupby

from server.cluster import commands as c
from server.cluster.actor_profiles import ACTORS
from server.cluster.functions import FunctionCall
from server.cluster.phrases import EXACT, assignment, capital, duration, mention
from server.language.lines import parse_saved, print_command
from server.language.settings import print_value
from server.narration.words import listed
from server.systems import system_named

PHRASES_MAX = 2
"""More would be too long for a button."""

_ROLES = {
    "leader": "the leader", "followers": "the followers", "freshest": "the freshest follower",
    "stalest": "the stalest follower", "all": "all nodes", "others": "the others", "any": "any node",
    "clients": "the clients", **{each.address: each.name for each in ACTORS.values()},
}  # fmt: skip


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
    phrases = []
    for kind, [*alike] in groupby(
        (each for each in map(parse_saved, texts) if isinstance(each, c.Command)), type
    ):
        own = list(dict.fromkeys(_split_off(each) or _phrase(each, {}) for each in alike))
        if kind in _ON_A_NODE:
            nodes = dict.fromkeys(
                node for each in alike for node in _named(getattr(each, "node", ""), {}).split(", ")
            )
            own = [_ON_A_NODE[kind].format(listed(list(nodes)))]
        elif len(own) > 1 and all(each.startswith("cut the link ") and "–" in each for each in own):
            own = [f"cut the links {listed([each.removeprefix('cut the link ') for each in own])}"]
        for verb, _, rest in (each.partition(" ") for each in own):
            rest = rest if verb == "set" else system_named(system).wording.say(rest)
            past = _PAST.get(verb) or f"{verb.removesuffix('e')}ed"
            phrases.append(f"{past if is_past else inflect(verb)} {rest}")
    is_nested = len(phrases) > 1 and any(" and " in each for each in phrases)
    return f"{', '.join(phrases[:-1])}, and {phrases[-1]}" if is_nested else listed(phrases)


def gerund(verb: str) -> str:
    """Return `killing` for `kill`."""
    is_doubled = verb in ("cut", "set", "reset", "split", "shut", "let", "drop", "stop", "cancel")
    return f"{verb}{verb[-1]}ing" if is_doubled else f"{verb.removesuffix('e')}ing"


def third_person(verb: str) -> str:
    """Return `kills` for `kill`."""
    return f"{verb}es" if verb.endswith("ch") else f"{verb}s"


def _split_off(command: c.Command) -> str:
    """Return `split A and client 1 off` for a partition into two sides, or else an empty text."""
    if not isinstance(command, c.Partition) or len(command.groups) > 2:
        return ""
    return f"split {listed([_named(each, {}) for each in command.groups[0]])} off from the rest"


_PAST = {
    **{verb: verb for verb in ("cut", "set", "reset", "split", "shut", "let", "spread", "read")},
    "write": "wrote", "send": "sent", "make": "made", "lose": "set a loss of", "rebuild": "rebuilt",
    "rewind": "rewound", "drop": "dropped", "stop": "stopped", "cancel": "cancelled",
}  # fmt: skip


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
    if type(command) in _PLAIN:
        return _PLAIN[type(command)]
    if type(command) in _ON_A_NODE:
        return _ON_A_NODE[type(command)].format(_named(getattr(command, "node", ""), names))
    return _of_traffic(command, names) or _of_network(command, names) or _of_cluster(command, names)


def _of_traffic(command: c.Command, names: Mapping[str, str]) -> str:
    match command:
        case c.Write(key, value, to=node):
            value = FunctionCall(value) if isinstance(command, c.Compute) else value
            return f"write {assignment(key, value)}" + (f" to {_named(node, names)}" if node else "")
        case c.Read(key, source=node):
            return f"read {mention(key)}" + (f" from {_named(node, names)}" if node else "")
        case c.CompareAndSet(key, value=value):
            return f"write {assignment(key, value)} if it's unchanged"
        case c.Delete(key):
            return f"delete {mention(key)}"
        case c.StartLoad(kind):
            return f"send a stream of {kind}s"
    return ""


def _of_network(command: c.Command, names: Mapping[str, str]) -> str:
    match command:
        case c.Cut(source, target, is_one_way):
            return f"cut {_link(source, target, is_one_way, names)}"
        case c.Heal(source=None):
            return "heal the network"
        case c.Heal(str() as source, target, is_one_way):
            return f"heal {_link(source, target, is_one_way, names)}"
        case c.SetLatency(source, target, is_one_way, time_us):
            return f"delay {_link(source, target, is_one_way, names)} by {duration(time_us, EXACT)}"
        case c.SetLoss(source, target, is_one_way, percent):
            return f"lose {percent}% on {_link(source, target, is_one_way, names)}"
        case c.DropNext(_, source, target):
            return f"drop a message from {_named(source, names)} to {_named(target, names)}"
        case c.DropMessage() | c.DelayMessage() | c.DuplicateMessage() | c.DeliverMessage():
            return f"{print_command(command).split()[0]} a message"
    return ""


def _link(source: str, target: str | None, is_one_way: bool, names: Mapping[str, str]) -> str:
    if target is None:
        return "all links" if source == "all" else "the clients' links"
    one, other = _named(source, names), _named(target, names)
    if is_one_way:
        return f"the link from {one} to {other}"
    if source.isdigit() or target.isdigit() or "the " in one + other:
        return f"the link between {one} and {other}"
    return f"the link {one}–{other}"


def _of_cluster(command: c.Command, names: Mapping[str, str]) -> str:
    match command:
        case c.SetSetting(name, value, node):
            where = f" on {_named(node, names)}" if node else ""
            return f"set {name} to {print_value(name, value) or 'an empty value'}{where}"
        case c.ForceFailover(sentinel):
            return f"make {sentinel} fail over"
        case c.MoveShard(shard, node):
            return f"move shard {shard} to {_named(node, names)}"
        case c.PlaceInRegion(ends, region):
            return f"move {', '.join(_named(end, names) for end in ends)} to {mention(region)}"
        case c.AddRegion(region) | c.RemoveRegion(region):
            return f"{print_command(command).split()[0]} the region {mention(region)}"
        case c.SetUpstream(upstream, node):
            return f"point {_named(node, names)} at {_named(upstream, names)}"
    raise KeyError(type(command))


_PLAIN: dict[type[c.Command], str] = {
    c.CancelOperation: "cancel the request", c.Partition: "split the network", c.StopLoad: "stop the traffic",
    c.RestartAll: "restart the nodes in turn", c.AddShard: "add a shard",
    c.Rebalance: "spread the leaders evenly",
}  # fmt: skip
_ON_A_NODE: dict[type[c.Command], str] = {
    c.Kill: "kill {}", c.Restart: "restart {}", c.ShutDown: "shut {} down", c.Wipe: "wipe {}",
    c.Pause: "pause {}", c.Resume: "resume {}", c.AddNode: "add {}", c.RemoveNode: "remove {}",
    c.Promote: "promote {}", c.Switchover: "switch over to {}", c.Rejoin: "let {} rejoin",
    c.Rebuild: "rebuild {}", c.ResetReplica: "reset {}", c.CreateSlot: "create a slot for {}",
    c.DropSlot: "drop the slot of {}", c.Fence: "fence {}", c.Rewind: "rewind {}", c.TimeOut: "time out {}",
}  # fmt: skip
