"""Waits for a message from a process that has crashed."""


class Process:
    def __init__(self, p, n, f, value):
        self.n, self.seen = n, {value}

    def send(self, round, to):
        return self.seen

    def receive(self, round, inbox):
        while len(inbox) < self.n - 1:
            pass
        for values in inbox.values():
            self.seen |= values

    def decide(self):
        return min(self.seen)


def rounds(n, f):
    return f + 1
