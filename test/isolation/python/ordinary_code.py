"""Correct algorithms in the styles that students use. None of them shares any data."""

import abc
import copy
import enum
import functools
import heapq
import json
import logging
import re
import threading
from collections import OrderedDict, defaultdict, deque
from dataclasses import asdict, dataclass, field, replace
from fractions import Fraction
from typing import ClassVar, Generic, NamedTuple, Optional, TypeVar

from flooding import FloodSet

T = TypeVar("T")
LOG = logging.getLogger(__name__)
LOCK = threading.Lock()
NAMES = {0: "zero", 1: "one"}
DIGIT = re.compile(r"\d")


def rounds(n, f):
    return f + 1


class Seen(enum.Flag):
    ZERO = enum.auto()
    ONE = enum.auto()


@dataclass(order=True)
class Note(Generic[T]):
    value: T
    path: list = field(default_factory=list, compare=False)
    kinds: ClassVar[list] = ["note"]


class Pair(NamedTuple):
    name: str
    value: Optional[int] = None


class Node(abc.ABC):
    @abc.abstractmethod
    def smallest(self): ...

    def decide(self):
        return self.smallest()


class Typed(Node):
    def __init__(self, p, n, f, value):
        self.heap, self.flags = [Note[int](value)], Seen(1 << value)

    def send(self, round, to):
        return replace(copy.deepcopy(self.heap[0]), path=[round]), self.flags

    def receive(self, round, inbox):
        for note, flags in inbox.values():
            heapq.heappush(self.heap, note)
            self.flags |= flags

    def smallest(self):
        assert isinstance(self, Node) and (Seen.ZERO in self.flags) == (self.heap[0].value == 0)
        return asdict(self.heap[0])["value"]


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
