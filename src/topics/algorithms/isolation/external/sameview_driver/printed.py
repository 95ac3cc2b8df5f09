"""Collects the algorithm's output, which is sent with each reply."""

from __future__ import annotations

import contextlib
import io
import sys
from collections.abc import Iterator
from typing import Any

MAX_PRINTED = 1 << 16


class Printed(io.BytesIO):
    """The bytes behind `sys.stdout` and `sys.stderr`."""

    def write(self, data: Any) -> int:
        super().write(data[: max(0, MAX_PRINTED - self.tell())])
        return len(data)

    def close(self) -> None:
        """Stays open when a script replaces `sys.stdout`, which closes the old stream."""

    def forget_after(self, position: int) -> None:
        self.truncate(self.seek(position))

    def take(self) -> str:
        text = self.getvalue().decode(errors="replace")
        self.forget_after(0)
        return text


PRINTED = Printed()


def collect_output() -> None:
    sys.stdout = sys.stderr = io.TextIOWrapper(
        PRINTED, "utf-8", "backslashreplace", newline="\n", write_through=True
    )


@contextlib.contextmanager
def unprinted() -> Iterator[None]:
    """Hides the output of calls that are not part of the execution."""
    position = PRINTED.tell()
    yield
    PRINTED.forget_after(position)
