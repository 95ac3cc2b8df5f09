"""Tells the fields and methods of a process from settings that are written in its class."""

from __future__ import annotations

import dataclasses
import dis
import inspect
import types


def is_data(kind: type, name: str) -> bool:
    """Whether each process has its own value under this name."""
    if inspect.isdatadescriptor(inspect.getattr_static(kind, name, None)):
        return True
    if dataclasses.is_dataclass(kind) and any(it.name == name for it in dataclasses.fields(kind)):
        return True
    return any(
        instruction.opname == "STORE_ATTR" and instruction.argval == name
        for base in kind.__mro__
        for member in vars(base).values()
        if isinstance(member, types.FunctionType)
        for instruction in dis.get_instructions(member)
    )


def is_method(kind: type, name: str) -> bool:
    """Whether it is a function whose first parameter is `self`."""
    member = inspect.getattr_static(kind, name, None)
    return isinstance(member, types.FunctionType) and member.__code__.co_varnames[:1] == ("self",)
