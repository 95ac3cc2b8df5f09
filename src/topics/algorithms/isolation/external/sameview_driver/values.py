"""Converts Python values to hashable trees and back, so they can be compared and copied.

Two values get the same tree only if a program cannot distinguish them. That is stricter than `==`:
1 differs from True, the iteration order of a dict or set counts, and so does aliasing. Pickle is
no alternative, because equal values often have different pickles and it cannot copy a lambda.
"""

from __future__ import annotations

import copyreg
import enum
import types
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Iterable
from itertools import chain
from operator import is_
from typing import Any

Tree = Any
"""An int, str, bytes or None, or a tuple that starts with one of the tags below.

The first four are called atoms. Freezing makes a tree, and thawing makes a value from it.

    (TUPLE, *items)                  likewise LIST, SET and FROZENSET
    (DICT, key, value, key, …)
    (PURE, tuple)                    holds atoms and nested tuples of atoms, unconverted
    (PURE_DICT, keys, values)        two such tuples
    (BOOL, value), (FLOAT, hex)
    (NAMED_TUPLE, class, *items)
    (CONSTANT, number)               an object in `Constants`
    (ALIAS, number)                  an object that occurs earlier in the same value
    (INSTANCE, class, __dict__ or None, slot name, slot value, …)
    (FUNCTION, code, globals, name, defaults, closure, keyword defaults, __dict__)
    (CELL, content)                  a closure's variable, or just (CELL,) if it is unset
    (REDUCED, make, arguments, state, items, pairs, __dict__ or None)

REDUCED holds any other object, in the form of `__reduce_ex__`.
"""

TUPLE, LIST, DICT, SET, FROZENSET, BOOL, FLOAT, NAMED_TUPLE = range(8)
CONSTANT, ALIAS, INSTANCE, REDUCED, FUNCTION, CELL = range(8, 14)
PURE, PURE_DICT = range(14, 16)

ATOMS = frozenset((int, str, bytes, type(None)))
CONTAINERS = (list, dict, set)
SINGLETONS = (type, enum.Enum, types.ModuleType, types.CodeType)


class Uncopyable(Exception):
    """Raised for a generator, a file or a similar object. The argument is the name of its type."""


class Constants:
    """Objects that are never copied, such as classes and anything that a module refers to."""

    def __init__(self) -> None:
        self.objects: list[object] = []
        self.numbers: dict[int, int] = {}
        """Each object's index in `objects`, by id."""
        self.simple_classes: dict[int, Tree] = {}
        """By id, the classes whose instances were found to consist of just a `__dict__`."""
        self.tuple_classes: dict[str, type] = {}

    def add(self, value: object) -> Tree:
        number = self.numbers.setdefault(id(value), len(self.objects))
        if number == len(self.objects):
            self.objects.append(value)
        return (CONSTANT, number)

    def add_tuple_class(self, kind: Any) -> Tree:
        """A method that defines a named tuple creates a class on each call. They count as one."""
        if id(kind) in self.numbers or kind.__bases__ != (tuple,):
            return self.add(kind)
        key = repr((kind.__qualname__, kind._fields, kind._field_defaults, list(vars(kind))))
        return self.add(self.tuple_classes.setdefault(key, kind))

    def at(self, number: int) -> Any:
        return self.objects[number]


class Freezer:
    """Makes one value's tree. With `is_message`, even a module's own containers are copied."""

    def __init__(self, constants: Constants, is_message: bool = False) -> None:
        self.constants, self.is_message = constants, is_message
        self.seen: dict[int, int] = {}
        # Temporary objects must stay alive, or another object could reuse their id.
        self.alive: list[object] = []

    def freeze(self, value: Any) -> Tree:
        kind = type(value)
        if kind in ATOMS:
            return value
        if id(value) in self.constants.numbers and not (self.is_message and kind in CONTAINERS):
            return self.constants.add(value)
        if kind is tuple:
            return (PURE, value) if self.are_pure(value) else (TUPLE, *self.each(value))
        if kind is bool:
            return (BOOL, value)
        if kind is float:
            return (FLOAT, value.hex())
        if kind is frozenset:
            return (FROZENSET, *self.members(value))
        if id(value) in self.seen:
            return (ALIAS, self.seen[id(value)])
        if kind not in CONTAINERS:
            return self.freeze_other(value)
        self.remember(value)
        if kind is dict and self.are_pure(value) and self.are_pure(value.values()):
            return (PURE_DICT, tuple(value), tuple(value.values()))
        if kind is dict:
            return (DICT, *self.each([part for item in value.items() for part in item]))
        return (LIST, *self.each(value)) if kind is list else (SET, *self.members(value))

    def each(self, values: Iterable[object]) -> list[Tree]:
        return [it if type(it) in ATOMS else self.freeze(it) for it in values]

    def are_pure(self, values: Iterable[Any]) -> bool:
        """Whether all values are atoms or nested tuples of atoms, which need no conversion."""
        kinds = set(map(type, values)) - ATOMS
        if kinds != {tuple}:
            return not kinds
        tuples = [it for it in values if type(it) is tuple]
        has_constant = not self.constants.numbers.keys().isdisjoint(map(id, tuples))
        return not has_constant and self.are_pure(list(chain.from_iterable(tuples)))

    def members(self, values: Any) -> list[Tree]:
        """Objects that are hashed by their address have no repeatable order, so they are sorted."""
        if self.are_pure(values):
            return [it if type(it) in ATOMS else (PURE, it) for it in values]
        if any(self.is_hashed_by_address(it) for it in values if type(it) not in ATOMS):
            values = sorted(values, key=lambda it: repr(Freezer(self.constants).freeze(it)))
        return self.each(values)

    def is_hashed_by_address(self, value: object) -> bool:
        return type(value).__hash__ is object.__hash__ and id(value) not in self.constants.numbers

    def remember(self, value: object) -> None:
        """Numbers an object for ALIAS. `Thawer` must add it to `made` at the same point."""
        self.seen[id(value)] = len(self.alive)
        self.alive.append(value)

    def freeze_other(self, value: Any) -> Tree:
        kind, constant = type(value), self.constants.add
        simple = self.constants.simple_classes.get(id(kind))
        if simple is not None:
            self.remember(value)
            return (INSTANCE, simple, self.freeze(value.__dict__))
        if isinstance(value, SINGLETONS) or is_logger(value):
            return constant(value)
        if isinstance(value, tuple) and hasattr(kind, "_fields") and not hasattr(value, "__dict__"):
            return (NAMED_TUPLE, self.constants.add_tuple_class(kind), *self.each(value))
        if kind is types.FunctionType:
            parts = (value.__defaults__, value.__closure__, value.__kwdefaults__, vars(value))
            head = (constant(value.__code__), constant(value.__globals__), value.__name__)
            return (FUNCTION, *head, *self.each(parts))
        if kind is types.CellType:
            self.remember(value)
            return (CELL, *self.each(cell_contents(value)))
        if is_plain_class(kind):
            self.remember(value)
            slots = [part for item in slots_of(value).items() for part in item]
            fields = self.freeze(getattr(value, "__dict__", None))
            if not any("__slots__" in vars(it) for it in kind.__mro__) and fields is not None:
                self.constants.simple_classes[id(kind)] = constant(kind)
            return (INSTANCE, constant(kind), fields, *self.each(slots))
        return self.freeze_reduced(value)

    def freeze_reduced(self, value: object) -> Tree:
        """Uses the copy protocol for deques, defaultdicts, fractions and other library types."""
        try:
            reduced = reduction_of(value)
        except Exception as error:
            raise Uncopyable(type(value).__name__) from error
        if isinstance(value, types.MethodType):
            # The protocol looks a method up by name, which fails if it is private or overridden.
            reduced = (types.MethodType, (value.__func__, value.__self__))
        # In the copy protocol, a string means that the object is a global and is never copied.
        if isinstance(reduced, str):
            return self.constants.add(value)
        make, arguments, state, items, pairs = (*reduced, None, None, None)[:5]
        self.remember(value)
        # Counter and some other types leave their attributes out.
        fields = getattr(value, "__dict__", None) if state is None else None
        rest = (arguments, state, tuple(items or ()), tuple(pairs or ()), fields or None)
        is_bound = not isinstance(make, types.FunctionType)
        return (
            REDUCED,
            self.freeze(make) if is_bound else self.constants.add(make),
            *self.each(rest),
        )


class Thawer:
    """Builds a new value from one tree. It visits the parts in the same order as `Freezer`."""

    def __init__(self, constants: Constants) -> None:
        self.constants = constants
        self.made: list[Any] = []
        self.is_reordered = False
        """Whether a set could not be rebuilt with its original iteration order."""

    def thaw(self, tree: Tree) -> Any:
        return THAW[tree[0]](self, tree) if type(tree) is tuple else tree

    def each(self, trees: Iterable[Tree]) -> list[Any]:
        return [THAW[it[0]](self, it) if type(it) is tuple else it for it in trees]

    def new(self, value: Any) -> Any:
        """Registers an object for ALIAS before its parts are thawed, as they may refer to it."""
        self.made.append(value)
        return value

    def thaw_list(self, tree: Tree) -> object:
        value = self.new([])
        value.extend(self.each(tree[1:]))
        return value

    def thaw_dict(self, tree: Tree) -> object:
        value = self.new({})
        parts = self.each(tree[1:])
        value.update(zip(parts[::2], parts[1::2]))
        return value

    def thaw_set(self, tree: Tree) -> object:
        value = self.new(set())
        value.update(self.insertion_order(self.each(tree[1:])))
        return value

    def insertion_order(self, members: list[object]) -> list[object]:
        """An order that makes a new set iterate like `members`, despite hash collisions."""
        for order in (members, members[::-1]):
            if all(map(is_, set(order), members)):
                return order
        self.is_reordered = True
        return members

    def thaw_function(self, tree: Tree) -> object:
        *parts, keywords, fields = self.each(tree[1:])
        function = types.FunctionType(*parts)
        function.__kwdefaults__, function.__dict__ = keywords, fields
        return function

    def thaw_cell(self, tree: Tree) -> object:
        cell = self.new(types.CellType())
        for content in self.each(tree[1:]):
            cell.cell_contents = content
        return cell

    def thaw_instance(self, tree: Tree) -> object:
        value = self.new(object.__new__(self.constants.at(tree[1][1])))
        fields, *slots = self.each(tree[2:])
        if fields is not None:
            object.__setattr__(value, "__dict__", fields)
        for name, content in zip(slots[::2], slots[1::2]):
            object.__setattr__(value, name, content)
        return value

    def thaw_reduced(self, tree: Tree) -> object:
        # `Freezer` numbered the object before its arguments, so reserve its number.
        place = len(self.made)
        self.made.append(None)
        make, arguments = self.each(tree[1:3])
        value = self.made[place] = make(*arguments)
        state, items, pairs, fields = self.each(tree[3:])
        if state is not None:
            set_state(value, state)
        for item in items:
            value.append(item)
        for key, item in pairs:
            value[key] = item
        if fields:
            vars(value).update(fields)
        return value


THAW: dict[int, Callable[[Thawer, Tree], Any]] = {
    TUPLE: lambda it, tree: tuple(it.each(tree[1:])),
    PURE: lambda _, tree: tree[1],
    PURE_DICT: lambda it, tree: it.new(dict(zip(tree[1], tree[2]))),
    LIST: Thawer.thaw_list,
    DICT: Thawer.thaw_dict,
    SET: Thawer.thaw_set,
    FROZENSET: lambda it, tree: frozenset(it.insertion_order(it.each(tree[1:]))),
    BOOL: lambda _, tree: tree[1],
    FLOAT: lambda _, tree: float.fromhex(tree[1]),
    NAMED_TUPLE: lambda it, tree: tuple.__new__(it.thaw(tree[1]), it.each(tree[2:])),
    CONSTANT: lambda it, tree: it.constants.at(tree[1]),
    ALIAS: lambda it, tree: it.made[tree[1]],
    INSTANCE: Thawer.thaw_instance,
    REDUCED: Thawer.thaw_reduced,
    FUNCTION: Thawer.thaw_function,
    CELL: Thawer.thaw_cell,
}

HEAP_TYPE, FIXED_TYPE = 1 << 9, 1 << 8 | 1 << 7
"""A class that is written in C either lacks the first flag or has one of the others."""

BASES: tuple[Any, ...] = (OrderedDict, defaultdict, deque, dict, list, set)


def reduction_of(value: Any) -> Any:
    """Like `__reduce_ex__`, but never runs the methods of the user's subclass of a container."""
    kind = type(value)
    base: Any = next((it for it in BASES if isinstance(value, it)), kind)
    if kind in (base, Counter) or slots_of(value):
        reduce = copyreg.dispatch_table.get(kind)
        return reduce(value) if reduce else value.__reduce_ex__(4)
    items = list(base.items(value) if issubclass(base, dict) else base.__iter__(value))
    setting = {defaultdict: "default_factory", deque: "maxlen"}.get(base)
    content = dict(items) if issubclass(base, dict) else items
    return container_of, (kind, content, setting and getattr(value, setting))


def container_of(kind: Any, content: Any, setting: object) -> object:
    """Builds an instance of a container's subclass without calling any of its own methods."""
    base = next(it for it in BASES if issubclass(kind, it))
    # `setting` is a defaultdict's factory or a deque's maximum length. Other types take none.
    value = base.__new__(kind)
    if issubclass(base, dict):
        base.__init__(value, *[setting] * (base is defaultdict))
        for item in content.items():
            base.__setitem__(value, *item)
    else:
        base.__init__(value, content, *[setting] * (base is deque))
    return value


def is_logger(value: object) -> bool:
    return type(value).__module__ == "logging" and hasattr(value, "manager")


def leaves_of(tree: Tree) -> Counter[object]:
    """The atoms of a tree and the characters of its strings, without their order."""
    leaves, pending = Counter[object](), [tree]
    while pending:
        part = pending.pop()
        if type(part) is tuple:
            pending.extend(part)
        else:
            leaves.update(part if isinstance(part, (str, bytes)) else [part])
    return leaves


def is_plain_class(kind: Any) -> bool:
    """Whether instances consist of nothing but their attributes."""
    is_python = all(
        it.__flags__ & (HEAP_TYPE | FIXED_TYPE) == HEAP_TYPE for it in kind.__mro__[:-1]
    )
    return is_python and kind.__new__ is object.__new__ and kind.__module__ != "logging"


def slots_of(value: object) -> dict[str, object]:
    return {
        name: getattr(value, name)
        for kind in type(value).__mro__
        if "__slots__" in vars(kind)
        for name, member in vars(kind).items()
        if isinstance(member, types.MemberDescriptorType) and hasattr(value, name)
    }


def cell_contents(cell: types.CellType) -> list[object]:
    try:
        return [cell.cell_contents]
    except ValueError:
        return []


def set_state(value: Any, state: Any) -> None:
    """Applies the state that `__reduce_ex__` returned, as the copy module does."""
    if hasattr(value, "__setstate__"):
        value.__setstate__(state)
        return
    fields, slots = state if isinstance(state, tuple) else (state, None)
    for name, content in {**(fields or {}), **(slots or {})}.items():
        object.__setattr__(value, name, content)
