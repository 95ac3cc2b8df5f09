"""Takes messages apart and puts them together, so that a Byzantine process can mix their parts."""

from __future__ import annotations

import copy
import enum
import types
from collections import deque
from typing import Any, NamedTuple

from .values import ATOMS, CONTAINERS, Constants, is_plain_class, slots_of


class Container(NamedTuple):
    """The top level of a value. See `MessageContainer` in `structure.ts`."""

    kind: str
    type: str
    keys: list[str]
    parts: list[Any]


def opened(value: object, constants: Constants) -> Container | None:
    """Returns None for a value that is only sent as a whole, such as one that contains itself."""
    container = top_of(value, constants)
    return None if container is None or is_circular(value, constants, [], {}) else container


def top_of(value: Any, constants: Constants) -> Container | None:
    kind = type(value)
    name = "" if kind in CONTAINERS else kind.__qualname__
    # Code may recognise a module's own object by its identity, which a copy would lose.
    is_shared = id(value) in constants.numbers and kind not in (*CONTAINERS, tuple)
    if kind in ATOMS or is_shared or isinstance(value, (type, enum.Enum)):
        return None
    if isinstance(value, dict) and not has_plain_keys(value):
        return Container("list", name or "dict", [], list(value.items()))
    if isinstance(value, dict):
        keys = [it if type(it) is str and it.isidentifier() else repr(it) for it in value]
        return Container("record", name, keys, list(value.values()))
    if isinstance(value, tuple) and hasattr(kind, "_fields"):
        return Container("record", name, list(kind._fields), list(value))
    if isinstance(value, (list, tuple, deque)):
        return Container("list", name, [], list(value))
    if isinstance(value, (set, frozenset)):
        return Container("set", name, [], list(value))
    fields = fields_of(value)
    return Container("record", name, list(fields), list(fields.values())) if fields else None


def rebuilt(template: Any, parts: list[Any], dropped: int | None) -> object:
    """A value like `template` with other parts. A record loses the key with index `dropped`."""
    kind = type(template)
    if isinstance(template, dict):
        keys = [it for i, it in enumerate(template) if i != dropped]
        result = copy.copy(template)
        result.clear()
        for key, part in zip(keys, parts) if has_plain_keys(template) else parts:
            result[key] = part
        return result
    if isinstance(template, tuple) and hasattr(kind, "_fields"):
        return kind._make(parts)
    if isinstance(template, (list, tuple, deque, set, frozenset)):
        return kind(parts)
    # A Byzantine process need not call the constructor.
    value = kind() if kind is types.SimpleNamespace else object.__new__(kind)
    for name, part in zip([it for i, it in enumerate(fields_of(template)) if i != dropped], parts):
        object.__setattr__(value, name, part)
    return value


def fields_of(value: object) -> dict[str, object]:
    if not (is_plain_class(type(value)) or type(value) is types.SimpleNamespace):
        return {}
    return {**getattr(value, "__dict__", {}), **slots_of(value)}


def has_plain_keys(dictionary: dict[Any, Any]) -> bool:
    """Whether the keys only name the parts. Other keys may be signatures, so they are parts too."""

    def is_plain(key: object) -> bool:
        if type(key) is tuple:
            return all(map(is_plain, key))
        return type(key) in (*ATOMS, bool, float) or isinstance(key, enum.Enum)

    return all(map(is_plain, dictionary))


def is_circular(
    value: object, constants: Constants, path: list[int], done: dict[int, object]
) -> bool:
    """`done` keeps the finished values alive, or another object could reuse their id."""
    container = None if id(value) in done else top_of(value, constants)
    if container is None:
        return False
    if id(value) in path:
        return True
    found = any(is_circular(it, constants, [*path, id(value)], done) for it in container.parts)
    done[id(value)] = value
    return found
