"""Variants of FloodSet that stop early or forget, in Python."""

from flooding import FloodSet


def rounds(n, f):
    return f + 1


class Forgetful(FloodSet):
    def receive(self, round, inbox):
        self.seen = set().union(*inbox.values())

    def decide(self):
        return 0 if 0 in self.seen else 1


class Hasty(FloodSet):
    early = True

    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.last, self.is_done = f + 1, False

    def receive(self, round, inbox):
        before = frozenset(self.seen)
        super().receive(round, inbox)
        self.is_done = self.seen == before or round >= self.last

    def decide(self):
        return min(self.seen) if self.is_done else None


class EarlyStopping(Hasty):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.heard = set(range(n)) - {p}

    def receive(self, round, inbox):
        FloodSet.receive(self, round, inbox)
        self.is_done = set(inbox) == self.heard or round == self.last
        self.heard = set(inbox)


class SilentDecider(EarlyStopping):
    def send(self, round, to):
        return None if self.is_done else self.seen
