"""Variants of Dolev-Strong, whose signatures a Byzantine process needs."""

from typing import NamedTuple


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
