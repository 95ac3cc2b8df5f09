"""Algorithms whose messages a Byzantine process must take apart, or whose signatures it needs."""

from dataclasses import dataclass
from types import SimpleNamespace
from typing import NamedTuple


@dataclass(frozen=True)
class Vote:
    sender: int
    value: int


class Checking:
    """Two-round phase king, which discards a vote in another's name."""

    def __init__(self, p, n, f, value):
        self.p, self.n, self.f, self.value, self.is_sure = p, n, f, value, False

    @staticmethod
    def rounds(n, f):
        return 2 * (f + 1)

    def pack(self):
        return Vote(self.p, self.value)

    def votes(self, sender, message):
        return [(sender, message.value)] if message.sender == sender else []

    def send(self, round, to):
        return self.pack() if round % 2 or self.p == round // 2 - 1 else None

    def receive(self, round, inbox):
        heard = dict(vote for item in inbox.items() for vote in self.votes(*item))
        heard[self.p] = self.value
        if round % 2:
            votes = list(heard.values())
            self.value = int(2 * votes.count(1) > self.n)
            self.is_sure = 2 * votes.count(self.value) > self.n + 2 * self.f
        elif not self.is_sure:
            self.value = int(heard.get(round // 2 - 1) == 1)

    def decide(self):
        return self.value


class Believing(Checking):
    def votes(self, sender, message):
        return [(message.sender, message.value)]


class Asserting(Checking):
    def votes(self, sender, message):
        assert message.sender == sender
        return [(sender, message.value)]


class Tuples(Checking):
    def pack(self):
        return (self.p, self.value)

    def votes(self, sender, message):
        return [message] if message[0] == sender else []


class Dicts(Checking):
    def pack(self):
        return {"sender": self.p, "value": self.value}

    def votes(self, sender, message):
        return [(sender, message["value"])]


class Sets(Checking):
    """Gives a set with both values, which no correct process sends, three votes."""

    def pack(self):
        return {self.value}

    def votes(self, sender, message):
        if len(message) == 2:
            return [(sender + k * self.n, 1) for k in range(3)]
        return [(sender, it) for it in message]


class Signed(NamedTuple):
    signer: int
    value: object


class DolevStrong:
    def __init__(self, p, n, f, value):
        self.p, self.seen = p, {value} if p == 0 else set()
        self.relays = [Signed(0, value)] if p == 0 else []

    @staticmethod
    def rounds(n, f):
        return f + 1

    def is_enough(self, signers, round):
        return len(set(signers)) == round

    def send(self, round, to):
        return self.relays or None

    def receive(self, round, inbox):
        self.relays = []
        for chain in [it for message in inbox.values() for it in message]:
            value, signers = chain, []
            while isinstance(value, Signed):
                value, signers = value.value, [value.signer, *signers]
            if signers[0] == 0 and self.is_enough(signers, round) and value not in self.seen:
                self.seen.add(value)
                self.relays.append(Signed(self.p, chain))

    def decide(self):
        return int(self.seen == {1})


class Lenient(DolevStrong):
    def is_enough(self, signers, round):
        return True


class Keyed(DolevStrong):
    """Its signatures are the keys of a dict."""

    def send(self, round, to):
        return dict.fromkeys(self.relays) or None


class Pair(list):
    def __init__(self, value):
        super().__init__([value, value])


class Mixing:
    """Never decides after a message whose two values differ."""

    def __init__(self, p, n, f, value):
        self.value = value

    def send(self, round, to):
        return Pair(self.value)

    def receive(self, round, inbox):
        if any(self.is_mixed(it) for it in inbox.values()):
            self.value = None

    def is_mixed(self, message):
        return message[0] != message[1]

    def decide(self):
        return self.value

    @staticmethod
    def rounds(n, f):
        return 1


class Tagged(dict):
    def __init__(self, value):
        super().__init__(value=value)
        self.tag = value


class MixingAttributes(Mixing):
    def send(self, round, to):
        return Tagged(self.value)

    def is_mixed(self, message):
        return message.tag != message["value"]


class Slotted(dict):
    __slots__ = ("tag",)


class MixingSlots(MixingAttributes):
    def send(self, round, to):
        message = Slotted(value=self.value)
        message.tag = self.value
        return message


class AddingAttributes(Mixing):
    """Never decides after a message that is marked for two receivers."""

    def send(self, round, to):
        message = self.pack()
        setattr(message, f"for_{to}", True)
        return message

    def pack(self):
        message = Tagged(1)
        message["round"] = 1
        return message

    def is_mixed(self, message):
        return sum(name.startswith("for_") for name in vars(message)) > 1


class AddingListAttributes(AddingAttributes):
    def pack(self):
        return Pair(1)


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


class AddingEntries(Mixing):
    def send(self, round, to):
        return {to: self.value}

    def is_mixed(self, message):
        return len(message) > 1


ORDERS = [Signed(0, 0), Signed(0, 1)]


class ConstantOrders(Mixing):
    """Never decides if a lieutenant presents an order that p0 has not signed."""

    def __init__(self, p, n, f, value):
        self.p, self.value = p, value

    def send(self, round, to):
        return ORDERS[self.value] if self.p == 0 else None

    def is_mixed(self, message):
        return self.p == 0 and message == ORDERS[1 - self.value]
