"""Correct algorithms in the styles that students use. None of them shares any data."""

import abc
import copy
import enum
import functools
import heapq
import json
import logging
import math
import re
import threading
from collections import OrderedDict, defaultdict, deque
from dataclasses import asdict, dataclass, field, replace
from fractions import Fraction
from typing import ClassVar, Generic, NamedTuple, Optional, TypeVar

from algorithms import FloodSet

T = TypeVar("T")
LOG = logging.getLogger(__name__)
LOCK = threading.Lock()
NAMES = {0: "zero", 1: "one"}
DIGIT = re.compile(r"\d")
MISSING = object()
NOTHING = ("nothing",)
EMPTY = frozenset()
INFINITY = float("inf")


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


class Sentinels(FloodSet):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.marks = [MISSING, NOTHING, EMPTY, INFINITY, math.inf, math.nan]

    def decide(self):
        originals = [MISSING, NOTHING, EMPTY, INFINITY, math.inf, math.nan]
        assert [a for a, b in zip(self.marks, originals) if a is not b] == []
        return super().decide()


class Handlers(FloodSet):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.handlers = [self.__merge, lambda values: self.seen.update(values)]

    def __merge(self, values):
        self.seen |= values

    def receive(self, round, inbox):
        for values in inbox.values():
            self.handlers[round % 2](values)


class SpoilsMessages(FloodSet):
    """Only correct if each receiver has its own copy of a message."""

    def receive(self, round, inbox):
        while inbox:
            values = inbox.popitem()[1]
            self.seen |= values
            values.clear()
            values.add(-1)


class ChangesInSend(FloodSet):
    """Only correct if every change that `send` makes is kept."""

    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.sent, self.n = 0, n

    def send(self, round, to):
        self.sent += 1
        return self.seen

    def receive(self, round, inbox):
        assert self.sent == round * (self.n - 1)
        super().receive(round, inbox)


if __name__ == "__main__":
    raise SystemExit(input())
