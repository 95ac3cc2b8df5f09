"""Correct algorithms that depend on how their states and messages are copied."""

import math

from flooding import FloodSet

MISSING = object()
NOTHING = ("nothing",)
EMPTY = frozenset()
INFINITY = float("inf")


def rounds(n, f):
    return f + 1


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
