"""Makes every small change of a few kinds to Python source that's given as text."""

from __future__ import annotations

import ast
from collections import Counter
from collections.abc import Iterator
from copy import copy
from typing import Any

OPERATORS: dict[type, tuple[type, ...]] = {
    ast.Lt: (ast.LtE, ast.NotEq), ast.LtE: (ast.Lt, ast.Eq), ast.Gt: (ast.GtE, ast.NotEq),
    ast.GtE: (ast.Gt, ast.Eq), ast.Eq: (ast.LtE, ast.GtE), ast.NotEq: (ast.Lt, ast.Gt), ast.In: (ast.NotIn,),
    ast.Add: (ast.Sub,), ast.Sub: (ast.Add,), ast.And: (ast.Or,), ast.Or: (ast.And,),
}  # fmt: skip
FUNCTIONS = {"min": "max", "max": "min", "all": "any", "any": "all"}
FIXED = {"request.key": "x", "self.epoch": 1}
"""Expressions that have this value in the simplest runs."""
DELETABLE = ast.Assign | ast.AugAssign | ast.Delete | ast.Return | ast.Expr


def mutants(source: str) -> dict[str, str]:
    """Return the different sources with one change each, by names such as `on_tick: a < b → a <= b`."""
    tree = ast.parse(source)
    seen, names, found = {ast.unparse(tree)}, Counter[str](), {}
    for function in [each for each in ast.walk(tree) if isinstance(each, ast.FunctionDef)]:
        for old, new in _mutate(function):
            if (text := ast.unparse(ast.fix_missing_locations(tree))) not in seen:
                seen.add(text)
                names[name := f"{function.name}: {old} → {new}"] += 1
                found[name if names[name] == 1 else f"{name} ({names[name]})"] = text
    return found


def _mutate(parent: ast.AST) -> Iterator[tuple[str, str]]:
    """Make each change below a node in place, yield its code before and after, and undo it."""
    for field, value in ast.iter_fields(parent):
        for place, child in enumerate(value if isinstance(value, list) else [value]):
            if not isinstance(child, ast.AST):
                continue
            is_small = isinstance(child, ast.Constant | ast.Attribute | ast.Slice)
            old = _first_line(parent if is_small else child)
            is_condition = field in ("test", "ifs")
            for new in (*_variants(child), *map(ast.Constant, (True, False) if is_condition else ())):
                setattr(parent, field, new if child is value else [*value[:place], new, *value[place + 1 :]])
                yield old, _first_line(parent if is_small else new)
            setattr(parent, field, value)
            yield from _mutate(child)


def _first_line(node: ast.AST) -> str:
    return ast.unparse(ast.fix_missing_locations(node)).strip().partition("\n")[0]


def _with(node: ast.AST, **fields: Any) -> ast.AST:
    vars(changed := copy(node)).update(fields)
    return changed


def _variants(node: ast.AST) -> Iterator[ast.AST]:
    if isinstance(node, DELETABLE):
        yield ast.Pass()
    match node:
        case ast.Assign(targets=[ast.Tuple(elts=targets)], value=ast.Tuple(elts=values)):
            for place in range(len(targets)):
                left, right = (ast.Tuple(each[:place] + each[place + 1 :]) for each in (targets, values))
                yield _with(node, targets=[left], value=right)
        case ast.Compare(ops=[operator]):
            yield from (_with(node, ops=[each()]) for each in OPERATORS.get(type(operator), ()))
        case ast.BinOp() | ast.BoolOp() | ast.AugAssign():
            yield from (_with(node, op=each()) for each in OPERATORS.get(type(node.op), ()))
            yield from (node.left, node.right) if isinstance(node, ast.BinOp) else getattr(node, "values", ())
        case ast.UnaryOp():
            yield node.operand
        case ast.Constant(value=bool(value)):
            yield ast.Constant(not value)
        case ast.Constant(value=int(value)):
            yield from map(ast.Constant, (value - 1, value + 1))
        case ast.Slice():
            yield from (_with(node, lower=None), _with(node, upper=None))
        case ast.While():
            yield ast.If(node.test, node.body, [])
        case ast.For():
            yield _with(node, iter=ast.parse(f"[*{ast.unparse(node.iter).join('()')}][:1]", mode="eval").body)
        case ast.Call(func=ast.Name(id="len")):
            yield from (ast.BinOp(node, each(), ast.Constant(1)) for each in (ast.Sub, ast.Add))
        case ast.Call(func=ast.Name(id=name)) if name in FUNCTIONS:
            yield _with(node, func=ast.Name(FUNCTIONS[name]))
            yield from node.args if len(node.args) == 2 else ()
        case ast.Attribute(ctx=ast.Load()) if ast.unparse(node) in FIXED:
            yield ast.Constant(FIXED[ast.unparse(node)])
