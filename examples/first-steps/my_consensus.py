# Test it: sameview refute my_consensus.py -n 3 -f 1
class Process:
    # p is 0 to n-1, and the input value is 0 or 1.
    def __init__(self, p, n, f, value):
        self.value = value

    # Return this round's message for the process `to`, or None.
    def send(self, round, to):
        return None

    # inbox is {sender: message}, from the other processes only.
    def receive(self, round, inbox):
        pass

    # Called once, after the last round.
    def decide(self):
        return self.value


def rounds(n, f):
    return f + 1
