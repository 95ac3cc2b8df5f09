"""Crusader broadcast: p0 sends its input, all echo it, and all then vote on the echoes."""


class Process:
    def __init__(self, p, n, f, value):
        self.p, self.quorum = p, n - f
        self.value = value if p == 0 else None

    def send(self, round, to):
        if round > 1 or self.p == 0:
            return "none" if self.value is None else self.value
        return None

    def receive(self, round, inbox):
        if round == 1:
            self.value = inbox.get(0, self.value)
            return
        votes = [self.value, *inbox.values()]
        self.value = next((it for it in (0, 1) if votes.count(it) >= self.quorum), None)

    def decide(self):
        return [] if self.value is None else [self.value]


def rounds(n, f):
    return 3


def crusader(e):
    decisions = [e.decisions[p] for p in e.correct]
    if e.is_correct[0]:
        return all(it == [e.inputs[0]] for it in decisions)
    return [0] not in decisions or [1] not in decisions


properties = {"crusader": crusader}
