# Test it: sameview refute trb.py -n 4 -f 2 --problem trb
#
# Early-stopping terminating reliable broadcast. The sender is p0. In every round, a process sends
# what it has delivered, or "?" if it is still waiting, and it stops once it has passed its delivery
# on. If fewer than k processes have been silent by round k, some round revealed no new failure.
# The value would have arrived by then, so the process delivers SF ("the sender is faulty").
# With e faulty processes, every correct process delivers by round e+1.

UNKNOWN = "?"
SF = "SF"


class Process:
    def __init__(self, p, n, f, value):
        self.f = f
        self.others = set(range(n)) - {p}
        self.value = value if p == 0 else UNKNOWN
        self.silent = set()
        self.has_stopped = False

    def send(self, round, to):
        return None if self.has_stopped else self.value

    def receive(self, round, inbox):
        if self.value != UNKNOWN:
            self.has_stopped = True
            return
        self.silent |= self.others - set(inbox)
        known = [it for it in inbox.values() if it != UNKNOWN]
        if known:
            self.value = known[0]
        elif round == self.f + 1 or len(self.silent) < round:
            self.value = SF

    def decide(self):
        return None if self.value == UNKNOWN else self.value


def rounds(n, f):
    return f + 1


early = True  # Call decide after every round, so that an early delivery counts.
