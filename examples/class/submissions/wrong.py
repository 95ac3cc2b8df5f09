"""Sends only its own input, so it never forwards a value."""


class Process:
    def __init__(self, p, n, f, value):
        self.value, self.seen = value, {value}

    def send(self, round, to):
        return {self.value}

    def receive(self, round, inbox):
        for values in inbox.values():
            self.seen |= values

    def decide(self):
        return min(self.seen)


def rounds(n, f):
    return f + 1
