"""Exponential information gathering for Byzantine failures, with the tree as a dict of paths."""

from itertools import permutations


def rounds(n, f):
    return f + 1


class Process:
    def __init__(self, p, n, f, value):
        self.p, self.n, self.f = p, n, f
        self.tree = {(): value}

    def paths(self, round, sender):
        return permutations([q for q in range(self.n) if q != sender], round - 1)

    def send(self, round, to):
        return {path: self.tree[path] for path in self.paths(round, self.p)}

    def receive(self, round, inbox):
        for sender in range(self.n):
            level = self.tree if sender == self.p else inbox.get(sender)
            for path in self.paths(round, sender):
                self.tree[(*path, sender)] = int(isinstance(level, dict) and level.get(path) == 1)

    def majority(self, path):
        if len(path) > self.f:
            return self.tree[path]
        votes = [self.majority((*path, q)) for q in range(self.n) if q not in path]
        return int(2 * sum(votes) > len(votes))

    def decide(self):
        return self.majority(())
