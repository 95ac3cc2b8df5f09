"""Variants of phase king, whose messages a Byzantine process must take apart."""

from dataclasses import dataclass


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
