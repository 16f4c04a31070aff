"""Arithmetic on the values that a sweep varies. Formulas are parsed, never run as Python."""

from __future__ import annotations

import ast
import math
import operator
import re
from collections.abc import Callable, Mapping
from typing import Any

from server.simulator.cluster.commands import CommandRefused

NAME = re.compile(r"[A-Za-z_]\w*(?:-[A-Za-z]+)*")
NUMBER_MAX = 1e15
CHARACTERS_MAX = 200
_FUNCTIONS: dict[str, Callable[..., float]] = {"min": min, "max": max, "exp": math.exp, "ln": math.log}
_OPERATORS: dict[type[ast.operator], Callable[[float, float], float]] = {
    ast.Add: operator.add, ast.Sub: operator.sub, ast.Mult: operator.mul, ast.Div: operator.truediv,
}  # fmt: skip

Values = Mapping[str, str | float]
"""One value for each varied name."""


def is_number(value: Any) -> bool:
    """Return whether a value is a number of a usable size."""
    return type(value) in (int, float) and abs(value) < NUMBER_MAX


def calculate(formula: str, values: Values) -> float:
    """Return the value of a formula such as `1000 / (100 - rate)`. Raises `CommandRefused`."""

    def fill(name: re.Match[str]) -> str:
        if name[0] in _FUNCTIONS:
            return name[0]
        if not is_number(values.get(name[0])):
            raise CommandRefused(f"A formula can't use {name[0]}: vary doesn't list numbers for it.")
        return f"({values[name[0]]})"

    if len(formula) > CHARACTERS_MAX:
        raise CommandRefused(f"A formula is too long. The limit is {CHARACTERS_MAX} characters.")
    filled = NAME.sub(fill, formula.strip())
    try:
        result = _evaluate(ast.parse(filled, mode="eval").body)
    except (SyntaxError, TypeError):
        raise CommandRefused(
            f"{formula!r} isn't a formula. Use numbers, varied names, + - * / and {', '.join(_FUNCTIONS)}."
        ) from None
    except (ArithmeticError, ValueError):
        result = math.nan
    if not is_number(result):
        raise CommandRefused(f"The result of {formula!r} is undefined or too large.")
    return result


def _evaluate(part: ast.expr) -> float:
    match part:
        case ast.Constant(int() | float() as number):
            return number
        case ast.UnaryOp(ast.USub(), operand):
            return -_evaluate(operand)
        case ast.BinOp(left, sign, right) if type(sign) in _OPERATORS:
            return _OPERATORS[type(sign)](_evaluate(left), _evaluate(right))
        case ast.Call(ast.Name(name), arguments, []) if name in _FUNCTIONS:
            return _FUNCTIONS[name](*map(_evaluate, arguments))
    raise SyntaxError
