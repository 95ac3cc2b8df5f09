"""Answers requests as function calls, in an interpreter without threads. See pyodide.ts."""

from __future__ import annotations

import os
import signal
import sys
import traceback
import types
from collections.abc import Callable
from typing import NoReturn

from .dispatch import Dispatcher, encoded
from .failure import Failure
from .printed import collect_output


def start(begin_call: Callable[[int], None], reply: Callable[[str], None]) -> Callable[[str], None]:
    """Returns the function that takes requests. The host sends SIGINT when the time is up."""

    def on_time_limit(_: int, frame: types.FrameType | None) -> NoReturn:
        """Exits, because the algorithm could catch an exception and go on."""
        failure = Failure("time", "", "", traceback.extract_stack(frame))
        reply(encoded({"failure": failure.as_reply()}))
        os._exit(1)

    # All interpreters that are restored from one snapshot would draw the same numbers.
    if "random" in sys.modules:
        sys.modules["random"].seed()
    collect_output()
    signal.signal(signal.SIGINT, on_time_limit)
    return Dispatcher(begin_call, lambda content: reply(encoded(content))).answer
