"""Reports the paths that the user's code reads, looks for or writes, for `refute --watch`."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Sequence
from typing import Any

from .importer import STANDARD_LIBRARY


class AccessReporter:
    """`send` receives each kind of access ("read", "list" or "write") to each path once."""

    def __init__(self, send: Callable[[str, str], None]) -> None:
        self._send = send
        self._reported: set[tuple[str, str]] = set()
        self._stat = os.stat

    def install(self) -> None:
        sys.addaudithook(self._audit)
        sys.meta_path.insert(0, self)
        # `os.path.exists` and the like call `os.stat`, which raises no audit event. Before Python
        # 3.11, pathlib stores it in a class, where a plain function would get an extra argument.
        os.stat = self._observed_stat

    def find_spec(self, name: str, path: Sequence[str] | None, target: object = None) -> None:
        """Reports where a module could be, and leaves the import to the other finders."""
        for folder in sys.path if path is None else path:
            base = os.path.join(folder, name.rpartition(".")[2])
            for candidate in (base, f"{base}.py", os.path.join(base, "__init__.py")):
                self._report("read", candidate)

    def _observed_stat(self, path: Any, **options: Any) -> os.stat_result:
        self._report("read", path)
        return self._stat(path, **options)

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event == "open":
            path, _, flags = arguments
            self._report("write" if flags & (os.O_WRONLY | os.O_RDWR) else "read", path)
        elif event == "os.mkdir":
            self._report("write", arguments[0])
        elif event == "os.rename":
            self._report("write", arguments[1])
        elif event in ("os.listdir", "os.scandir"):
            # An import lists whole folders, but depends only on what `find_spec` has reported.
            if not sys._getframe(1).f_code.co_filename.startswith("<frozen importlib"):
                self._report("list", arguments[0] or os.curdir)

    def _report(self, kind: str, target: object) -> None:
        if not isinstance(target, (str, bytes, os.PathLike)):
            return

        path = os.path.abspath(os.fsdecode(target))
        if (kind, path) not in self._reported and not path.startswith(STANDARD_LIBRARY):
            self._reported.add((kind, path))
            self._send(kind, path)
