"""FloodSet, which most tests extend.

A plain run imports the user's files again for each process, so this one has nothing else.
"""


def rounds(n, f):
    return f + 1


class FloodSet:
    def __init__(self, p, n, f, value):
        self.seen = {value}

    def send(self, round, to):
        return self.seen

    def receive(self, round, inbox):
        for values in inbox.values():
            self.seen |= values

    def decide(self):
        return min(self.seen)
