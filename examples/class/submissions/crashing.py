"""Assumes that a message arrives from every other process."""


class Process:
    def __init__(self, p, n, f, value):
        self.others, self.seen = set(range(n)) - {p}, {value}

    def send(self, round, to):
        return self.seen

    def receive(self, round, inbox):
        for sender in self.others:
            self.seen |= inbox[sender]

    def decide(self):
        return min(self.seen)


def rounds(n, f):
    return f + 1
