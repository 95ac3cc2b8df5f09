"""Floods the inputs as pairs, and decides on their vector one round after a quiet round."""


class Process:
    early = True

    def __init__(self, p, n, f, value):
        self.n, self.last = n, f + 1
        self.known, self.fresh = {p: value}, {(p, value)}
        self.senders, self.is_ready, self.vector = n - 1, False, None

    def send(self, round, to):
        return (self.fresh, self.is_ready) if self.vector is None else None

    def receive(self, round, inbox):
        if self.vector is not None:
            return
        was_ready = self.is_ready
        if not was_ready:
            pairs = {pair for fresh, _ in inbox.values() for pair in fresh}
            self.fresh = {pair for pair in sorted(pairs) if pair[0] not in self.known}
            self.known = dict(sorted({*self.known.items(), *pairs}))
            self.is_ready = len(inbox) == self.senders or any(it for _, it in inbox.values())
            self.senders = len(inbox)
        if was_ready or round == self.last:
            self.vector = [self.known.get(p) for p in range(self.n)]

    def decide(self):
        return self.vector


def rounds(n, f):
    return f + 1


def vector(e):
    return all(e.decisions[p][q] == e.inputs[q] for p in e.correct for q in e.correct)


properties = {"vector": vector}
