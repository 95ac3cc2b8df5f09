"""Prepares decisions for sameview, which compares them by their text rather than with `==`."""

from __future__ import annotations

import contextlib
import math
import numbers
from typing import Any

from .failure import Failure


def normalised(value: Any) -> Any:
    """An equal value that does not depend on order, on aliasing, or on 1.0 instead of 1."""
    kind = type(value)
    if kind is int:
        return value
    if kind.__module__ == "numpy" and getattr(value, "shape", None) == ():
        item = value.item()
        return value if type(item) is kind else normalised(item)
    if kind is dict:
        return dict(sorted(map(normalised, value.items()), key=repr))
    if kind in (set, frozenset):
        return kind(sorted(map(normalised, value), key=repr))
    if kind in (list, tuple):
        return kind([normalised(it) for it in value])
    if isinstance(value, tuple) and hasattr(kind, "_make"):
        return kind._make(map(normalised, value))
    is_inexact = isinstance(value, numbers.Real) and not isinstance(value, numbers.Integral)
    if is_inexact and math.isfinite(value) and value == math.floor(value):
        return math.floor(value)
    return float(value) if isinstance(value, float) else value


class Decisions:
    """Rejects equal decisions with different texts, which would look like a disagreement."""

    def __init__(self) -> None:
        self.texts: set[str] = set()
        self.hashable: dict[object, str] = {}
        self.others: list[tuple[object, str]] = []

    def add(self, value: object, text: str) -> None:
        if text in self.texts:
            return
        self.texts.add(text)
        known = self.text_of_equal(value, text)
        if known != text:
            reason = f"decide returns both {known} and {text}, which are equal but not identical"
            raise Failure("shape", reason, "use the same types and order for equal decisions")

    def text_of_equal(self, value: object, text: str) -> str:
        with contextlib.suppress(TypeError):
            return self.hashable.setdefault(value, text)
        for other, known in self.others:
            # Comparing NumPy arrays, for example, does not give True or False.
            with contextlib.suppress(Exception):
                if other == value:
                    return known
        self.others.append((value, text))
        return text
