# Test it: sameview refute broadcast.py -n4 -f1 --failures byzantine --signatures --validity sender
#
# Dolev-Strong: p0 broadcasts its input in f + 1 rounds, with any number of Byzantine processes.
# With --signatures, a dict with the key "signer" is a signature on its other entries, and only
# that process can make it. So signatures need no keys and no hashes.


def sign(p, content):
    """Process p's signature on a value, or on another signature."""
    return {"signer": p, "content": content}


def verify(signed):
    """Returns the value inside a chain of signatures, and its signers from first to last."""
    signers = []
    while isinstance(signed, dict):
        signers.insert(0, signed["signer"])
        signed = signed.get("content")
    return signed, signers


class Process:
    def __init__(self, p, n, f, value):
        self.p = p
        self.accepted = {value} if p == 0 else set()
        self.relays = [sign(p, value)] if p == 0 else []

    def send(self, round, to):
        return self.relays or None

    def receive(self, round, inbox):
        self.relays = []
        for chains in inbox.values():
            for chain in chains:
                value, signers = verify(chain)
                # In round k, a value needs the signatures of p0 and of k - 1 other processes.
                is_valid = value in (0, 1) and signers[:1] == [0] and len(set(signers)) == round
                if is_valid and value not in self.accepted:
                    self.accepted.add(value)
                    self.relays.append(sign(self.p, chain))

    def decide(self):
        """In a broadcast, a process may decide any value. "SF" means "sender faulty"."""
        return min(self.accepted) if len(self.accepted) == 1 else "SF"


def rounds(n, f):
    return f + 1
