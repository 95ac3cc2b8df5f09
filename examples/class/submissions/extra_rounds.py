"""Correct, but takes twice as many rounds as the assignment allows."""


class Process:
    def __init__(self, p, n, f, value):
        self.seen = {value}

    def send(self, round, to):
        return self.seen if round % 2 == 0 else None

    def receive(self, round, inbox):
        for values in inbox.values():
            self.seen |= values

    def decide(self):
        return min(self.seen)


def rounds(n, f):
    return 2 * (f + 1)
