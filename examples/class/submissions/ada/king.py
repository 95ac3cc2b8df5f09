"""Phase king for n > 4f: f+1 phases of two rounds."""


class Process:
    def __init__(self, p, n, f, value):
        self.p, self.n, self.f = p, n, f
        self.value, self.is_firm = value, False

    def send(self, round, to):
        return self.value if round % 2 == 1 or self.p == king(round) else None

    def receive(self, round, inbox):
        if round % 2 == 1:
            votes = [self.value, *inbox.values()]
            self.value = 1 if votes.count(1) > self.n / 2 else 0
            self.is_firm = votes.count(self.value) > self.n / 2 + self.f
        elif not self.is_firm and self.p != king(round):
            self.value = 1 if inbox.get(king(round)) == 1 else 0

    def decide(self):
        return self.value


def king(round):
    return round // 2 - 1


def rounds(n, f):
    return 2 * (f + 1)
