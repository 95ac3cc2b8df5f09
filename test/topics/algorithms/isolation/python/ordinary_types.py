"""A correct algorithm with the kinds of class that students use. It shares no data."""

import abc
import copy
import enum
import heapq
from dataclasses import asdict, dataclass, field, replace
from typing import ClassVar, Generic, TypeVar

T = TypeVar("T")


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
