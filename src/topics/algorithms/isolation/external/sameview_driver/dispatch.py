"""Turns a JSON request, such as ["decide", 3], into a call, and its result into a JSON reply."""

from __future__ import annotations

import json
import operator
from collections.abc import Callable

from .failure import Failure, raised
from .printed import PRINTED
from .steps import Steps

Reply = dict[str, object]


class Dispatcher:
    """`begin_call` is told when each call of a batch begins."""

    def __init__(self, begin_call: Callable[[int], None], reply: Callable[[Reply], None]) -> None:
        self.begin_call, self.reply = begin_call, reply
        self.steps: Steps | None = None

    def answer(self, request: str | bytes) -> None:
        name, *arguments = json.loads(request)
        try:
            if name == "load":
                self.steps = Steps(self.begin_call, *arguments)
                name, arguments = "describe", []
            self.reply({"value": operator.attrgetter(name)(self.steps)(*arguments)})
        except Failure as failure:
            self.reply({"failure": failure.as_reply()})
        except Exception as error:
            # Copying a value can run the user's __hash__, __eq__ or __reduce__.
            self.reply({"failure": raised(error).as_reply()})


def encoded(reply: Reply) -> str:
    """The reply as JSON, with everything that was printed since the last one."""
    return json.dumps({**reply, "printed": PRINTED.take()})
