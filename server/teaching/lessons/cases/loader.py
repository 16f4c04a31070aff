"""Reads the file of a design case. Every error names its line; docs/cases.md describes the format."""

from __future__ import annotations

import hashlib
import re
from dataclasses import replace
from functools import partial
from math import prod
from pathlib import Path

from server.observers.language import Expect, Wait, WaitUntil, parse_saved, read_time
from server.observers.language.vocabulary import NUMBER, TIME, Kind
from server.runs.run.scenario import ScriptLine
from server.runs.run.scenario_reader import SEED_MAX
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import LIMITS, SECOND
from server.teaching.lessons.cases.expressions import RESERVED, CaseExpression, compile_for_case
from server.teaching.lessons.cases.records import (
    STAGES,
    CaseStep,
    Choice,
    Claim,
    DesignCase,
    DesignOption,
    Estimate,
    Figure,
    NamedFault,
    Probe,
    ProbeRun,
    Requirement,
    SearchPlan,
    Skill,
    Text,
    TextVariant,
    Today,
)
from server.teaching.lessons.cases.search import worst_name
from server.teaching.lessons.cases.tally import KINDS
from server.teaching.lessons.fields import IDENTIFIER, Fields, Place, load
from server.teaching.lessons.loader import read_text, version_of
from server.teaching.lessons.measured import expressions

DESIGNS_MAX = 500
"""The most designs that the choices of a case may allow, because the check plays them all."""
TRIALS_MAX = 200
"""The most trials in the search of one design, because a candidate may have to wait for them."""
SPEED_MIN, SPEED_MAX = 0.001, 100_000
STEP_SECONDS = 3
"""How long a step is on the screen at most, unless it has a `speed` of its own."""

_BRACES = re.compile(r"\{([^{}]+)\}")
_NAME = re.compile(r"[a-z][a-z0-9_]+")
_DIRECTIVE = re.compile(r"(wait until|expect) (.+?)( within [^()]+)?")


def load_case(path: Path) -> DesignCase:
    """Read a case's file. Raises `CommandRefused`."""
    text = read_text(path)
    fields = load(text, path.name, 1, "case")
    case = _CaseReader().case(fields, path, hashlib.sha256(text.encode()).hexdigest()[:16])
    fields.end()
    return case


class _CaseReader:
    """Reads a file from the top, because an expression can use the names that come before it."""

    def __init__(self) -> None:
        self.facts: dict[str, Requirement] = {}
        self.choices: dict[str, Kind] = {}
        self.names: dict[str, Kind] = {}
        """The choices, and the measurements so far."""

    def case(self, fields: Fields, path: Path, revision: str) -> DesignCase:
        version = version_of(fields)
        number, name = re.fullmatch(r"(?:(\d{1,6})-)?(.*)", path.stem, re.DOTALL).groups()  # type: ignore[union-attr]
        if not IDENTIFIER.fullmatch(name) or len(name) > 60:
            raise fields.place.error(f"{name!r} isn't an id. Give the file a name like 04-my-case.yaml.")
        facts = fields.records("facts", _fact, at_least=1)
        fields.unique("facts", [each.id for each in facts])
        self.facts = {each.id: each for each in facts}
        today = self._today(fields.mapping("today"))
        self._name_choices(fields)
        choices = fields.records("choices", self._choice, at_least=1)
        setup = CaseStep(self._script(fields), fields.at("do"))
        estimate = self._estimate(_part(fields, "estimate"))
        crash, debrief = _part(fields, "break"), _part(fields, "debrief")
        steps = crash.records("steps", self._break_step, at_least=1)
        results = crash.records("results", self._result, at_least=1)
        search = self._search(fields.mapping("search"), (estimate.result, *results))
        skills = debrief.records("skills", self._skill, at_least=1)
        debrief.unique("skills", [each.id for each in skills])
        probes = fields.records("probes", partial(self._probe, tuple(each.id for each in skills)), at_least=1)
        fields.unique("probes", [each.id for each in probes])
        case = DesignCase(
            id=name,
            path=path,
            number=int(number or 0),
            version=version,
            rev=fields.whole("rev", 1, 1_000_000, 1),
            revision=revision,
            title=fields.text("title"),
            minutes=fields.whole("minutes", 6, 240, 35),
            about=fields.text("about"),
            seed=fields.whole("seed", 0, SEED_MAX, 1),
            opening=fields.text("opening"),
            first_turn=fields.text("first_turn", "What do you need to know first?"),
            facts=facts,
            clients=fields.words("clients"),
            settings=fields.settings(),
            setup=setup,
            choices=choices,
            estimate=estimate,
            break_ask=crash.text("ask"),
            break_hint=crash.text("hint", ""),
            break_before=crash.text("before", ""),
            steps=steps,
            results=results,
            verdict=self._text(crash, "verdict"),
            probes=probes,
            probes_count=fields.whole("probes_count", 1, 20, 5),
            debrief=self._text(debrief, "opening"),
            skills=skills,
            claims=fields.records("expect", self._claim),
            search=search,
            today=today,
            write_rate=fields.number("write_rate", 1, 1_000_000),
        )
        crash.end()
        debrief.end()
        return case

    # --- choices ---

    def _name_choices(self, fields: Fields) -> None:
        """Learn the ids of all choices and options first, so that any caption can use them."""
        for choice in fields.mappings("choices"):
            name = self._new_name(choice, "id", choice.text("id"))
            options = [option.identifier() for option in choice.mappings("options")]
            choice.unique("options", options)
            if len(options) < 2:
                raise choice.error("options", "a choice needs at least two options.")
            self.names[name] = self.choices[name] = Kind(f"an option of {name}", choices=tuple(options))
        count = prod(len(kind.choices) for kind in self.choices.values())
        if count > DESIGNS_MAX:
            says = f"these allow {count:,} designs, and the limit is {DESIGNS_MAX}. Remove some options."
            raise fields.error("choices", says)

    def _new_name(self, fields: Fields, field: str, name: str) -> str:
        if not isinstance(name, str) or not _NAME.fullmatch(name) or len(name) > 60:
            says = f"{name!r} isn't a name: use two or more lowercase letters, digits and underscores."
            raise fields.error(field, says)
        if name in RESERVED or name in self.choices:
            raise fields.error(field, f"{name} already means something in expressions. Choose another name.")
        return name

    def _choice(self, fields: Fields) -> Choice:
        options = {each.id: each for each in fields.records("options", self._option)}
        needs = self._fact_id(fields, "needs")
        return Choice(
            id=fields.text("id"),
            ask=fields.text("ask"),
            needs=needs,
            unasked=fields.text("unasked", "" if needs is None else None),
            default=fields.choice("default", tuple(options), next(iter(options))),
            holders=fields.text("holders", ""),
            options=options,
            why=fields.text("why", ""),
        )

    def _option(self, fields: Fields) -> DesignOption:
        caption = self._text(fields, "caption", is_optional=True, has_run=False)
        return DesignOption(
            fields.identifier(), fields.text("text"), caption, fields.settings(), self._script(fields)
        )

    def _fact_id(self, fields: Fields, name: str) -> str | None:
        return None if fields.take(name) is None else fields.choice(name, tuple(self.facts), "")

    # --- what is played ---

    def _step(self, fields: Fields) -> CaseStep:
        script = self._script(fields) * fields.whole("repeat", 1, 100, 1)
        if not script:
            raise fields.error("do", "this needs at least one command, such as wait 1s.")
        script = self._script(fields, "first") + script
        waits_us = sum(_longest_wait_us(line) for line in script)
        speed = fields.number("speed", SPEED_MIN, SPEED_MAX)
        client = None if fields.take("client") is None else str(fields.whole("client", 1, LIMITS.clients_max))
        return CaseStep(
            script=script,
            place=fields.place,
            speed=speed or float(f"{waits_us / SECOND / STEP_SECONDS:.1g}") or 1.0,
            client=client,
            measures=self._measures(fields),
            say=self._text(fields, "say"),
        )

    def _today(self, fields: Fields | None) -> Today | None:
        if fields is None:
            return None
        today = Today(fields.settings(), fields.words("clients"), self._step(fields))
        fields.end()
        self.names = {}  # The designs' runs don't have its measurements.
        return today

    def _break_step(self, fields: Fields, *, has_run: bool = False) -> CaseStep:
        when = self._condition(fields, "when", has_run=has_run)
        return replace(self._step(fields), when=when, bad=self._condition(fields, "bad"))

    def _search(self, fields: Fields | None, results: tuple[Figure, ...]) -> SearchPlan | None:
        if fields is None:
            return None
        names, self.names = self.names, dict(self.names)  # A trial's names aren't known afterwards.
        traffic = self._script(fields, "first")
        search = SearchPlan(
            moments_us=tuple(_moment_us(text, place) for text, place in fields.texts("moments")) or (0,),
            before=fields.records("before", partial(self._fault, ())),
            faults=fields.records("faults", partial(self._fault, traffic), at_least=1),
            steps=fields.records("steps", partial(self._break_step, has_run=True), at_least=1),
            note=self._text(fields, "note", is_optional=True, has_run=False),
            results=fields.records("results", self._result),
        )
        fields.end()
        for each in search.results:
            if each.limit is None:
                raise each.place.error("this needs a `limit`, because the search only reports on limits.")
        results += search.results
        count = len(search.moments_us) * (1 + len(search.before)) * len(search.faults)
        if count > TRIALS_MAX:
            says = f"this has {count:,} trials, and the limit is {TRIALS_MAX}. Remove some faults or moments."
            raise fields.error(None, says)
        self.names = names | {worst_name(each): each.value.kind for each in results if each.limit is not None}
        return search

    def _fault(self, traffic: tuple[ScriptLine, ...], fields: Fields) -> NamedFault:
        step = self._break_step(fields)
        return NamedFault(fields.text("name"), replace(step, script=traffic + step.script))

    def _measures(self, fields: Fields) -> tuple[tuple[str, CaseExpression], ...]:
        mapping, found = fields.mapping("measure") or Fields("", 0, ""), []
        for name in mapping.values:
            self._new_name(mapping, name, name)
            value = self._expression(mapping, name)
            if self.names.setdefault(name, value.kind) is not value.kind:
                says = f"this is {value.kind.says}, but {self.names[name].says} further up. Rename one."
                raise mapping.error(name, says)
            found.append((name, value))
        return tuple(found)

    def _script(self, fields: Fields, name: str = "do") -> tuple[ScriptLine, ...]:
        return tuple(self._line(text, place, f"{fields.called}.{name}") for text, place in fields.texts(name))

    def _line(self, text: str, place: Place, called: str) -> ScriptLine:
        """Read a command. The condition of a `wait until` or an `expect` may use the case's own names."""
        try:
            try:
                return ScriptLine(text, parse_saved(text), place.line)
            except CommandRefused:
                found = _DIRECTIVE.fullmatch(text)
                if found is None:
                    raise
            action = parse_saved(f"{found[1]} true{found[3] or ''}")
            assert isinstance(action, WaitUntil | Expect)
            condition = compile_for_case(found[2], self.names, is_condition=True)
            return ScriptLine(text, replace(action, expression=condition), place.line)
        except CommandRefused as problem:
            raise place.error(f"{text[:80]!r}: {problem}", called) from None

    # --- what is asked and shown ---

    def _estimate(self, fields: Fields) -> Estimate:
        step, result = self._step(fields), _part(fields, "result")
        estimate = Estimate(
            ask=fields.text("ask"),
            step=step,
            result=self._result(result),
            of=fields.choice("of", KINDS, KINDS[0]),
            parts=fields.records("sum", self._result),
            rest=fields.text("rest", "Everything else"),
            remark=self._text(fields, "remark", is_optional=True),
        )
        if estimate.result.value.kind is not TIME:
            raise result.error("value", "the candidate estimates a time, such as latency(writes, 99%).")
        result.end()
        fields.end()
        return estimate

    def _result(self, fields: Fields) -> Figure:
        value = self._expression(fields, "value")
        if value.kind not in (NUMBER, TIME):
            raise fields.error("value", f"this is {value.kind.says}. Use a number or a time.")
        limit = None if fields.take("limit") is None else self._expression(fields, "limit")
        if limit is not None and limit.kind is not value.kind:
            raise fields.error("limit", f"this must be {value.kind.says}, like the value.")
        shape = "bar" if value.kind is TIME else "dots"
        return Figure(
            label=fields.text("label"),
            value=value,
            when=self._condition(fields, "when"),
            limit=limit,
            fact=self._fact_id(fields, "fact"),
            draw=None if fields.take("draw") is None else fields.choice("draw", (shape,), shape),
            note=self._text(fields, "note", is_optional=True),
            place=fields.place,
            requirement=fields.text("requirement", ""),
        )

    def _probe(self, skills: tuple[str, ...], fields: Fields) -> Probe:
        when = self._condition(fields, "when")
        ask, hint = self._text(fields, "ask"), self._text(fields, "hint", is_optional=True)
        names, run, experiment = self.names, fields.mapping("run"), None
        if run is not None:
            self.names = dict(self.choices)  # It's a run of its own, so the break's measurements are gone.
            step, results = self._step(run), run.records("results", self._result)
            note = self._text(run, "note", is_optional=True)
            experiment = ProbeRun(run.settings(), run.words("clients"), step, results, note)
            run.end()
        answer, self.names = self._text(fields, "answer"), names
        skill = fields.choice("skill", skills, fields.text("skill"))
        return Probe(fields.identifier(), skill, when, ask, hint, answer, experiment, fields.place)

    def _skill(self, fields: Fields) -> Skill:
        stage = fields.choice("stage", tuple(STAGES)[:-1], "probes")
        levels = (self._text(fields, level) for level in ("junior", "senior", "staff"))
        return Skill(
            fields.identifier(), fields.text("name"), stage, tuple(fields.texts("practise")), *levels
        )

    def _claim(self, fields: Fields) -> Claim:
        that = self._expression(fields, "that", is_condition=True)
        return Claim(self._condition(fields, "when"), that, fields.place)

    # --- expressions and texts ---

    def _expression(
        self, fields: Fields, name: str, text: str = "", *, is_condition: bool = False, has_run: bool = True
    ) -> CaseExpression:
        names = self.names if has_run else self.choices
        compiler = partial(compile_for_case, names=names, is_condition=is_condition, has_run=has_run)
        fields.take(name)
        return fields.compiled(name, text or fields.text(name), compiler)

    def _condition(self, fields: Fields, name: str, *, has_run: bool = True) -> CaseExpression | None:
        if fields.take(name) is None:
            return None
        return self._expression(fields, name, is_condition=True, has_run=has_run)

    def _text(self, fields: Fields, name: str, *, is_optional: bool = False, has_run: bool = True) -> Text:
        """Read a text, or a list of variants with `when` and `say`."""
        value = fields.take(name)
        if value is None and is_optional:
            return ()
        if not isinstance(value, list):
            return (self._variant(fields, name, None, has_run),)
        variants = fields.records(
            name,
            lambda each: self._variant(each, "say", self._condition(each, "when", has_run=has_run), has_run),
            at_least=1,
        )
        for variant in variants[:-1]:
            if variant.when is None:
                raise variant.place.error("this needs a `when`, or the variants after it are never used.")
        if variants[-1].when is not None and not is_optional:
            raise variants[-1].place.error("the last variant is for all other designs. Remove its `when`.")
        return variants

    def _variant(self, fields: Fields, name: str, when: CaseExpression | None, has_run: bool) -> TextVariant:
        if isinstance(fields.take(name), Fields):
            raise fields.error(name, "this must be a text. Put quotes around it if it begins with a brace.")
        template = fields.text(name)
        if re.search(r"[{}]", _BRACES.sub("", template)):
            raise fields.error(name, "a brace isn't paired. Write a measured value as {lost}.")
        values = {
            each: self._expression(fields, name, each, has_run=has_run) for each in expressions(template)
        }
        return TextVariant(when, template, values, fields.at(name))


def _fact(fields: Fields) -> Requirement:
    extras = (fields.text(name, "") for name in ("big", "small", "missed"))
    return Requirement(fields.identifier(), fields.text("ask"), fields.text("say"), *extras)


def _moment_us(text: str, place: Place) -> int:
    time_us = read_time(text)
    if time_us is None:
        raise place.error(f"{text[:80]!r} isn't a time, such as 0s or 400ms.", "search.moments")
    return time_us


def _part(fields: Fields, name: str) -> Fields:
    part = fields.mapping(name)
    if part is None:
        raise fields.error(name, "this part is missing. `lessons new cases/example` writes a whole case.")
    return part


def _longest_wait_us(line: ScriptLine) -> int:
    if isinstance(line.action, Wait):
        return line.action.time_us
    return line.action.within_us if isinstance(line.action, WaitUntil) else 0
