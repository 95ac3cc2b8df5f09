"""FloodSet."""


class Process:
    def __init__(self, p, n, f, value):
        self.seen = {value}

    def send(self, round, to):
        return self.seen

    def receive(self, round, inbox):
        for values in inbox.values():
            self.seen |= values

    def decide(self):
        return min(self.seen)


def rounds(n, f):
    return f + 1
