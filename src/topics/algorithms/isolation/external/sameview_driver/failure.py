"""The errors that the driver reports, and the user's part of a traceback."""

from __future__ import annotations

import linecache
import os
import sys
import traceback
from collections.abc import Callable, Iterable
from typing import Any

DRIVER = os.path.dirname(__file__)
LIBRARY = os.path.dirname(os.__file__)
MAX_FRAMES = 10
OWN_PROCESS = os.getpid()


class Failure(Exception):
    """An error for the user. `kind` is a diagnostic code without the prefix "algorithm."."""

    def __init__(
        self, kind: str, reason: str, hint: str = "", frames: Iterable[traceback.FrameSummary] = ()
    ) -> None:
        super().__init__(reason)
        self.kind, self.reason, self.hint = kind, reason, hint
        own = [it for it in frames if not it.filename.startswith((DRIVER, "<"))]
        self.frames = own[-MAX_FRAMES:]
        self.facts: dict[str, object] = {}
        self.place = next((place_of(it) for it in reversed(own) if is_own(it.filename)), None)

    def adding(self, **facts: object) -> Failure:
        """Sets more fields of the fault, under their names in TypeScript."""
        self.facts.update(facts)
        return self

    def as_reply(self) -> dict[str, object]:
        frames = [
            {"file": short_path(it.filename), "line": it.lineno, "name": it.name, "code": it.line}
            for it in self.frames
        ]
        words = {"kind": self.kind, "reason": self.reason, "hint": self.hint}
        return {**words, "frames": frames, "place": self.place, "facts": self.facts}


def call(function: Callable[..., Any], *arguments: object) -> Any:
    """Calls the user's code."""
    try:
        return function(*arguments)
    except MemoryError:
        raise Failure("memory", "") from None
    except BaseException as error:
        raise raised(error) from None
    finally:
        end_if_forked()


def end_if_forked() -> None:
    """A child that returned from the user's code would answer the same requests as its parent."""
    if os.getpid() != OWN_PROCESS:
        os._exit(0)


def raised(error: BaseException, kind: str = "threw", hint: str = "") -> Failure:
    """Describes an exception from the user's code."""
    frames = traceback.extract_tb(error.__traceback__)
    if isinstance(error, SyntaxError) and error.filename:
        place = f"{short_path(error.filename)}:{error.lineno}"
        frames.append(traceback.FrameSummary(error.filename, error.lineno or 1, "<module>"))
        version = f"Python {sys.version_info[0]}.{sys.version_info[1]}"
        reason = f"{type(error).__name__}: {error.msg} ({place}) in {version}"
        is_source = error.filename.endswith(".py") and "-packages" not in error.filename
        failure = Failure(kind, reason, hint, frames).adding(isSyntaxError=is_source)
        if failure.place and is_own(error.filename) and (error.offset or 0) > 0:
            failure.place["column"] = error.offset
        return failure
    try:
        text = str(error)
    except Exception:
        text = ""
    return Failure(kind, type(error).__name__ + (text and f": {text}"), hint, frames)


def is_own(path: str) -> bool:
    """Whether a file is the user's, and not part of Python or of an installed package."""
    return not path.startswith((LIBRARY, "<")) and "-packages" not in path


def place_of(frame: traceback.FrameSummary) -> dict[str, object]:
    """Where a frame is. Python before 3.11 records no column, so the statement's is used."""
    text = linecache.getline(frame.filename, frame.lineno or 1)
    offset = getattr(frame, "colno", None)
    indent = len(text) - len(text.lstrip())
    before = indent if offset is None else len(text.encode()[:offset].decode(errors="ignore"))
    return {"file": short_path(frame.filename), "line": frame.lineno or 1, "column": before + 1}


def short_path(path: str) -> str:
    """The path relative to the working directory, if it is inside that directory."""
    return path.removeprefix(os.path.join(os.getcwd(), ""))
