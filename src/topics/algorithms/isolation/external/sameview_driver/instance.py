"""A process's own instance of the user's modules, as if it ran in its own Python.

The original is the first import of those modules, which a search uses for all processes. Constants
are objects that are numbered instead of copied, such as classes (see `values.py`).
"""

from __future__ import annotations

import contextlib
import enum
import sys
import types
from collections import deque
from collections.abc import Iterator
from typing import Any

from .importer import is_user_module, run_file
from .load import Definition, roles_in
from .names import Names
from .printed import unprinted
from .shared import IMMUTABLE, content_of, random_state
from .values import Constants, Tree, Uncopyable


class Instance:
    """Runs the user's file again, with new copies of the helper modules that it imports."""

    def __init__(self, algorithm: Definition, original: Names, constants: Constants) -> None:
        self.original = original
        self.modules: dict[str, types.ModuleType] = {}
        random = random_state()
        with self.active(), unprinted():
            self.module = run_file(algorithm.module.__name__, algorithm.path)
        if random:
            sys.modules["random"].setstate(random)
        self.kind = getattr(self.module, algorithm.name)
        self.algorithm = algorithm
        self.all_modules = [self.module, *self.modules.values()]
        self.names = Names(self.all_modules)
        self.constants = OwnConstants(constants, original, self.names)

    def function(self, name: str, original: object) -> Any:
        """This instance's version of a function in the class or in the module."""
        if original is None:
            return None
        algorithm = self.algorithm
        if getattr(algorithm.kind, name, None) == original:
            return getattr(self.kind, name)
        is_in_role = getattr(algorithm.holder, name, None) == original
        return getattr(roles_in(self.module)[0] if is_in_role else self.module, name)

    @contextlib.contextmanager
    def active(self) -> Iterator[None]:
        """Makes an import statement find this instance's modules."""
        names = {it.__name__ for it in self.original.modules} & sys.modules.keys()
        hidden = {name: sys.modules.pop(name) for name in names}
        sys.modules.update(self.modules)
        count = len(sys.modules)
        try:
            yield
        finally:
            if len(sys.modules) != count:
                added = list(sys.modules.items())[count:]
                self.modules.update(it for it in added if is_user_module(it[1]))
            for name in self.modules:
                sys.modules.pop(name, None)
            sys.modules.update(hidden)


class OwnConstants(Constants):
    """Gives an instance's classes and constants the numbers of the original's with the same name.

    So a message refers to them by name, as a pickle does, and its receiver gets its own.
    `shared` numbers the original's objects, and `original` and `own` list each import's objects
    by name.
    """

    def __init__(self, shared: Constants, original: Names, own: Names) -> None:
        super().__init__()
        self.shared = shared
        self.numbers = dict(shared.numbers)
        self.by_number: dict[int, object] = {}
        """This instance's version of each shared constant that has one."""
        self.contents: list[tuple[object, object]] = []
        """The mutable constants, each with its initial content."""
        namespaces = {id(vars(it)) for it in original.modules}
        for name, value in own.objects.items():
            twin = original.objects.get(name, value)
            is_constant = id(twin) in shared.numbers or id(twin) in namespaces
            is_alike = type(twin).__qualname__ == type(value).__qualname__
            if twin is not value and is_constant and is_alike and type(value) not in IMMUTABLE:
                # The tree of a constant is a tag followed by its number.
                self.pair(value, shared.add(twin)[1])

    def pair(self, value: object, number: int) -> None:
        """Makes `value` this instance's version of the shared constant `number`."""
        self.numbers.setdefault(id(value), number)
        self.by_number.setdefault(number, value)
        is_code = callable(value) or isinstance(value, (enum.Enum, types.ModuleType))
        if not is_code and (hasattr(value, "__dict__") or isinstance(value, deque)):
            with contextlib.suppress(Uncopyable, RecursionError):
                self.contents.append((value, content_of(value)))

    def forget_changed(self) -> None:
        """An object that the process has changed is no constant, so a message must copy it."""
        for value, content in self.contents:
            if content_of(value) != content:
                self.numbers.pop(id(value), None)

    def add(self, value: object) -> Tree:
        """Encodes one of this instance's constants as its twin in the original."""
        if id(value) in self.numbers:
            return self.shared.add(self.shared.at(self.numbers[id(value)]))
        # Combined flags, such as A | B, have no name, so the original's class builds their twin.
        if isinstance(value, enum.Enum) and id(type(value)) in self.numbers:
            original_class = self.shared.at(self.numbers[id(type(value))])
            return self.shared.add(original_class(value.value))
        return self.shared.add(value)

    def add_tuple_class(self, kind: Any) -> Tree:
        return self.add(kind) if id(kind) in self.numbers else self.shared.add_tuple_class(kind)

    def at(self, number: int) -> Any:
        """The inverse of `add`, which rebuilds combined flags with this instance's class."""
        value = self.by_number.get(number, self.shared.at(number))
        if number in self.by_number or not isinstance(value, enum.Enum):
            return value
        own_class = self.at(self.shared.add(type(value))[1])
        return own_class(value.value)
