"""Notices if `receive` does not look at its inbox, as when a process has already decided."""

from __future__ import annotations

from collections.abc import Callable


class LazyInbox:
    """Forwards to a dict that it builds on first use. See `source.accepts_lazy_inbox`."""

    def __init__(self, build: Callable[[], dict[int, object]]) -> None:
        self._build = build
        self._inbox: dict[int, object] | None = None

    def __getattr__(self, name: str) -> object:
        return getattr(self._read(), name)

    def __len__(self) -> int:
        return len(self._read())

    def _read(self) -> dict[int, object]:
        if self._inbox is None:
            self._inbox = self._build()
        return self._inbox
