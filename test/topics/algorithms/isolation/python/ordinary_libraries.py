"""A correct algorithm with the libraries that students use. It shares no data."""

import functools
import json
import logging
import re
import threading
from collections import OrderedDict, defaultdict, deque
from fractions import Fraction
from typing import NamedTuple, Optional

from flooding import FloodSet

LOG = logging.getLogger(__name__)
LOCK = threading.Lock()
NAMES = {0: "zero", 1: "one"}
DIGIT = re.compile(r"\d")


def rounds(n, f):
    return f + 1


class Pair(NamedTuple):
    name: str
    value: Optional[int] = None


@functools.cache
def name_of(value):
    return NAMES[value]


@functools.singledispatch
def values_in(message):
    return message


@values_in.register
def _(message: str):
    return {int(it) for it in DIGIT.findall(message)}


def logged(method):
    @functools.wraps(method)
    def wrapper(*arguments):
        with LOCK:
            LOG.debug("%s%r", method.__name__, arguments)
        return method(*arguments)

    return wrapper


class Libraries(FloodSet):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.log, self.names, self.peers = logging.getLogger(f"p{p}"), NAMES, range(n)
        self.history = defaultdict(lambda: deque(maxlen=f))
        self.last = OrderedDict(share=Fraction(1, n))

    @functools.cached_property
    def size(self):
        return len(self.peers)

    @logged
    def send(self, round, to):
        return json.dumps(sorted(self.seen))

    @logged
    def receive(self, round, inbox):
        for text in inbox.values():
            self.seen |= values_in(text)
        self.history[self.size].append(Pair(name_of(min(self.seen))))


if __name__ == "__main__":
    raise SystemExit(input())
