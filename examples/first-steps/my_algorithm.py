# Test it: sameview refute my_algorithm.py -n 3 -f 1
class Process:
    # p is 0 to n-1, and the input value is 0 or 1.
    def __init__(self, p, n, f, value):
        self.value = value
        self.heard = n - 1
        self.last = f + 1
        self.done = False

    # Called once per receiver. Rounds count from 1.
    def send(self, round, to):
        return self.value

    # inbox is {sender: message}, from the other processes only.
    def receive(self, round, inbox):
        least = min([self.value, *inbox.values()])
        self.done = least == self.value or round == self.last
        self.value, self.heard = least, len(inbox)

    # None means no decision yet. The first decision is final.
    def decide(self):
        return self.value if self.done else None


def rounds(n, f):
    return f + 1


early = True  # Call decide after every round, not just the last.
