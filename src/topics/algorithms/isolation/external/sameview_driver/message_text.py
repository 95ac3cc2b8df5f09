"""Writes and reads Byzantine messages as short Python expressions, such as `(vote,{0,1})`.

A word that names nothing in the user's module is a string. If no such expression gives exactly the
same message, for example because two parts are the same list, the text is `raw(…)` with the tree
from `values.py`. Text is parsed but never compiled, and it can only use what `names.py` lists.
"""

from __future__ import annotations

import ast
import contextlib
import dataclasses
import enum
import keyword
import math
from collections.abc import Iterable
from typing import Any

from . import values
from .load import signature
from .names import Names
from .values import Constants, Freezer, Thawer, Tree

RAW, NO_MESSAGE = "raw", "nothing"
LITERAL_TAGS = (values.PURE, values.PURE_DICT, values.BOOL, values.FLOAT, values.ALIAS)
ESCAPES = {"'": r"\'", '"': r"\x22", "%": r"\x25", "“": r"\u201c", "”": r"\u201d", "„": r"\u201e"}
"""A single quote, and the characters that cmd or PowerShell change even in a quoted argument."""


class NoText(Exception):
    """A message cannot be written, or a text cannot be read. The argument says why."""


class MessageText:
    """Converts between text and trees: the tagged tuples whose layouts `values.Tree` lists."""

    def __init__(self, names: Names, constants: Constants) -> None:
        self.names, self.constants = names, constants

    def write(self, tree: Tree) -> str:
        """The short form if it reads back as the same tree, and otherwise the raw form."""
        # Reading calls the user's constructors, which may raise anything.
        with contextlib.suppress(Exception):
            text = self.expression(tree)
            if self.read(text) == tree:
                return text
        try:
            text = f"{RAW}({self.raw(tree)})"
            if self.read(text) == tree:
                return text
        except (RecursionError, MemoryError, SyntaxError):
            raise NoText("data that is nested too deeply") from None
        raise NoText("an object without a unique name")

    def read(self, text: str) -> Tree:
        node = ast.parse(text, mode="eval").body
        if isinstance(node, ast.Call) and ast.unparse(node.func) == RAW and len(node.args) == 1:
            with contextlib.suppress(NoText, LookupError, TypeError, ValueError, AttributeError):
                tree = self.tree(node.args[0])
                Thawer(self.constants).thaw(tree)
                return tree
            # It is not a valid tree, but the user's module may have its own class named `raw`.
            if RAW not in self.names.objects:
                raise NoText(f"{RAW}(…) must be copied from a counterexample of this algorithm")
        return Freezer(self.constants, is_message=True).freeze(self.value(node))

    def expression(self, tree: Tree) -> str:
        """The short form of a tree. It may lose details, which `write` checks."""
        if type(tree) is not tuple:
            return tree if self.is_bare(tree) else literal(tree)
        tag, *parts = tree
        if tag == values.CONSTANT:
            return self.name(self.constants.at(parts[0]))
        if tag == values.BOOL:
            return repr(parts[0])
        if tag == values.FLOAT:
            number = float.fromhex(parts[0])
            return repr(number) if math.isfinite(number) else f"float('{number}')"
        if tag in (values.DICT, values.PURE_DICT):
            return self.dictionary(pairs_of(tree))
        if tag in (values.NAMED_TUPLE, values.INSTANCE):
            return self.instance(tree)
        if tag == values.REDUCED:
            return self.reduced(tree)
        if tag not in (values.TUPLE, values.PURE, values.LIST, values.SET, values.FROZENSET):
            raise NoText("it has no short form")
        items = [self.expression(it) for it in items_of(tree)]
        if tag in (values.TUPLE, values.PURE):
            return parenthesised(items)
        if tag == values.LIST:
            return f"[{','.join(items)}]"
        members = f"{{{','.join(items)}}}" if items else ""
        return f"frozenset({members})" if tag == values.FROZENSET else members or "set()"

    def is_bare(self, atom: object) -> bool:
        """Whether the atom is a string that can be written without quotes."""
        if not (isinstance(atom, str) and atom.isascii() and atom.isidentifier()):
            return False
        return not (keyword.iskeyword(atom) or atom == NO_MESSAGE or atom in self.names.objects)

    def dictionary(self, pairs: Iterable[tuple[Tree, Tree]]) -> str:
        return f"{{{','.join(f'{self.expression(k)}:{self.expression(v)}' for k, v in pairs)}}}"

    def instance(self, tree: Tree) -> str:
        tag, kind, *parts = tree
        if tag == values.NAMED_TUPLE:
            fields = list(zip(Thawer(self.constants).thaw(kind)._fields, parts))
        else:
            # The parts are the `__dict__` or None, followed by each slot's name and value.
            fields = [*pairs_of(parts[0] or (values.DICT,)), *zip(parts[1::2], parts[2::2])]
        arguments = ",".join(f"{name}={self.expression(it)}" for name, it in fields)
        return f"{self.expression(kind)}({arguments})"

    def reduced(self, tree: Tree) -> str:
        """Writes an object from the copy protocol as a call, such as `deque([0,1])`."""
        _, make, arguments, _, items, pairs, _ = tree
        parts = [self.expression(it) for it in items_of(arguments)]
        if Thawer(self.constants).thaw(make) is values.container_of:
            # For a subclass of a container, these are the class and the content.
            return f"{parts[0]}({parts[1]})"
        if items_of(items):
            parts.append(self.expression((values.LIST, *items_of(items))))
        if items_of(pairs):
            parts.append(self.dictionary(map(items_of, items_of(pairs))))
        return f"{self.expression(make)}({','.join(parts)})"

    def raw(self, tree: Tree) -> str:
        """The tree itself as nested tuples, with names in place of constants."""
        if type(tree) is not tuple or tree[0] in LITERAL_TAGS:
            return literal(tree)
        if tree[0] == values.CONSTANT:
            return self.name(self.constants.at(tree[1]))
        return parenthesised([self.raw(it) for it in tree])

    def name(self, constant: object) -> str:
        if isinstance(constant, enum.Flag) and constant.name not in type(constant).__members__:
            return f"{self.name(type(constant))}({constant.value})"
        if id(constant) not in self.names.names:
            raise NoText(f"the object {getattr(constant, '__name__', type(constant).__name__)}")
        return self.names.names[id(constant)]

    def tree(self, node: ast.expr) -> Tree:
        """The inverse of `raw`."""
        if isinstance(node, ast.Tuple):
            return tuple(self.tree(it) for it in node.elts)
        is_literal = isinstance(node, (ast.Constant, ast.UnaryOp))
        return self.value(node) if is_literal else self.constants.add(self.value(node))

    def value(self, node: ast.expr | None) -> Any:
        """Evaluates the short form. The parser gives None as the key of `**x` in a dict."""
        if isinstance(node, ast.Constant):
            return node.value
        if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.USub):
            return -self.value(node.operand)
        if isinstance(node, ast.Dict):
            return {self.value(k): self.value(v) for k, v in zip(node.keys, node.values)}
        if isinstance(node, (ast.Tuple, ast.List, ast.Set)):
            items = [self.value(it) for it in node.elts]
            if isinstance(node, ast.Set):
                return set(Thawer(self.constants).insertion_order(items))
            return items if isinstance(node, ast.List) else tuple(items)
        if isinstance(node, ast.Name):
            return self.names.objects.get(node.id, node.id)
        if isinstance(node, ast.Call):
            return self.construct(node)
        text = ast.unparse(node) if node else "**"
        if text not in self.names.objects:
            raise NoText(f"{text} is not a literal or a name from the algorithm's file")
        return self.names.objects[text]

    def construct(self, node: ast.Call) -> object:
        kind: Any = self.names.objects.get(ast.unparse(node.func))
        if not isinstance(kind, type):
            raise NoText(f"{ast.unparse(node.func)} is not a class from the algorithm's file")
        arguments = [self.value(it) for it in node.args]
        fields = {it.arg or "**": self.value(it.value) for it in node.keywords}
        if arguments or not takes_attributes(kind, fields):
            return kind(*arguments, **fields)
        value: object = object.__new__(kind)
        for name, content in fields.items():
            object.__setattr__(value, name, content)
        return value


def takes_attributes(kind: type, fields: dict[str, object]) -> bool:
    """Whether keywords name attributes, as in a trace, rather than the constructor's parameters."""
    if dataclasses.is_dataclass(kind) or not values.is_plain_class(kind):
        return False
    try:
        signature(kind).bind(**fields)
    except (TypeError, ValueError):
        return bool(fields)
    return False


def items_of(tree: Tree) -> Any:
    """The trees of the items in a tuple, list or set."""
    return [pure(it) for it in tree[1]] if tree[0] == values.PURE else tree[1:]


def pairs_of(tree: Tree) -> Iterable[tuple[Tree, Tree]]:
    if tree[0] == values.PURE_DICT:
        return zip(map(pure, tree[1]), map(pure, tree[2]))
    return zip(tree[1::2], tree[2::2])


def pure(value: object) -> Tree:
    """The tree of an item of PURE or PURE_DICT, which store nested tuples without tags."""
    return (values.PURE, value) if type(value) is tuple else value


def parenthesised(items: list[str]) -> str:
    return f"({','.join(items)}{',' * (len(items) == 1)})"


def literal(value: object) -> str:
    """Like `repr`, but without spaces, and always with single quotes."""
    if isinstance(value, tuple):
        return parenthesised([literal(it) for it in value])
    if isinstance(value, str):
        return f"'{''.join(ESCAPES.get(it, repr(it)[1:-1]) for it in value)}'"
    if isinstance(value, bytes):
        return f"b'{''.join(ESCAPES.get(chr(it), ascii(chr(it))[1:-1]) for it in value)}'"
    # Python limits the length of decimal numbers.
    return hex(value) if isinstance(value, int) and value.bit_length() > 2000 else repr(value)
