"""Numbers states and messages, and makes copies and texts of them.

A tree is the hashable form of a value. Freezing converts a value to its tree, and thawing builds a
new copy from it (see `values.py`).
"""

from __future__ import annotations

import contextlib
import reprlib
from collections.abc import Callable, Iterator
from typing import Any

from .copier import Copier
from .failure import Failure, raised
from .values import Constants, Freezer, Thawer, Tree, Uncopyable, slots_of

PLAIN_DATA = "use a list, set, dict or ordinary object instead, such as list(…)"
MAX_SHOWN = 10_000


class Store:
    """Equal values get the same number."""

    def __init__(self) -> None:
        self.constants = Constants()
        self.trees: list[Tree] = []
        self._numbers: dict[Tree, int] = {}
        self._copier = Copier(self.constants)

    def number(self, tree: Tree) -> int:
        number = self._numbers.setdefault(tree, len(self.trees))
        if number == len(self.trees):
            self.trees.append(tree)
        return number

    def number_of_message(self, tree: Tree) -> int:
        """Like `number`, but blames the sender if no receiver could get a copy."""
        if tree not in self._numbers:
            try:
                thawed(tree, self.constants)
            except Failure as failure:
                raise Failure(
                    "message", "an object that cannot be copied", failure.reason
                ) from None
        return self.number(tree)

    def copy(self, number: int, thawer: Thawer | None = None) -> Any:
        tree = self.trees[number]
        if type(tree) is not tuple:
            return tree
        try:
            make = self._copier.maker(number, tree)
            return make() if make else (thawer or Thawer(self.constants)).thaw(tree)
        except Exception as error:
            raise not_rebuilt(error) from None


def thawed(tree: Tree, constants: Constants) -> Any:
    try:
        return Thawer(constants).thaw(tree)
    except Exception as error:
        raise not_rebuilt(error) from None


def not_rebuilt(error: Exception) -> Failure:
    """Rebuilding a value can run the user's `__hash__` or `__setstate__`, but not a method."""
    reason = f"sameview cannot copy one of its objects ({raised(error).reason})"
    return Failure("not-comparable", reason, PLAIN_DATA)


def frozen(value: object, constants: Constants, is_message: bool = False) -> Tree:
    try:
        return Freezer(constants, is_message).freeze(value)
    except (Uncopyable, RecursionError) as error:
        is_deep = isinstance(error, RecursionError)
        what = "data that is nested too deeply" if is_deep else f"a {error} object"
    if is_message:
        raise Failure("message", f"{what}, which cannot be copied", PLAIN_DATA)
    reason = f"{holder_in(value, constants)} holds {what}, which cannot be copied"
    raise Failure("not-comparable", reason, PLAIN_DATA)


def holder_in(state: object, constants: Constants) -> str:
    """Names the first attribute of a state that cannot be copied."""
    for name, value in {**getattr(state, "__dict__", {}), **slots_of(state)}.items():
        freezer = Freezer(constants)
        # An attribute that refers back to the process is not to blame for the others.
        freezer.remember(state)
        try:
            freezer.freeze(value)
        except (Uncopyable, RecursionError):
            return f"self.{name}"
    return "a state"


def shown(value: object, show: Callable[[Any], object] | None, classes: list[Any]) -> str:
    """The text from the user's `show`, or `repr` if that fails, as it may on a forged message."""
    if show is not None:
        with contextlib.suppress(Exception):
            return str(show(value))[:MAX_SHOWN]
    with fields_in_repr(classes):
        try:
            return repr(value)[:MAX_SHOWN]
        except Exception:
            return f"an unprintable {type(value).__name__}"


@contextlib.contextmanager
def fields_in_repr(classes: list[Any]) -> Iterator[None]:
    """Makes classes without a `__repr__` print like dataclasses, rather than as addresses."""
    bare = [it for it in classes if it.__repr__ is object.__repr__]
    for kind in bare:
        kind.__repr__ = show_fields
    try:
        yield
    finally:
        for kind in bare:
            del kind.__repr__


@reprlib.recursive_repr()
def show_fields(value: object) -> str:
    fields = {**getattr(value, "__dict__", {}), **slots_of(value)}
    return f"{type(value).__name__}({', '.join(f'{k}={v!r}' for k, v in fields.items())})"
