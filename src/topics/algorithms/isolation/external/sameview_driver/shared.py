"""Detects changes to data that all processes share.

A search calls the algorithm in any order and reuses the results, which is only sound if a call
changes nothing except its own process. So everything that the user's modules can reach is recorded,
and compared after every call.
"""

from __future__ import annotations

import contextlib
import itertools
import math
import sys
import types
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from operator import is_
from typing import Any, NamedTuple

from .importer import STANDARD_LIBRARY, user_modules
from .values import ATOMS, Constants, Freezer, Uncopyable, cell_contents, slots_of

IMMUTABLE = ATOMS | {bool}
COLLECTIONS = (dict, list, set, deque, tuple, frozenset)
LINKS = ("__wrapped__", "__func__", "__self__", "fget", "fset", "func", "args", "keywords")
"""The attributes through which a wrapper, method, property or `partial` refers to other objects."""
HARMLESS_LIBRARIES = ("logging", "re", "typing", "dataclasses", "pathlib", "_abc")


class Place(NamedTuple):
    """A name for some shared data, such as "the global variable seen", and how to avoid it."""

    name: str
    hint: str


Probe = Callable[[], "Place | None"]
"""Returns the place that has changed since the probe was created, if any."""

IN_INSTANCE = "keep it in an attribute that __init__ creates, such as self.{} = …"
RANDOM = Place(
    "the state of the random module",
    "for a randomised algorithm, use the common coin: def __init__(self, p, n, f, value, coin)",
)


class SharedData:
    """Watches the user's modules, and registers their objects as constants.

    `record` walks the object graph. Each `visit` method queues an object's neighbours in `pending`,
    and each `watch` method takes a snapshot and adds a probe. `changed` then runs the probes.
    """

    def __init__(self, main: types.ModuleType, constants: Constants) -> None:
        self.main, self.constants = main, constants
        # Like a module's own constants, these may be compared with `is`.
        constants.add(math.inf)
        constants.add(math.nan)
        self.record()

    def record(self) -> None:
        """Accepts the current content of all shared data."""
        self.module_count = len(sys.modules)
        self.modules = [self.main, *user_modules()]
        self.module_names = {it.__name__ for it in self.modules}
        self.classes: list[type] = []
        self.opaque: list[dict[str, str]] = []
        """The assumptions about objects whose content cannot be read."""
        self.probes: list[Probe] = []
        self.namespaces: list[Mapping[str, object]] = []
        self.name_probes: list[Probe] = []
        """One probe per namespace. They run only if the flattened namespaces have changed."""
        self.visited: set[int] = set()
        # The user's modules, classes and functions name their own places. RANDOM is only a
        # placeholder for them, here and in the `visit` methods.
        self.pending: deque[tuple[object, Place]] = deque((it, RANDOM) for it in self.modules)
        while self.pending:
            self.visit(*self.pending.popleft())
        self.random_state = random_state()
        self.flatten()

    def flatten(self) -> None:
        """Lists the values of all namespaces, so that one loop can compare them."""
        self.sizes = list(map(len, self.namespaces))
        self.views = [it.values() for it in self.namespaces if it]
        self.contents = list(itertools.chain.from_iterable(self.views))

    def changed(self, is_quick: bool = False) -> Place | None:
        """Returns a place that has changed since `record`, if any.

        A quick check skips the random module, which is slower to read than most calls are.
        """
        place = None
        now = itertools.chain.from_iterable(self.views)
        if list(map(len, self.namespaces)) != self.sizes or not all(map(is_, now, self.contents)):
            place = next(filter(None, (probe() for probe in self.name_probes)), None)
            if place is None:
                self.flatten()
        for probe in self.probes:
            place = place or probe()
        if not is_quick and self.random_state and random_state() != self.random_state:
            place = place or RANDOM
        # If the call has imported a module, that module may need watching too.
        if place is None and len(sys.modules) != self.module_count:
            self.record()
        return place

    def visit(self, value: Any, place: Place) -> None:
        if type(value) in IMMUTABLE or id(value) in self.visited:
            return
        self.visited.add(id(value))
        self.constants.add(value)
        if isinstance(value, types.ModuleType):
            if value in self.modules:
                self.visit_module(value)
        elif isinstance(value, type):
            if value.__module__ in self.module_names:
                self.visit_class(value)
        elif isinstance(value, types.FunctionType) and value.__module__ in self.module_names:
            self.visit_function(value)
        elif isinstance(value, COLLECTIONS):
            self.watch_parts(lambda: parts_of(value), place)
            if type(value).__module__ in self.module_names:
                self.visit_object(value, place)
        elif not isinstance(value, (float, complex, range)):
            self.visit_object(value, place)

    def visit_module(self, module: types.ModuleType) -> None:
        for name, value in list(vars(module).items()):
            # Python 3.15 replaces a lazy import on first use, which would look like a change.
            if type(value) is getattr(types, "LazyImportType", None):
                with contextlib.suppress(Exception):
                    setattr(module, name, value.resolve())
        prefix = "" if module is self.main else f"{module.__name__}."
        self.watch_names(vars(module), lambda name: variable("global", prefix, name))

    def visit_class(self, kind: type) -> None:
        self.classes.append(kind)
        self.pending.extend((base, RANDOM) for base in kind.__bases__)
        self.watch_names(vars(kind), lambda name: variable("class", f"{kind.__name__}.", name))

    def visit_function(self, function: types.FunctionType) -> None:
        code, owner = function.__code__, function.__qualname__
        if code.co_filename.startswith(STANDARD_LIBRARY) and hasattr(function, "__wrapped__"):
            # A decorator such as `singledispatch` has a cache of its own, which is harmless.
            self.pending.append((function.__wrapped__, RANDOM))
            return
        names = reversed(code.co_varnames[: code.co_argcount])
        defaults = dict(zip(names, reversed(function.__defaults__ or ())))
        for name, default in {**defaults, **(function.__kwdefaults__ or {})}.items():
            hint = f"write {name}=None, and create the value inside the function"
            self.pending.append((default, Place(f"the default argument {name} of {owner}", hint)))
        for name, cell in zip(code.co_freevars, function.__closure__ or ()):
            # Python 3.14 keeps a class's namespace here, which `visit_class` watches.
            if name != "__classdict__":
                self.watch_cell(cell, variable("closure", "", name))
        self.watch_names(vars(function), lambda name: variable("function", f"{owner}.", name))

    def visit_object(self, value: Any, place: Place) -> None:
        if type(value).__module__ in self.module_names:
            self.pending.append((type(value), place))
            self.watch_names(getattr(value, "__dict__", {}), lambda _: place)
            self.watch_parts(lambda: list(slots_of(value).values()), place)
        elif callable(value) or isinstance(value, (classmethod, staticmethod, property)):
            self.pending.extend((getattr(value, it, None), place) for it in LINKS)
            if (
                hasattr(value, "cache_info")
                and getattr(value, "__module__", "") in self.module_names
            ):
                self.assume(value.__qualname__, "a function with a cache")
        elif is_random(value) and value is sys.modules["random"].random.__self__:
            # This is the random module's global generator, which `changed` checks separately.
            return
        elif type(value).__module__.split(".")[0] not in HARMLESS_LIBRARIES:
            is_watched = self.watch_value(lambda: content_of(value), place)
            # An object from any other module is covered by the assumption about that module.
            if not is_watched and type(value).__module__ in ("builtins", "_io", "itertools"):
                self.assume(place.name, f"a {type(value).__name__} object")
            # A queue cannot be copied because of its lock, but its items are in a plain container.
            fields = [] if is_watched else getattr(value, "__dict__", {}).values()
            self.pending.extend((it, place) for it in fields if type(it) in COLLECTIONS)

    def assume(self, subject: str, detail: str) -> None:
        """Notes an object that cannot be watched, so the verdict assumes that it is harmless."""
        assumption = {"kind": "opaque", "subject": subject, "detail": detail}
        self.opaque += [assumption] * (assumption not in self.opaque)

    def watch_cell(self, cell: types.CellType, place: Place) -> None:
        self.watch_parts(lambda: cell_contents(cell), place)

    def watch_names(self, names: Mapping[str, object], place_of: Callable[[str], Place]) -> None:
        """Watches a namespace for variables that are added, removed or reassigned."""
        before = dict(names)
        for name, value in before.items():
            if not is_internal(name) or isinstance(value, (types.FunctionType, staticmethod)):
                self.pending.append((value, place_of(name)))

        def probe() -> Place | None:
            if len(names) == len(before) and all(map(is_, names.values(), before.values())):
                return None
            for name in {**before, **names}:
                # `probe` serves as a sentinel for a missing name.
                if not is_internal(name) and names.get(name, probe) is not before.get(name, probe):
                    return place_of(name)
            # None of the user's variables has changed, so accept the new content.
            before.clear()
            before.update(names)
            return None

        self.namespaces.append(names)
        self.name_probes.append(probe)

    def watch_parts(self, read: Callable[[], list[object]], place: Place) -> None:
        """Watches the objects that `read` lists, comparing them by identity."""
        before = read()
        self.pending.extend((part, place) for part in before)

        def probe() -> Place | None:
            now = read()
            return None if len(now) == len(before) and all(map(is_, now, before)) else place

        self.probes.append(probe)

    def watch_value(self, read: Callable[[], object], place: Place) -> bool:
        """Watches the result of `read`, comparing with `==`. Returns False if it cannot be read."""
        try:
            before = read()
        except (Uncopyable, RecursionError):
            return False
        self.probes.append(lambda: None if read() == before else place)
        return True


def variable(kind: str, prefix: str, name: str) -> Place:
    return Place(f"the {kind} variable {prefix}{name}", IN_INSTANCE.format(name.lower()))


def parts_of(container: Iterable[object]) -> list[object]:
    return [*container, *container.values()] if isinstance(container, dict) else list(container)


def content_of(value: object) -> object:
    """A comparable copy of a library object, such as a counter or a random number generator."""
    if isinstance(value, itertools.count):
        return repr(value)
    if isinstance(value, types.GeneratorType):
        return value.gi_frame and (value.gi_frame.f_lasti, repr(value.gi_frame.f_locals))
    return Freezer(Constants()).freeze(value)


def random_state() -> object:
    return sys.modules["random"].getstate() if "random" in sys.modules else None


def is_random(value: object) -> bool:
    return "random" in sys.modules and type(value).__module__ == "random"


def is_internal(name: object) -> bool:
    """Python keeps caches of its own under names such as `__slotnames__`."""
    return isinstance(name, str) and len(name) > 2 and name[0] == name[-1] == "_"
