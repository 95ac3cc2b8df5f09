"""Two-round phase king, which needs n > 4f, with different kinds of messages."""

import enum
from dataclasses import dataclass


def rounds(n, f):
    return 2 * (f + 1)


class PhaseKing:
    def __init__(self, p, n, f, value):
        self.p, self.n, self.f, self.value, self.is_sure = p, n, f, value, False

    def pack(self, value):
        return value

    def send(self, round, to):
        return self.pack(self.value) if round % 2 or self.p == round // 2 - 1 else None

    def receive(self, round, inbox):
        king, one = round // 2 - 1, self.pack(1)
        if round % 2:
            ones = self.value + list(inbox.values()).count(one)
            self.value = int(2 * ones > self.n)
            self.is_sure = 2 * max(ones, self.n - ones) > self.n + 2 * self.f
            return
        if not self.is_sure and self.p != king:
            self.value = int(inbox.get(king) == one)
        self.is_sure = False

    def decide(self):
        return self.value


class Order(enum.Enum):
    RETREAT = 0
    ATTACK = 1


@dataclass
class Vote:
    order: Order


class Generals(PhaseKing):
    def pack(self, value):
        return ("my vote", Vote(Order(value)))


class Trusting(PhaseKing):
    """Assumes that every message is a number."""

    @staticmethod
    def byzantine_messages(p, n, f, round):
        return ["junk"] if round == 3 else []

    def receive(self, round, inbox):
        super().receive(round, {sender: int(it) for sender, it in inbox.items()})
