"""Checks that each call of the user's code is deterministic, and changes no shared data."""

from __future__ import annotations

import contextlib
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

from .assumptions import Reach
from .failure import Failure
from .printed import unprinted
from .shared import SharedData
from .store import PLAIN_DATA

WAIVER = "If it never affects a result, use --assume-stateless"
# Calls run twice to test determinism. If watched code imports no clock and no random numbers, only
# one call in REPEAT_EVERY does so after a method's first ALWAYS_REPEATED calls.
ALWAYS_REPEATED, REPEAT_EVERY = 2000, 17


class EffectChecks:
    """Watching means checking after each call that no global variable or the like has changed."""

    def __init__(self, shared: SharedData, reach: Reach) -> None:
        self._shared, self._reach = shared, reach
        self._is_watching = True
        self._seems_repeatable = False
        self._defers_random_check = False
        self._calls: Counter[str] = Counter()

    def start(self, is_watching: bool) -> None:
        self._is_watching = is_watching
        self._shared.record()
        self._seems_repeatable = is_watching and not self._reach.unrepeatable

    @contextlib.contextmanager
    def batch(self, name: str) -> Iterator[None]:
        """If the code seems repeatable, checks the random module's state only after the batch."""
        self._defers_random_check = self._seems_repeatable
        try:
            yield
        finally:
            self._defers_random_check = False
        self.check_shared(name)

    def repeat(self, name: str, attempt: Callable[[], Any], last: str = "") -> Any:
        """Runs a call twice, to notice clocks and other inputs that `SharedData` cannot see.

        If `attempt` calls several methods, it checks `SharedData` after all but the `last`.
        """
        result = attempt()
        self.check_shared(last or name)
        self._calls[name] += 1
        if (
            self._seems_repeatable
            and self._calls[name] > ALWAYS_REPEATED
            and self._calls[name] % REPEAT_EVERY
        ):
            return result
        with unprinted():
            again = attempt()
        self.check_shared(last or name)
        if result == again:
            return result
        culprit = self._reach.unrepeatable or next(iter(self._reach.kinds), None)
        if not culprit:
            # Each call may create its own class, for example, which plain runs do not mind.
            reason = f"{name} gives results that cannot be compared with each other"
            raise Failure("not-comparable", reason, PLAIN_DATA)
        verb = "calls" if culprit.endswith("()") else "imports"
        raise Failure(
            "side-effect",
            f"{name} gave different results for the same state and arguments",
            f"remove random numbers, clocks, id() and files (the code {verb} {culprit})",
        )

    def check_shared(self, name: str) -> None:
        place = self._shared.changed(self._defers_random_check) if self._is_watching else None
        if place is not None:
            reason = f"{name} changes {place.name}, which all processes share"
            raise Failure("side-effect", reason, f"{place.hint}. {WAIVER}")
