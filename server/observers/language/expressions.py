"""The expression language: compiles a text into a fast question about a run.

`wait until`, `expect`, lesson goals and predictions all use it. An expression is evaluated after every
event, so it's parsed only once, by recursive descent, into nested closures. Names and kinds are checked
while parsing. Text is never run as Python.
"""

from __future__ import annotations

import copyreg
from collections.abc import Callable
from operator import methodcaller
from typing import Any, NamedTuple

from server.observers.language import evaluation
from server.observers.language.evaluation import COMPARISONS, Expression, Part, Run, Watch, constant
from server.observers.language.spellings import ROLES
from server.observers.language.typography import text_of
from server.observers.language.vocabulary import (
    CALLS,
    END,
    FACTS,
    FIELDS,
    NODE,
    NODES,
    NONE,
    NUMBER,
    OPERATIONS,
    SETTING_KINDS,
    STORE,
    TEXT,
    TIME,
    TRUTH,
    Kind,
)
from server.observers.language.words import (
    LanguageError,
    Token,
    TokenReader,
    TwoReadings,
    check_number,
    read_time,
    shown,
    suggestion,
)
from server.simulator.cluster.actor_profiles import find_actor
from server.simulator.cluster.settings import NODE_LETTERS, SETTINGS


def compile_expression(text: str) -> Expression:
    """Compile an expression. Raises `LanguageError` and nothing else, whatever the text."""
    return ExpressionReader(text).read()


def compile_condition(text: str) -> Expression:
    """Compile an expression that is true or false, as after `expect`. Raises `LanguageError`."""
    return ExpressionReader(text).read(is_condition=True)


class Name(NamedTuple):
    """A bare word whose meaning depends on its neighbour: compared with a role, `leader` is a role."""

    word: str
    at: int


_CONSTANTS: dict[str, tuple[Kind, Any]] = {
    "none": (NONE, None), "true": (TRUTH, True), "false": (TRUTH, False), "on": (TRUTH, True),
    "off": (TRUTH, False),
}  # fmt: skip
_QUOTE_HINT = ' If that\'s part of a key or value, use quotes: store(A)."my-key".'
_SYNONYMS = {**ROLES, "null": "none", "nil": "none"}
_LETTERS = tuple(NODE_LETTERS)
_ROLES = tuple(name for name, row in FACTS.items() if row.kind is NODE and not row.takes)
_LISTS = tuple(name for name, row in FACTS.items() if row.kind in (NODES, OPERATIONS))
_ASKED = tuple(name for name, row in FACTS.items() if row.takes)
"""Facts that take arguments: `lag(C)`."""
_ITEMS = {NODES: len(NODE_LETTERS), OPERATIONS: 200}
"""The most items a list can have."""
_WEIGHTS = {
    "operations": 10, "writes": 10, "reads": 10, "lag": 10, "log": 5, "store": 5, "freshest": 5, "stalest": 5,
    "behind": 10, "linearizable": 1_000, "latency": 100,
}  # fmt: skip
"""How long these names take to evaluate, in microseconds; the others take about one."""


class ExpressionReader(TokenReader):
    """The parser for one expression, `text[start:end]`. Offsets in errors count from the text's start."""

    def __init__(self, text: str, start: int = 0, end: int | None = None) -> None:
        super().__init__(text, start, len(text) if end is None else end)
        self._frame: list[Any] = []
        """The variables' values, which the closures read."""
        self._variables: dict[str, tuple[int, Kind]] = {}
        self._item: tuple[int, Kind] | None = None
        """Inside `where(…)`: slot and kind of the item whose fields can be named without a dot."""
        self._watched: list[Watch] = []
        self._operands: list[Part] = []
        self._texts: set[int] = set()
        """The offsets of values that are compared as text, so that `2.000` is just those characters."""
        self._weight = 0
        """The longest time one evaluation takes, in microseconds."""
        self._times = 1
        """How often the part being read is evaluated each time: inside a list, once per item."""

    def read(self, is_condition: bool = False) -> Expression:
        """Return the compiled expression. A condition must be true or false."""
        first = self._peek()
        if first.sort == "end":
            self._peek(*self._starters())
            says = "Add an expression, such as lost == 0."
            raise LanguageError(says, None, first.at, self._starters())
        part = self._settled(self._any_of())
        if self._peek().sort != "end":
            raise self._unexpected(f"after {shown(part.source)}")
        for token in self._tokens:
            if token.sort in ("number", "time") and token.at not in self._texts:
                check_number(token.text, token.at)
        if is_condition:
            self._truth(part)
        else:
            evaluation.check_answer(part)
        return Expression(
            self.text, part.kind, tuple(self._watched), part.run, self._weight, tuple(self._operands)
        )

    # --- operators, loosest first ---

    def _any_of(self) -> Part | Name:
        return self._joined("or", self._all_of, evaluation.some)

    def _all_of(self) -> Part | Name:
        return self._joined("and", self._negation, evaluation.every)

    def _joined(
        self, word: str, inner: Callable[[], Part | Name], combine: Callable[[tuple[Run, ...]], Run]
    ) -> Part | Name:
        first = inner()
        if self._peek(word).text.lower() != word:
            return first
        parts = [self._truth(self._settled(first))]
        while self._accept(word):
            parts.append(self._truth(self._settled(inner())))
        run = combine(tuple(part.run for part in parts))
        return Part(TRUTH, run, parts[0].at, evaluation.joined(parts, word))

    def _negation(self) -> Part | Name:
        first = self._peek()
        count = 0
        while self._accept("not"):
            count += 1
        inner = self._comparison()
        if not count:
            return inner
        part = self._truth(self._settled(inner))
        run = evaluation.negation(part.run)
        return Part(TRUTH, run if count % 2 else evaluation.negation(run), first.at, f"not {part.source}")

    def _comparison(self) -> Part | Name:
        left = self._sum()
        sign = self._accept(*COMPARISONS)
        if sign is None:
            return self._membership(left)
        compared = self._compared(left, sign)
        again = self._peek()
        if again.text in COMPARISONS:
            says = "Compare two values at a time, and join the comparisons with and."
            raise LanguageError(says, again.text, again.at, ("and",))
        return compared

    def _compared(self, left: Part | Name, sign: Token) -> Part:
        """Read the right side and return the comparison."""
        self._offer_choices(left)
        one, other = self._side_by_side(left, self._sum())
        if sign.text in evaluation.EQUALITIES and TEXT in (one.kind, other.kind):
            self._texts |= {one.at, other.at}
        run = evaluation.comparison(one, sign.text, other)
        if run is None:
            self._check_comma()
            raise evaluation.cannot_compare(one, sign.text, other)
        return Part(TRUTH, run, one.at, f"{one.source} {sign.text} {other.source}")

    def _membership(self, left: Part | Name) -> Part | Name:
        is_negated = self._is_ahead(1, "in") and self._accept("not") is not None
        if self._accept("in") is None:
            return left
        found = self._among_choices(left) if self._accept("(") else self._among_list(self._settled(left))
        return found._replace(run=evaluation.negation(found.run)) if is_negated else found

    def _among_list(self, part: Part) -> Part:
        self._peek(*_LISTS)
        group = self._settled(self._primary())
        if group.kind.item is None or part.kind not in (group.kind.item, NONE):
            says = f"{shown(group.source)} isn't a list that can contain {shown(part.source)}."
            raise LanguageError(says, group.source, group.at, _LISTS)
        one, many = part.run, group.run
        source = f"{part.source} in {group.source}"
        return Part(TRUTH, lambda facts: one(facts) in many(facts), part.at, source)

    def _among_choices(self, left: Part | Name) -> Part:
        equal = Token("sign", "==", self._peek().at)
        parts = [self._compared(left, equal)]
        while self._accept(","):
            parts.append(self._compared(left, equal))
        self._expect(")", parts[-1].source)
        return parts[0]._replace(run=evaluation.some(tuple(part.run for part in parts)))

    def _sum(self) -> Part | Name:
        return self._calculated(("+", "-"), self._product)

    def _product(self) -> Part | Name:
        return self._calculated(("*", "/"), self._signed)

    def _calculated(self, signs: tuple[str, ...], inner: Callable[[], Part | Name]) -> Part | Name:
        first = inner()
        sign = self._accept(*signs)
        if sign is None:
            return first
        total = self._settled(first)
        steps: list[tuple[str, Run]] = []
        while sign is not None:
            part = self._settled(inner())
            kind = evaluation.arithmetic_kind(total.kind, sign.text, part.kind)
            if kind is None:
                both = f"{shown(total.source)} is {total.kind.says} and {shown(part.source)} {part.kind.says}"
                says = f"{both}. You can't use {sign.text} on them."
                raise LanguageError(says + _QUOTE_HINT * (total.kind is TEXT), part.source, part.at)
            steps.append((sign.text, part.run))
            total = Part(kind, total.run, total.at, f"{total.source} {sign.text} {part.source}")
            sign = self._accept(*signs)
        return total._replace(run=evaluation.calculation(total.run, tuple(steps)))

    def _signed(self) -> Part | Name:
        first = self._peek()
        count = 0
        while self._accept("-"):
            count += 1
        inner = self._primary()
        if not count:
            return inner
        part = self._settled(inner)
        if part.kind not in (NUMBER, TIME):
            says = f"{shown(part.source)} is {part.kind.says}, not a number."
            raise LanguageError(says, part.source, part.at)
        if count % 2 == 0:
            return part
        run = evaluation.calculation(constant(-1), (("*", part.run),))
        return Part(part.kind, run, first.at, f"-{part.source}", part.literal)

    # --- names, values and parentheses ---

    def _primary(self) -> Part | Name:
        token = self._peek(*self._starters())
        self._enter(token.at)
        first = self._next
        part = self._after_dots(self._atom(token))
        self._depth -= 1
        if isinstance(part, Part) and token.sort == "word":
            source = "".join(" " * each.is_spaced + each.text for each in self._tokens[first : self._next])
            self._note_operand(part._replace(source=source.strip()))
        return part

    def _note_operand(self, part: Part) -> None:
        if not (part.literal or self._variables or self._item):
            self._operands.append(part)

    def _starters(self) -> tuple[str, ...]:
        own = FIELDS[self._item[1]] if self._item else ()
        return (*self._variables, *own, *FACTS, *CALLS, "not", "none", *NODE_LETTERS[:3])

    def _atom(self, token: Token) -> Part | Name:
        if token.sort == "word":
            return self._word(self._take())
        if self._accept("("):
            inner = self._any_of()
            self._expect(")", "(")
            return inner
        literal = evaluation.literal(token)
        if literal is None:
            raise self._unexpected("where a fact or value is expected")
        self._take()
        return literal

    def _word(self, token: Token) -> Part | Name:
        word, lower = token.text, token.text.lower()
        if lower == "none" or self._is_ahead(0, "(") or (lower in ("all", "any") and self._is_ahead(1, "in")):
            word = ROLES.get(lower, lower)
            token = token._replace(text=word)
            self._respell(token.at, word)
        self._weight += self._times * _WEIGHTS.get(lower, 1)
        if word in _CONSTANTS:
            kind, value = _CONSTANTS[word]
            return Part(kind, constant(value), token.at, word, True)
        if word in ("all", "any") and self._peek().sort == "word":
            return self._quantified(token)
        if self._accept("("):
            return self._call(token)
        return Name(word, token.at)

    def _after_dots(self, part: Part | Name) -> Part | Name:
        while self._accept("."):
            owner = self._settled(part)
            if owner.kind is STORE:
                part = self._stored_key(owner)
                continue
            fits = (*FIELDS.get(owner.kind, ()), *(("where",) if owner.kind.item else ()))
            token = self._keyword(*fits)
            if token.sort != "word":
                raise self._unexpected(f"after {shown(owner.source + '.')}", fits[:6])
            self._take()
            self._weight += self._times * _WEIGHTS.get(token.text, 1)
            if token.text == "where" and owner.kind.item is not None:
                part = self._where(owner)
            else:
                part = evaluation.dotted(owner, token)
        return part

    # --- names ---

    def _offer_choices(self, left: Part | Name) -> None:
        """Record the words that the left side can equal, for completion."""
        part = self._resolved(left, None) if isinstance(left, Name) else left
        if part is not None:
            self._peek(*(part.kind.choices or ((*NODE_LETTERS[:3], "none") if part.kind is NODE else ())))

    def _side_by_side(self, left: Part | Name, right: Part | Name) -> tuple[Part, Part]:
        """Return both sides of a comparison, with bare words resolved by the other side's kind."""
        if isinstance(left, Name) and isinstance(right, Name):
            other = self._resolved(right, None)
            read = self._as_written if other is not None and other.kind is TEXT else self._resolved
            if other is not None and read(left, None) is None:
                right = self._settled(right)
            else:
                left = self._settled(left)
        if isinstance(left, Name):
            assert isinstance(right, Part)
            return self._settled(left, right.kind), right
        return left, self._settled(right, left.kind)

    def _resolved(self, name: Name, beside: Kind | None) -> Part | None:
        """Return the meaning of a bare word here, or None. Case only matters in text and variables."""
        lower = name.word.lower()
        for word in (name.word, lower, name.word.upper(), _SYNONYMS.get(lower, lower)):
            if (part := self._as_written(Name(word, name.at), beside)) is not None:
                return part
        return None

    def _as_written(self, name: Name, beside: Kind | None) -> Part | None:
        word, at = name
        if beside is not None and beside.choices:
            choice = next((item for item in beside.choices if item in (word, word.replace("_", "-"))), None)
            if choice is not None:
                return Part(beside, constant(choice), at, choice, True)
        if word in self._variables:
            slot, kind = self._variables[word]
            return Part(kind, self._slot_reader(slot), at, word)
        if self._item is not None and word in FIELDS[self._item[1]]:
            slot, kind = self._item
            row = FIELDS[kind][word]
            return Part(row.kind, evaluation.dotted_run(self._slot_reader(slot), row.read), at, word)
        if beside is TEXT:
            return Part(TEXT, constant(word), at, word, True)
        if word in _CONSTANTS:
            return Part(_CONSTANTS[word][0], constant(_CONSTANTS[word][1]), at, word, True)
        if word in FACTS and word not in _ASKED:
            return Part(FACTS[word].kind, FACTS[word].read, at, word)
        letter = word.upper() if beside in (NODE, END) else word
        return Part(NODE, constant(letter), at, letter, True) if letter in _LETTERS else None

    def _settled(self, part: Part | Name, beside: Kind | None = None) -> Part:
        """Return the part, with a bare word resolved. Raises `LanguageError` for an unknown word."""
        if isinstance(part, Part):
            return part
        found = self._resolved(part, beside) or self._refuse(part, beside)
        if found.kind is TEXT and found.literal and _SYNONYMS.get(part.word.lower()) == "none":
            fits = ("none", f'"{part.word}"')
            says = f"{shown(part.word)} can be read two ways. Write none for no value, or {fits[1]} for text."
            raise TwoReadings(says, *part, fits, fits[1])
        if found.source != part.word:
            self._respell(part.at, found.source)
        self._note_operand(found)
        return found

    def _refuse(self, name: Name, beside: Kind | None) -> Part:
        word, at = name
        if beside is not None and beside.choices:
            hint = suggestion(word, beside.choices)
            says = f"{shown(word)} isn't {beside.says}. Use {', '.join(beside.choices)}.{hint}"
            raise LanguageError(says, word, at, beside.choices)
        form = FACTS[word].example if word in _ASKED else CALLS.get(word)
        if form is not None:
            raise LanguageError(f"{word} needs an argument, such as {form}.", word, at, ("(",))
        if beside is NODE:
            fits = (*_ROLES, *_LETTERS)
            hint = suggestion(word, fits)
            says = f"{shown(word)} isn't a node. Use A to {NODE_LETTERS[-1]}, {', '.join(_ROLES)}.{hint}"
            raise LanguageError(says, word, at, fits)
        fits = self._starters()
        hint = suggestion(word, fits) or f" Facts: {', '.join(FACTS)}."
        raise LanguageError(f"There is no fact called {shown(word)}.{hint}", word, at, fits)

    def _slot_reader(self, slot: int) -> Run:
        frame = self._frame
        return lambda facts: frame[slot]

    def _truth(self, part: Part) -> Part:
        """Return the part if it's true or false. Raises `LanguageError` otherwise."""
        if part.kind in (TRUTH, NONE):
            return part
        ending = {NUMBER: "== 1", TIME: "> 2s"}.get(part.kind, "!= none")
        if part.kind.choices:
            ending = f"== {part.kind.choices[0]}"
        says = f"{shown(part.source)} is {part.kind.says}, not true or false. Compare it, for example"
        raise LanguageError(f"{says} {part.source} {ending}.", part.source, part.at, COMPARISONS)

    # --- calls and lists, from after the opening parenthesis ---

    def _call(self, token: Token) -> Part:
        if token.text in ("ever", "always", "held"):
            return self._watch(token)
        if token.text == "count":
            return self._count(token)
        if token.text == "setting":
            return self._setting(token)
        if token.text in ("throughput", "latency"):
            return self._traffic(token)
        known = (*_ASKED, *(name for name in CALLS if name not in ("all", "any")))
        fact = FACTS.get(token.text)
        if fact is None or not (fact.takes or fact.per_shard):
            says = f"There is no function {token.text}(…).{suggestion(token.text, known)}"
            raise LanguageError(says, token.text, token.at, known)
        parts: list[Part] = []
        for kind in fact.takes:
            if parts:
                self._expect(",", f"{token.text}({parts[0].source}")
            parts.append(self._argument(token, kind))
        if fact.per_shard and (not parts or (self._names_shard(fact.kind) and self._accept(","))):
            parts.append(self._shard(token))
        source = f"{token.text}({', '.join(part.source for part in parts)})"
        run = evaluation.application(fact.read, tuple(part.run for part in parts))
        part = Part(fact.kind, run, token.at, source)
        if fact.kind is STORE and self._accept(","):
            part = self._stored_key(part)
        self._expect(")", source[:-1])
        return part

    def _names_shard(self, kind: Kind) -> bool:
        """Return whether a further argument would be a shard. In `store(B, x)`, it's a key."""
        ahead = self._tokens[self._next + 1 : self._next + 3]
        return kind is not STORE or (len(ahead) == 2 and (ahead[0].sort == "number" or ahead[1].text == "("))

    def _shard(self, token: Token) -> Part:
        part = self._settled(self._sum())
        if part.kind is not NUMBER:
            says = f"{token.text}(…) takes a shard's number here, not {part.kind.says}."
            raise LanguageError(says, part.source, part.at, ("0", "1"))
        return part

    def _argument(self, token: Token, kind: Kind) -> Part:
        if kind in (NODE, END):
            self._peek(*NODE_LETTERS[:3], *_ROLES)
        if kind is END and (name := find_actor(self._peek().text)):
            actor = self._take()
            return Part(END, constant(name), actor.at, actor.text, True)
        part = self._settled(self._sum(), NODE if kind is END else kind)
        if kind is END and part.kind is NUMBER and part.literal:
            return part._replace(run=constant(part.source))
        if part.kind not in (NODE if kind is END else kind, NONE):
            example = FACTS[token.text].example
            says = f"{token.text}(…) takes {kind.says}, not {part.kind.says}. Example: {example}."
            raise LanguageError(says, part.source, part.at, _LETTERS if kind in (NODE, END) else ())
        return part

    def _stored_key(self, store: Part) -> Part:
        token = self._peek("x")
        if token.sort not in ("word", "text"):
            raise self._unexpected("where a key is expected", ('"my key"',) if token.sort != "end" else ())
        key = text_of(self._take().text)
        while token.sort == "word" and self._continues_key():
            key += self._take().text + self._take().text
        return evaluation.stored(store, key)

    def _continues_key(self) -> bool:
        """Return whether a colon joins what follows to the key just read, as in `user:1`."""
        ahead = self._tokens[self._next : self._next + 2]
        is_joined = ahead[0].text == ":" and not any(token.is_spaced for token in ahead)
        return is_joined and ahead[1].sort in ("word", "number")

    def _count(self, token: Token) -> Part:
        self._peek(*_LISTS)
        part = self._settled(self._any_of())
        if part.kind.item is None:
            says = f"{shown(part.source)} is {part.kind.says}, not a list. Example: {CALLS['count']}."
            raise LanguageError(says, part.source, part.at, _LISTS)
        self._expect(")", f"count({part.source}")
        run = part.run
        return Part(NUMBER, lambda facts: len(run(facts)), token.at, f"count({part.source})")

    def _watch(self, token: Token) -> Part:
        if self._variables or self._item:
            says = f"Put {token.text}(…) outside all, any and where: {token.text}(any n in nodes: …)."
            raise LanguageError(says, token.text, token.at)
        outside = len(self._operands)
        part = self._truth(self._settled(self._any_of()))
        del self._operands[outside:]  # Their values at the end don't explain what happened earlier.
        source, duration_us = f"{token.text}({part.source}", 0
        if token.text == "held":
            self._expect(",", source)
            time = evaluation.literal(self._peek("1s", "500ms"))
            if time is None or time.kind is not TIME:
                raise self._unexpected("where a time is expected", ("1s",))
            duration_us = read_time(self._take().text) or 0
            source += f", {time.source}"
        self._expect(")", source)
        watch = Watch(token.text, part.run, duration_us)
        self._watched.append(watch)
        return Part(TRUTH, watch.value, token.at, source + ")")

    def _setting(self, token: Token) -> Part:
        word = self._keyword(*SETTINGS)
        if word.sort != "word":
            raise self._unexpected("where a setting's name is expected")
        name = word.text.replace("_", "-")
        if name not in SETTINGS:
            says = f"There is no setting called {shown(word.text)}.{suggestion(name, SETTINGS)}"
            raise LanguageError(says, word.text, word.at, tuple(SETTINGS))
        self._take()
        letter = constant(None)
        if self._accept(","):
            letter = self._argument(token._replace(text="node"), NODE).run
        self._expect(")", f"setting({name}")
        kind = SETTING_KINDS[name]
        return Part(kind, lambda facts: facts.setting(name, letter(facts)), token.at, f"setting({name})")

    def _traffic(self, token: Token) -> Part:
        kind = self._accept("reads", "writes")
        if kind is None:
            raise self._unexpected(f"after {shown(token.text + '(')}", ("reads", "writes"))
        source = f"{token.text}({kind.text}"
        if token.text == "throughput":
            self._expect(")", source)
            return Part(NUMBER, lambda facts: facts.throughput(kind.text), token.at, f"{source})")
        self._expect(",", source)
        share = self._take() if self._keyword("mean", "95%").sort in ("word", "number") else self._peek()
        percent = None if share.text == "mean" else _percent(share.text)
        if share.text != "mean" and percent is None:
            says = "latency(…) takes mean or a percentage from 1% to 100%."
            raise LanguageError(says, share.text or None, share.at, ("mean", "95%"))
        self._expect(")", f"{source}, {share.text}")
        run = methodcaller("latency", kind.text, percent)  # A design case has a method of its own.
        return Part(TIME, run, token.at, f"{source}, {share.text})")

    def _quantified(self, token: Token) -> Part:
        self._enter(token.at)
        variable = self._take()
        if variable.text in (*FACTS, *CALLS, *_CONSTANTS, *_LETTERS, "not", "and", "or", "in"):
            says = f"{shown(variable.text)} already has a meaning. Use another name, such as n."
            raise LanguageError(says, variable.text, variable.at, ("n",))
        self._expect("in", f"{token.text} {variable.text}")
        self._peek(*_LISTS)
        group = self._settled(self._primary())
        if group.kind.item is None:
            says = f"{shown(group.source)} is {group.kind.says}, not a list."
            raise LanguageError(says, group.source, group.at, _LISTS)
        source = f"{token.text} {variable.text} in {group.source}"
        self._expect(":", source)
        slot, outer = self._new_slot(), self._variables
        self._variables = {**outer, variable.text: (slot, group.kind.item)}
        body = self._asked_of_each(group)
        self._variables = outer
        self._depth -= 1
        run = evaluation.loop(self._frame, slot, group.run, body.run, token.text == "all")
        return Part(TRUTH, run, token.at, f"{source}: {body.source}")

    def _where(self, owner: Part) -> Part:
        assert owner.kind.item is not None
        self._expect("(", f"{owner.source}.where")
        slot, outer = self._new_slot(), self._item
        self._item = (slot, owner.kind.item)
        body = self._asked_of_each(owner)
        self._item = outer
        source = f"{owner.source}.where({body.source}"
        self._expect(")", source)
        run = evaluation.selection(self._frame, slot, owner.run, body.run)
        return Part(owner.kind, run, owner.at, source + ")")

    def _asked_of_each(self, group: Part) -> Part:
        """Read a condition that is evaluated for every item of a list."""
        outer = self._times
        self._times *= _ITEMS[group.kind]
        body = self._truth(self._settled(self._any_of()))
        self._times = outer
        return body

    def _new_slot(self) -> int:
        self._frame.append(None)
        return len(self._frame) - 1


def _percent(text: str) -> float | None:
    """Return the number in `95%`, or None if it isn't a percentage."""
    try:
        percent = float(text.removesuffix("%")) if text.endswith("%") else 0.0
    except ValueError:
        return None
    return percent if 1 <= percent <= 100 else None


def _recompiled(text: str, memory: list[tuple[bool, int | None]]) -> Expression:
    """Return a copied expression, with what its `ever`, `always` and `held` parts remember."""
    expression = compile_expression(text)
    for watch, (latched, since_us) in zip(expression.watched, memory, strict=True):
        watch.latched, watch.since_us = latched, since_us
    return expression


def _reduced(expression: Expression) -> tuple[Callable[..., Expression], tuple[Any, ...]]:
    return _recompiled, (expression.text, [(each.latched, each.since_us) for each in expression.watched])


copyreg.pickle(Expression, _reduced)
# Closures can't be copied, but the text says it all.
