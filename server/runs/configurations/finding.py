"""Finds the settings in a pasted text, and chooses one server's if it has several."""

from __future__ import annotations

import re
from collections import Counter
from itertools import pairwise
from typing import NamedTuple

from server.observers.narration.words import listed
from server.runs.configurations.formats import FORMATS, recognize
from server.runs.configurations.meaning import TEMPLATE, UNTIL_RESTART, LineRemark, Meaning
from server.runs.configurations.pasted import CONDITIONAL, UNFILLED, Pasted
from server.runs.configurations.servers import kafka, mysql, patroni
from server.runs.configurations.syntax import SettingLine, fault
from server.runs.configurations.wrappers import commands, containers, manifests, outputs, redis, scripts
from server.runs.configurations.wrappers import kafka as kafka_cluster
from server.runs.configurations.wrappers.source import OPTIONS, VALUES, Source
from server.simulator.files.text import UnreadableFile
from server.work import Work

SERVERS_MAX = 500
"""The most servers or topics in one text."""

_YAML_ROW = re.compile(r"""---|- |[{}]|["']?[\w./-]++["']? ?:(?:\s|$)""")
_UNKNOWN = (
    "this doesn't look like the settings of PostgreSQL, Patroni, MySQL, MariaDB, Kafka or Redis: none of the "
    "usual ones are here or below. If it's part of such a file, choose its kind from the list."
)
_SERVER_NAME = re.compile("postgres|patroni|mysql|mariadb|redis", re.IGNORECASE)
_UNKNOWN_IMAGES = (
    "this compose file runs no database image that we know, so we can't tell what it sets up. Paste the "
    "server's own file."
)
_CHART = "this looks like a chart's values or another tool's YAML, and we can't read what it sets up."
_TEMPLATE = "this is a template, and we can't read it until it's filled in. Paste the finished file."
_UNKNOWN_TEMPLATE = (
    "this has a template's tags, but no setting of PostgreSQL, Patroni, MySQL, MariaDB, Kafka or Redis that "
    "we can find. Paste the file that the server gets."
)
_UNREPLICATED = (
    "No verdict: nothing here sets up replication. If the image does, paste the server's own file."
)
_TOPIC_ALONE = (
    "No verdict: this topic gets min.insync.replicas from its brokers. Paste their settings too, or add it "
    "here."
)
_BROKERS_ALONE = "No verdict: a command changes the brokers' default, which this topic may override."
_LEFT_OUT = "The verdict leaves this out, because it's for another server than the one that we read."
_CHARTS_OUTSIDE = r"existing\w{0,20}Configmap:|extraEnvVars(?:CM|Secret):|scripts(?:ConfigMap|Secret):"
"""A chart's keys that bring in settings from elsewhere."""
_UNSET = re.compile(r""": (?:""|''|\{\}|\[\]|null|~)\s*+$""")
_SECRET_NAME = re.compile(r"pass|pwd|secret|token|key|auth|credential", re.IGNORECASE)


class Found(NamedTuple):
    """One server's settings, and what the server makes of them."""

    source: Source
    meaning: Meaning

    @property
    def is_telling(self) -> bool:
        """True unless it merely sets up no replication."""
        return bool(self.meaning.no_verdict or not self.meaning.unreplicated)


def find(pasted: Pasted, kind: str) -> Work[Found]:
    """Return the settings to judge. `kind` is a key of `FORMATS`, or empty. Raises `UnreadableFile`."""
    try:
        sources = yield from _sources_after_commands(scripts.unwrapped(pasted.text), kind)
    except UnreadableFile as problem:
        if not pasted.tagged or problem.reason.startswith((_CHART, *scripts.REFUSALS.values())):
            raise
        says = _UNKNOWN_TEMPLATE if problem.reason == _UNKNOWN else _TEMPLATE
        raise fault(says, problem.line) from None
    if len(sources) > SERVERS_MAX:
        raise fault(
            f"this describes more than {SERVERS_MAX} servers or topics. Paste only one of them.", None
        )
    found, sources = [], redis.with_sentinels(sources)
    _count_servers(sources)
    for source in kafka_cluster.joined(_joined(sources)):
        found.append((yield from _interpreted(source, pasted, kind)))
    by_kind = [[each for each in found if each.source.kind == name] for name in FORMATS]
    best = max((max(same, key=_rank_among_servers) for same in by_kind if same), key=_rank_among_kinds)
    _account_for_others(best, found)
    if best.source.where and not best.meaning.no_verdict:
        yield from _check_unread(best, sources, pasted)
    return best


def _sources_after_commands(text: str, kind: str) -> Work[list[Source]]:
    """Return a text's sources. Its commands override its other settings, wherever they stand."""
    found = yield from commands.commands_in(text)
    if found is None:
        return (yield from _sources(text, kind, scripts.language_of(text)))
    family = "options" if found.kind in OPTIONS else found.kind
    sources = [Source(kind or family, [], style="dynamic" if family == "patroni" else "")]
    if any(row.strip()[:1] not in ("", "#") for row in found.rest.split("\n")):
        rest_kind = kind or (yield from recognize(found.rest)) or found.kind
        sources = yield from _sources(found.rest, rest_kind, scripts.language_of(text, found.rest))
    own = [each for each in sources if each.family == family and not each.is_sentinel]
    if not own or (family == "patroni" and any(patroni.is_members_file(each.lines) for each in own)):
        says = "we can't apply this command to this kind of file. Paste it alone, without choosing a kind."
        raise fault(f"{says} {_ask_servers(found.kind, lead='Or paste')}", found.first_line)
    for source in own:
        if source.where and found.changes_only_brokers:
            source.no_verdict = source.no_verdict or f"{_BROKERS_ALONE} {_ask_servers('kafka')}"
        if found.unclear_line:
            source.no_verdict = source.no_verdict or _unclear(found.unclear_line, found.kind)
        # Redis can rewrite its file, but not its flags.
        reverts = not source.is_output and (bool(source.style) or not found.is_rewritten)
        source.lines += [
            line._replace(is_temporary=reverts and line.note == UNTIL_RESTART) for line in found.lines
        ]
        source.commands = found.numbers
    return sources


def _sources(text: str, kind: str, script: str) -> Work[list[Source]]:
    """Return the sources in a text without commands. `script` is its language, if it's a script."""
    rows = [
        (number, row)
        for number, row in enumerate(text.split("\n"), 1)
        if row.strip()[:1] not in ("", "#", ";")
    ]
    margin = min((len(row) - len(row.lstrip()) for _, row in rows), default=0)
    outer = [row[margin:] for _, row in rows if not row[margin].isspace()]
    own = kind or (yield from recognize(text))
    sources = (yield from outputs.sources_in(text)) or (yield from redis.replies_in(text))
    if sources and sources[0].kind == "kafka":  # The output may come with the file that needed it.
        taken = {number for each in sources for number in each.accounted}
        rest = "\n".join(row * (number not in taken) for number, row in enumerate(text.split("\n"), 1))
        if re.search(f"{FORMATS['kafka'].decisive}|{FORMATS['kafka'].signs}|kafka_", rest, re.IGNORECASE):
            sources += yield from _sources(rest, "kafka", scripts.language_of(rest))
    is_nested = False
    if not sources and 2 * sum(bool(_YAML_ROW.match(row)) for row in outer) > len(outer):
        sources = yield from manifests.sources_in(text)
        own = kind  # YAML that merely mentions a setting isn't a server's own file.
        is_nested = len(outer) < len(rows) or any("{" in row for row in outer)
    elif not sources:
        for container in (yield from containers.containers_in(text)):
            if source := (yield from containers.source_of(container)):
                sources.append(source)
    wanted = OPTIONS if kind in OPTIONS else (kind,)
    if sources := [each for each in sources if each.kind in wanted] or [
        each for each in sources if each.where or not kind
    ]:
        return sources
    if script:  # A server's grammar would misread it, or blame the server for it.
        named = [name for name in FORMATS if re.search(scripts.PROGRAMS[name], text, re.IGNORECASE)]
        ask = _ask_servers(*([own] if own else named or ["postgresql", "mysql"]))
        raise fault(f"{scripts.REFUSALS[script]} {ask}", rows[0][0] if rows else 1)
    if not own or (is_nested and own != "patroni"):
        says, settings = _UNKNOWN, "\n".join(row for _, row in rows).lower()
        if any(row.startswith("services:") for row in outer):
            says = _UNKNOWN_IMAGES if own or _SERVER_NAME.search(text) else _UNKNOWN
        elif is_nested:
            named = [name for name in FORMATS if name in settings.replace("sentinel", "redis")]
            says = f"{_CHART} {_ask_servers(*([own] if own else named or FORMATS))}"
        raise fault(says, rows[0][0] if rows else 1)
    lines = yield from FORMATS[own].read(text)
    return [Source("options" if own in OPTIONS else own, lines)]


def _ask_servers(*kinds: str, lead: str = "Paste") -> str:
    """Return the sentence for settings that we can't read where they are."""
    commands = listed([FORMATS[each].show_command for each in kinds], "or")
    sentinels = " If you run Sentinels, add that of SENTINEL MASTER <name>." * (kinds == ("redis",))
    return f"{lead} the output of {commands}.{sentinels}"


def _unclear(number: int, kind: str) -> str:
    return f"No verdict: we can't tell what line {number} does to replication. {_ask_servers(kind)}"


def _count_servers(sources: list[Source]) -> None:
    """Give each source the size of its cluster. A lone command, like a server's own file, gives no size."""
    totals, given = Counter[str](), {each.family: each.nodes for each in sources if each.nodes}
    for source in sources:
        totals[source.family] += source.copies
    for source in sources:
        total = totals[source.family]
        is_lone = total == 1 and source.where == "a docker run command"
        source.nodes = source.nodes or given.get(source.family) or total * (not is_lone)


def _joined(sources: list[Source]) -> list[Source]:
    """Join the parts that configure the same server."""
    joined, wholes = [], dict[tuple[str, bool], Source]()
    for source in sources:
        key = (source.family, source.is_replica)
        if not source.is_part or (whole := wholes.setdefault(key, source)) is source:
            joined.append(source)
            continue
        whole.lines += source.lines
        whole.skipped += source.skipped
        whole.nodes, whole.replicates = whole.nodes or source.nodes, whole.replicates or source.replicates
        if source.inserted_in:
            whole.inserted_in = range(
                (whole.inserted_in or source.inserted_in).start, source.inserted_in.stop
            )
    with_files = {
        each.family
        for each in joined
        if each.lines and each.style in ("", ": ", "dynamic") and not each.unseen
    }
    for source in joined:  # The files that a workload or a chart mounts may be here too.
        if source.where != "a compose file" and source.family in with_files:
            source.unseen = ""
    brokers = [each for each in joined if each.kind == "kafka" and each.lines and not each.is_topic]
    for topic in (each for each in joined if each.is_topic):
        topic.lines = [line for each in brokers[:1] for line in each.lines] + topic.lines
        if not brokers and all(line.name != "min.insync.replicas" for line in topic.lines):
            topic.unseen = _TOPIC_ALONE
    return joined


def _interpreted(source: Source, pasted: Pasted, kind: str) -> Work[Found]:
    is_guessed = False
    if source.kind in OPTIONS:
        known = kind if kind in OPTIONS else source.kind
        if known == "options":
            known = yield from mysql.server_of(source.lines)
        source.kind, is_guessed = known or "mysql", not known
    for line in source.lines if source.kind == "mariadb" else ():
        if line.number in source.commands and not line.note:
            raise fault("MariaDB has no SET PERSIST. Use SET GLOBAL, and change the file too.", line.number)
    lines = [
        line._replace(value=CONDITIONAL) if line.number in pasted.conditional else line
        for line in source.lines
    ]
    try:
        meaning = yield from FORMATS[source.kind].interpret(lines)
    except UnreadableFile as problem:
        is_mysqls = is_guessed and problem.reason.startswith("MySQL")
        reason = problem.reason
        if problem.line in source.commands:
            reason = reason.replace("wouldn't start", "wouldn't accept this")
        raise fault(
            reason + " If this file is MariaDB's, choose that kind." * is_mysqls, problem.line
        ) from None
    if is_guessed:
        meaning.assumed.append("The server is MySQL. If it's MariaDB, choose that kind of file.")
    if not source.is_output:
        says = f"Nothing overrides these settings, such as {FORMATS[source.kind].overrides}."
        ask = _ask_servers(source.kind, lead="To check, paste")
        meaning.assumed.append(says if source.kind == "patroni" else f"{says} {ask}")
    for line, says in source.skipped:
        meaning.skip(line, says)
    if source.unseen:
        meaning.withhold(f"{source.unseen} {_ask_servers(source.kind, lead='Or paste')}")
    if source.kind == "redis" and source.where == VALUES and source.no_verdict:
        meaning.withhold(f"{source.no_verdict} {_ask_servers(source.kind)}")
    meaning.withhold(source.no_verdict)
    if source.where:
        meaning.assumed.append("No chart, image or script adds settings that we can't see.")
    if source.replicates:
        meaning.unreplicated = ""
    elif meaning.unreplicated and source.where == VALUES and kafka.REPLICAS not in meaning.values:
        meaning.unreplicated = f"No verdict: {_CHART} {_ask_servers(source.kind)}"
    elif meaning.unreplicated and source.style and source.kind != "kafka":
        meaning.unreplicated = _UNREPLICATED
    if source.nodes == 1:
        meaning.unreplicated = (
            "No verdict: this runs only one server, so nothing is replicated. If others run elsewhere, paste "
            "the settings as the server's own file."
        )
    _check_blanks(source, meaning, pasted)
    _hide_wrapped_secrets(source.lines, meaning)
    return Found(source, meaning)


def _check_blanks(source: Source, meaning: Meaning, pasted: Pasted) -> None:
    numbers = [line.number for line in source.lines] or [0]
    inside = source.inserted_in or range(min(numbers) - 1, max(numbers) + 2)
    inserted = [number for number in pasted.inserted if number in inside or not source.where]
    inserted += [line.number for line in source.lines if _is_blank(line)]
    # A manifest or a chart's values can have tags elsewhere, such as in a script.
    own = pasted.tagged | pasted.conditional
    source.is_template = bool(own.intersection([*numbers, *inserted]) if source.where else own)
    if inserted:
        meaning.withhold(f"{TEMPLATE}, and line {min(inserted)} can insert any setting.")
    if meaning.no_verdict.startswith(TEMPLATE):
        meaning.no_verdict += f" {_ask_servers(source.kind, lead='Paste the finished file, or')}"
    for name, given in meaning.values.items():
        if given.line in pasted.defaulted:
            meaning.values[name] = given._replace(note="This is the variable's default. Yours may be set.")


def _is_blank(line: SettingLine) -> bool:
    return line.name.lower() == UNFILLED.lower() and line.section != "tags"


def _hide_wrapped_secrets(lines: list[SettingLine], meaning: Meaning) -> None:
    """Take the name off a line that may be the end of a password, even if it's made of ordinary words."""
    wrapped = {
        line.number
        for before, line in pairwise(lines)
        if _SECRET_NAME.search(before.name)
        and line.section == before.section
        and not (before.value and line.value)
    }
    meaning.ignored = [each._replace(name="") if each.line in wrapped else each for each in meaning.ignored]


def _rank_among_servers(found: Found) -> tuple[bool, bool, bool, int]:
    """Prefer the leader's settings, and don't pass over what we can't judge."""
    source, meaning = found
    is_unmodelled = bool(meaning.no_verdict and not source.lines)
    return found.is_telling, not source.is_replica, is_unmodelled, len(meaning.values)


def _rank_among_kinds(found: Found) -> tuple[bool, bool, bool, bool, int, bool]:
    source, meaning = found
    has_verdict = not (meaning.no_verdict or meaning.unreplicated)
    is_database = source.kind != "redis"  # Beside a database, Redis is usually its cache.
    return (
        has_verdict,
        source.nodes > 1,
        is_database,
        found.is_telling,
        len(meaning.values),
        source.kind == "kafka",
    )


def _is_on(meaning: Meaning, sides: str) -> bool:
    return any(meaning.value(f"rpl_semi_sync_{side}_enabled") == "ON" for side in sides.split("|"))


def _account_for_others(best: Found, found: list[Found]) -> None:
    meaning, seen = best.meaning, set()
    same = [each for each in found if each.source.kind == best.source.kind]
    if all(each.source.is_replica for each in same) and not meaning.unreplicated:
        meaning.withhold(
            "No verdict: we only found a replica's settings. Paste those of the server that takes the writes."
        )
    replicas = [each.meaning for each in same if each.source.is_replica and each.source.lines]
    if (
        replicas
        and _is_on(meaning, "source|master")
        and not any(_is_on(each, "replica|slave") for each in replicas)
    ):
        meaning.withhold(
            "No verdict: the leader has semi-sync on, but no replica here does. Turn it on there."
        )
    if {each.value("replica-priority") for each in replicas} == {"0"} != {meaning.value("replica-priority")}:
        meaning.withhold(
            "No verdict: every replica here has replica-priority 0, so Sentinel promotes none. The master's "
            "own value doesn't count. Raise it on a replica."
        )
    for source, other in same:
        if other is meaning:
            continue
        if not source.is_replica and source.lines and other.no_verdict:
            meaning.withhold(other.no_verdict)
        warned = {each[1:] for each in meaning.hazards}
        meaning.hazards += [each for each in other.hazards if each[1:] not in warned]
        meaning.broken = meaning.broken or other.broken
        for name, given in other.values.items():
            if meaning.value(name) != given.value and given.line not in seen:
                seen.add(given.line)
                remarks = meaning.ignored if source.is_replica else meaning.problems
                remarks.append(LineRemark(given.line, name, _LEFT_OUT))
    others = {each.source.kind for each in found} - {best.source.kind}
    for server in sorted(FORMATS[kind].server for kind in others):
        meaning.assumed.append(
            f"You aren't asking about {server}, which is here too. If you are, choose its kind."
        )


def _check_unread(best: Found, sources: list[Source], pasted: Pasted) -> Work[None]:
    """Give no verdict if a setting that matters is in a place that we don't understand, such as a script."""
    understood = {number for source in sources for number in source.accounted}
    unknown = "|sentinel" * (best.meaning.value("sentinel") == "off")  # It may have an image of its own.
    decisive = re.compile(f"{FORMATS[best.source.kind].decisive}|{_CHARTS_OUTSIDE}{unknown}", re.IGNORECASE)
    # A running server's output overrides the lines of a file that comes with it.
    printed = (
        {mysql.LOAD_PLUGIN, *(line.name for line in best.source.lines)}
        if best.source.where == outputs.QUERY
        else ()
    )
    for number, row in enumerate(pasted.text.split("\n"), 1):
        yield
        if (
            number not in understood
            and row.partition("=")[0].strip().replace("-", "_").removeprefix("loose_") not in printed
            and decisive.search(row := row.partition("#")[0])
            and not _UNSET.search(row)
        ):
            says = "This seems to set up replication, but not in a way that we can read."
            best.meaning.warn(SettingLine(number, "", None), says)
            best.meaning.withhold(_unclear(number, best.source.kind))
            return
