"""Copies the values that a search uses again and again, in about a third of a `Thawer`'s time.

A tree is the hashable form of a value. Freezing converts a value to its tree, and thawing builds a
new copy from it (see `values.py`).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from . import values
from .values import Constants, Thawer, Tree

Make = Callable[[], Any]

UNCOPIED = (values.PURE, values.BOOL, values.FLOAT, values.CONSTANT)
MAX_KEPT = 4096


class Unsupported(Exception):
    """The tree has a part that only a `Thawer` can build, such as an alias."""


class Copier:
    """Compiles a tree into a function when it is asked for the second time."""

    def __init__(self, constants: Constants) -> None:
        self.constants = constants
        self.seen: set[int] = set()
        self.makers: dict[int, Make | None] = {}

    def maker(self, number: int, tree: Tree) -> Make | None:
        """A function that returns a new copy on each call, or None if a `Thawer` must do it."""
        if number in self.makers:
            return self.makers[number]
        if len(self.seen) >= MAX_KEPT:
            self.seen.clear()
            self.makers.clear()
        if number in self.seen:
            try:
                self.makers[number] = self.compiled(tree)
            except (Unsupported, RecursionError):
                self.makers[number] = None
        self.seen.add(number)
        return self.makers.get(number)

    def compiled(self, tree: Tree) -> Make:
        if not needs_copy(tree):
            value = Thawer(self.constants).thaw(tree)
            return lambda: value
        tag, *parts = tree
        if tag == values.PURE_DICT:
            return dict(zip(*parts)).copy
        if tag == values.DICT and all(map(is_plain_key, parts[::2])):
            keys = Thawer(self.constants).each(parts[::2])
            return self.filling(dict.fromkeys(keys), list(zip(keys, parts[1::2])))
        if tag in (values.LIST, values.TUPLE):
            items = self.filling([None] * len(parts), list(enumerate(parts)))
            return items if tag == values.LIST else lambda: tuple(items())
        if tag == values.SET and all(map(is_plain_key, parts)):
            thawer = Thawer(self.constants)
            order = thawer.insertion_order(thawer.each(parts))
            # The caller must learn from a `Thawer` that a copy has another order.
            if not thawer.is_reordered:
                return lambda: set(order)
        if tag == values.INSTANCE and len(parts) == 2 and parts[1] is not None:
            return instance_of(Thawer(self.constants).thaw(parts[0]), self.compiled(parts[1]))
        raise Unsupported

    def filling(self, template: Any, parts: list[tuple[Any, Tree]]) -> Make:
        """Copies a list or dict that has the unchanging parts, and then makes the others."""
        makers = [(key, self.compiled(part)) for key, part in parts if needs_copy(part)]
        for key, part in parts:
            if not needs_copy(part):
                template[key] = Thawer(self.constants).thaw(part)

        def make() -> object:
            result = template.copy()
            for key, make_part in makers:
                result[key] = make_part()
            return result

        return make if makers else template.copy


def needs_copy(tree: Tree) -> bool:
    # Code can tell two NaNs apart, so each copy gets its own.
    return type(tree) is tuple and (tree[0] not in UNCOPIED or tree == (values.FLOAT, "nan"))


def is_plain_key(tree: Tree) -> bool:
    return type(tree) is not tuple or tree[0] == values.PURE


def instance_of(kind: type, fields: Make) -> Make:
    def make() -> object:
        value: object = object.__new__(kind)
        object.__setattr__(value, "__dict__", fields())
        return value

    return make
