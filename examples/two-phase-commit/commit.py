# Test it: sameview refute commit.py -n 3 -f 1 --problem commit
#
# Two-phase commit. An input is a vote: 1 is yes, 0 is no. The participants send their votes to the
# coordinator p0, which announces the outcome. If p0 crashes in between, the others cannot decide,
# so the test finds a violation of termination. Add "--property uniform --property validity" to
# check only that the protocol is safe.


class Coordinator:
    def __init__(self, p, n, f, vote):
        self.n = n
        self.vote = vote
        self.outcome = None

    def send(self, round, to):
        return self.outcome

    def receive(self, round, inbox):
        if round == 1:
            yes_votes = self.vote + list(inbox.values()).count(1)
            self.outcome = "commit" if yes_votes == self.n else "abort"

    def decide(self):
        return self.outcome


class Participant:
    def __init__(self, p, n, f, vote):
        self.vote = vote
        self.outcome = None

    def send(self, round, to):
        return self.vote if round == 1 and to == 0 else None

    def receive(self, round, inbox):
        if round == 2:
            self.outcome = inbox.get(0)

    def decide(self):
        return self.outcome


def Process(p, n, f, vote):
    return (Coordinator if p == 0 else Participant)(p, n, f, vote)


def rounds(n, f):
    return 2


early = True  # Call decide after every round, so that a decision made before a crash counts.
