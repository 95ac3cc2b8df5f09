"""Algorithms whose messages are constants of their module, or contain them."""

from dataclasses import dataclass
from types import SimpleNamespace
from typing import NamedTuple

from mixing import Mixing


@dataclass(frozen=True)
class Vote:
    sender: int
    value: int


VOTES = [Vote(0, 0), Vote(1, 1)]


class MixingConstants(Mixing):
    def send(self, round, to):
        return VOTES[self.value]

    def is_mixed(self, message):
        return message.sender != message.value


class KeepingConstants(Mixing):
    """A mixture must hold the constant itself, and not a copy."""

    def send(self, round, to):
        return (VOTES[self.value], self.value)

    def is_mixed(self, message):
        return message[0] is VOTES[1] and message[1] == 0


OFFER = SimpleNamespace(offer=0, round=1)


class MixingSimilarConstants(Mixing):
    """A mixture of replies has the same values as the constant offer, but other fields."""

    def send(self, round, to):
        if to == 0:
            return OFFER
        return SimpleNamespace(reply=self.value, round=self.value)

    def is_mixed(self, message):
        return message == SimpleNamespace(reply=0, round=1)


class Signed(NamedTuple):
    signer: int
    value: object


ORDERS = [Signed(0, 0), Signed(0, 1)]


class ConstantOrders(Mixing):
    """Never decides if a lieutenant presents an order that p0 has not signed."""

    def __init__(self, p, n, f, value):
        self.p, self.value = p, value

    def send(self, round, to):
        return ORDERS[self.value] if self.p == 0 else None

    def is_mixed(self, message):
        return self.p == 0 and message == ORDERS[1 - self.value]
