"""The argument of a property or a check."""

from __future__ import annotations

import types
from typing import NoReturn


class Fields(types.SimpleNamespace):
    """sameview sends `decided_after` to a property only once it tries to read that field."""

    __slots__ = ("_needs_rounds",)

    def __getattr__(self, name: str) -> NoReturn:
        if name == "decided_after":
            self._needs_rounds = True
        raise AttributeError(f"there is no field '{name}'")


def needs_rounds(fields: Fields) -> bool:
    return hasattr(fields, "_needs_rounds")
