"""Takes messages apart and puts them together, so that a Byzantine process can mix their parts."""

from __future__ import annotations

import enum
import types
from collections import defaultdict, deque
from collections.abc import Iterable
from typing import Any, NamedTuple

from .values import ATOMS, BASES, CONTAINERS, container_of, is_plain_class, slots_of

COLLECTIONS = (dict, list, tuple, deque, set, frozenset)


class Container(NamedTuple):
    """The top level of a value. See `MessageContainer` in `structure.ts`."""

    kind: str
    type: str
    keys: list[str]
    parts: list[Any]


def opened(value: object) -> Container | None:
    """Returns None for a value that is only sent as a whole, such as one that contains itself."""
    container = top_of(value)
    return None if container is None or is_circular(value, [], {}) else container


def top_of(value: Any) -> Container | None:
    kind = type(value)
    name = "" if kind in CONTAINERS else kind.__qualname__
    if kind in ATOMS or isinstance(value, (type, enum.Enum)):
        return None
    attributes = attributes_of_container(value)
    if attributes:
        parts = [*attributes.values(), content_of(value)]
        return Container("record", name, [*attributes, "items"], parts)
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


def content_key(template: object, part_numbers: list[int]) -> tuple[object, ...]:
    """Equal for containers that have the same class, the same keys and these parts."""
    container = top_of(template)
    return (type(template), container and tuple(container.keys), *part_numbers)


def rebuilt(template: Any, parts: list[Any], dropped: int | None) -> object:
    """A value like `template` with other parts. A record loses the key with index `dropped`."""
    kind = type(template)
    attributes = attributes_of_container(template)
    if attributes:
        container = container_like(template, parts[-1] if dropped != len(attributes) else [])
        names = [it for i, it in enumerate(attributes) if i != dropped]
        return with_attributes(container, zip(names, parts))
    if isinstance(template, dict):
        keys = [it for i, it in enumerate(template) if i != dropped]
        return container_like(template, zip(keys, parts) if has_plain_keys(template) else parts)
    if isinstance(template, COLLECTIONS):
        if len(parts) != len(getattr(kind, "_fields", parts)):
            raise TypeError("a named tuple cannot lose a field")
        return container_like(template, parts)
    names = [it for i, it in enumerate(fields_of(template)) if i != dropped]
    return instance_with(kind, zip(names, parts))


def extended(template: Any, donor: Any, index: int) -> object:
    """A record like `template` that also has the entry of `donor` at `index`."""
    if not isinstance(template, COLLECTIONS):
        field = list(fields_of(donor).items())[index]
        return instance_with(type(template), [*fields_of(template).items(), field])
    content = content_of(template)
    attributes = list(attributes_of_container(template).items())
    donor_attributes = list(attributes_of_container(donor).items())
    if index < len(donor_attributes):
        attributes.append(donor_attributes[index])
    elif donor_attributes:
        raise TypeError("a container cannot have the items of another one as a single entry")
    else:
        content.update([list(donor.items())[index]])
    return with_attributes(container_like(template, content), attributes)


def instance_with(kind: type, fields: Iterable[tuple[str, object]]) -> object:
    """A Byzantine process need not call the constructor."""
    value = kind() if kind is types.SimpleNamespace else object.__new__(kind)
    return with_attributes(value, fields)


def with_attributes(value: object, attributes: Iterable[tuple[str, object]]) -> object:
    """Sets the attributes of a new object, even if its class is frozen or has slots."""
    for name, part in attributes:
        object.__setattr__(value, name, part)
    return value


def container_like(template: Any, items: Any) -> Any:
    """Never calls the constructor of a subclass, which may take other arguments."""
    kind = type(template)
    if not isinstance(template, BASES):
        base: Any = tuple if isinstance(template, tuple) else frozenset
        return base.__new__(kind, items)
    setting = template.default_factory if isinstance(template, defaultdict) else None
    content = dict(items) if isinstance(template, dict) else items
    return container_of(kind, content, template.maxlen if isinstance(template, deque) else setting)


def content_of(container: Any) -> Any:
    """A container's items in a new dict or list."""
    return dict(container) if isinstance(container, dict) else list(container)


def attributes_of_container(value: object) -> dict[str, object]:
    """The attributes that an instance of a container's subclass has besides its items."""
    is_subclass = isinstance(value, COLLECTIONS) and type(value) not in COLLECTIONS
    return attributes_of(value) if is_subclass else {}


def fields_of(value: object) -> dict[str, object]:
    is_record = is_plain_class(type(value)) or type(value) is types.SimpleNamespace
    return attributes_of(value) if is_record else {}


def attributes_of(value: object) -> dict[str, object]:
    return {**getattr(value, "__dict__", {}), **slots_of(value)}


def has_plain_keys(dictionary: dict[Any, Any]) -> bool:
    """Whether the keys only name the parts. Other keys may be signatures, so they are parts too."""

    def is_plain(key: object) -> bool:
        if type(key) is tuple:
            return all(map(is_plain, key))
        return type(key) in (*ATOMS, bool, float) or isinstance(key, enum.Enum)

    return all(map(is_plain, dictionary))


def is_circular(value: object, path: list[int], done: dict[int, object]) -> bool:
    """`done` keeps the finished values alive, or another object could reuse their id."""
    container = None if id(value) in done else top_of(value)
    if container is None:
        return False
    if id(value) in path:
        return True
    found = any(is_circular(it, [*path, id(value)], done) for it in container.parts)
    done[id(value)] = value
    return found
