"""Python versions of bundled algorithms. Each uses different kinds of states and messages."""

import enum
from collections import Counter, namedtuple
from dataclasses import dataclass, field


def rounds(n, f):
    return f + 1


class Eig:
    def __init__(self, p, n, f, value):
        self.p, self.tree = p, {(): value}

    def send(self, round, to):
        return {path: value for path, value in self.tree.items() if len(path) == round - 1}

    def receive(self, round, inbox):
        for sender, level in inbox.items():
            self.tree.update({(*k, sender): v for k, v in level.items() if self.p not in k})

    def decide(self):
        return min(self.tree.values())


Estimate = namedtuple("Estimate", "value")


class RotatingCoordinator:
    __slots__ = ("estimate", "p")

    def __init__(self, p, n, f, value):
        self.p, self.estimate = p, Estimate(value)

    def send(self, round, to):
        return self.estimate if self.p == round - 1 else None

    def receive(self, round, inbox):
        self.estimate = inbox.get(round - 1, self.estimate)

    def decide(self):
        return self.estimate.value


class Vote(enum.Enum):
    ABORT = 0
    COMMIT = 1


@dataclass(frozen=True)
class Ballot:
    vote: Vote


@dataclass
class TwoPhaseCommit:
    p: int
    n: int
    f: int
    value: int
    outcome: list = field(default_factory=list)

    early = True

    @staticmethod
    def rounds(n, f):
        return 2

    def send(self, round, to):
        if round == 1:
            return Ballot(Vote(self.value)) if to == 0 else None
        return Ballot(self.outcome[0]) if self.p == 0 else None

    def receive(self, round, inbox):
        votes = [it.vote for it in inbox.values()]
        if self.p == 0 and round == 1:
            is_all = votes.count(Vote.COMMIT) + self.value == self.n
            self.outcome = [Vote.COMMIT if is_all else Vote.ABORT]
        elif self.p != 0 and round > 1:
            self.outcome = votes

    def decide(self):
        return self.outcome[0].value if self.outcome else None


class Majority:
    @staticmethod
    def rounds(n, f):
        return 1

    def __init__(self, p, n, f, value):
        self.value, self.votes = value, Counter([value])

    def send(self, round, to):
        return self.value

    def receive(self, round, inbox):
        self.votes.update(inbox.values())

    def decide(self):
        return self.votes[1] > self.votes[0]


class WaitsForAll:
    def __init__(self, p, n, f, value):
        self.votes = [value if q == p else None for q in range(n)]

    def send(self, round, to):
        return self.votes

    def receive(self, round, inbox):
        for _, votes in inbox.items():
            self.votes = [b if a is None else a for a, b in zip(self.votes, votes)]

    def decide(self):
        return None if None in self.votes else min(self.votes)
