"""Finds the variables that get a new value each time the user's file runs, such as a random key."""

from __future__ import annotations

import contextlib
import types
from collections.abc import Iterable, Iterator

from .shared import is_internal
from .values import Constants, Freezer, Thawer, Tree, Uncopyable

Place = tuple[str, str, str]
"""A module, a class or the empty string, and a variable."""


class ImportedValues:
    """The plain data in the variables of some modules and their classes, just after the import."""

    def __init__(self, modules: Iterable[types.ModuleType]) -> None:
        self.trees: dict[Place, Tree] = {}
        for (module, kind), owner in owners(modules):
            for name, value in vars(owner).items():
                constants = Constants()
                with contextlib.suppress(Uncopyable, RecursionError):
                    is_data = not is_internal(name) and not callable(value)
                    tree = Freezer(constants).freeze(value) if is_data else None
                    # Classes and functions are new in each import, so they cannot be compared.
                    if is_data and not constants.objects:
                        self.trees[module, kind, name] = tree

    def differing(self, other: ImportedValues) -> list[Place]:
        return [it for it, tree in self.trees.items() if other.trees.get(it, tree) != tree]

    def copy_to(self, modules: Iterable[types.ModuleType], places: list[Place]) -> None:
        """Gives another import of the same modules these values."""
        by_name = dict(owners(modules))
        for place in places:
            setattr(by_name[place[:2]], place[2], Thawer(Constants()).thaw(self.trees[place]))


def name_of(place: Place) -> str:
    return ".".join(filter(None, place[1:]))


def owners(modules: Iterable[types.ModuleType]) -> Iterator[tuple[tuple[str, str], object]]:
    for module in modules:
        yield (module.__name__, ""), module
        for name, value in vars(module).items():
            if isinstance(value, type) and value.__module__ == module.__name__:
                yield (module.__name__, name), value
