"""Names the objects that a message refers to without copying them, such as classes and enums.

A name is the object's path from the user's module, so it is the same in every Python process. Text
can only refer to what is listed here, which leaves out library functions such as `os.system`.
"""

from __future__ import annotations

import contextlib
import enum
import functools
import importlib.util
import math
import sys
import types
from collections import deque
from collections.abc import Iterator
from typing import Any

from .importer import STANDARD_LIBRARY
from .shared import COLLECTIONS, IMMUTABLE, is_internal
from .values import cell_contents, slots_of

LIBRARY = {
    "builtins": "bool bytearray bytes complex dict float frozenset int list object range set "
    "slice str tuple max min len sum",
    "collections": "ChainMap Counter OrderedDict UserDict UserList defaultdict deque",
    "copyreg": "__newobj__ __newobj_ex__ _reconstructor",
    "array": "array _array_reconstructor",
    "datetime": "date datetime time timedelta timezone",
    "decimal": "Decimal",
    "fractions": "Fraction",
    "functools": "partial",
    "random": "Random",
    "types": "MethodType SimpleNamespace",
    "uuid": "UUID",
    "sameview_driver.values": "container_of",
    "numpy": "dtype ndarray",
    "numpy.core.multiarray": "_reconstruct scalar",
    "numpy._core.multiarray": "_reconstruct scalar",
}
"""The library types that a message can contain, and the functions that rebuild them."""

SHORT = ("builtins", "collections", "decimal", "fractions")
"""The modules whose types need no prefix."""


class Names:
    def __init__(self, modules: list[types.ModuleType]) -> None:
        """The first module is the user's main file."""
        self.modules = modules
        self.objects: dict[str, object] = {}
        self.names: dict[int, str] = {}
        library = dict(library_objects())
        self.trusted = set(map(id, library.values()))
        # The prefix keeps a bare word such as `vote` a string, even if a function has that name.
        pending = deque(
            (f"module.{name}" if isinstance(it, types.FunctionType) else name, it)
            for name, it in vars(modules[0]).items()
            if not is_internal(name)
        )
        pending += [("inf", math.inf), ("nan", math.nan), *library.items()]
        pending += [(f"module.{it.__name__}", it) for it in modules[1:]]
        pending.append(("module.__self__", modules[0]))
        while pending:
            name, value = pending.popleft()
            if name in self.objects or not self.is_allowed(value):
                continue
            self.objects[name] = value
            if type(value) not in IMMUTABLE and id(value) not in self.names:
                self.names[id(value)] = name
                pending += [(name + step, part) for step, part in self.parts(value)]

    def is_own(self, value: object) -> bool:
        """Whether the user's code defines this class or function, or this object's class."""
        return any(getattr(value, "__module__", None) == it.__name__ for it in self.modules)

    def is_allowed(self, value: object) -> bool:
        if not callable(value) or isinstance(value, (enum.EnumMeta, staticmethod)):
            return True
        return id(value) in self.trusted or self.is_own(value)

    def parts(self, value: Any) -> Iterator[tuple[str, object]]:
        """The objects that a value refers to, each with the text that selects it."""
        fields: dict[str, object] = {}
        if isinstance(value, COLLECTIONS) and all(value is not vars(it) for it in self.modules):
            is_dict = isinstance(value, dict)
            yield from ((f"{'.keys' * is_dict}[{i}]", it) for i, it in enumerate(value))
            values = value.values() if isinstance(value, dict) else ()
            yield from ((f".values[{i}]", it) for i, it in enumerate(values))
        if isinstance(value, types.ModuleType):
            if value in self.modules:
                yield ".__dict__", vars(value)
                fields = {k: it for k, it in vars(value).items() if not is_internal(k)}
        elif isinstance(value, enum.EnumMeta):
            fields = {**(vars(value) if self.is_own(value) else {}), **value.__members__}
        elif isinstance(value, types.CodeType):
            fields = {"co_consts": value.co_consts}
        elif isinstance(value, types.CellType):
            yield from ((".cell_contents", it) for it in cell_contents(value))
        elif isinstance(value, (staticmethod, classmethod)) or self.is_own(value):
            fields = {**getattr(value, "__dict__", {}), **slots_of(value)}
            fields.update({it: getattr(value, it) for it in LINKS if hasattr(type(value), it)})
        yield from ((f".{k}", it) for k, it in fields.items() if str(k).isidentifier())


LINKS = ("__class__", "__code__", "__defaults__", "__kwdefaults__", "__closure__", "__func__")


def library_objects() -> Iterator[tuple[str, object]]:
    import_library()
    for path, names in LIBRARY.items():
        prefix = "" if path in SHORT else f"{path.partition('.')[0]}."
        known = getattr(sys.modules.get(path), "__dict__", {})
        yield from ((prefix + it, known[it]) for it in names.split() if it in known)


@functools.cache
def import_library() -> None:
    """The algorithm may import a module later, inside a function. NumPy is too slow to load."""
    # The decimal module prints a warning if it finds a helper in place of this one.
    for path in LIBRARY if is_standard("numbers") else ():
        # An import fails if it needs a module whose name one of the user's helpers has taken.
        with contextlib.suppress(ImportError, AttributeError):
            if path not in sys.modules and not path.startswith("numpy") and is_standard(path):
                importlib.import_module(path)


def is_standard(module: str) -> bool:
    """False if one of the user's files has the name of this standard module."""
    origin = getattr(importlib.util.find_spec(module), "origin", None) or ".py"
    return not origin.endswith(".py") or origin.startswith(STANDARD_LIBRARY)
