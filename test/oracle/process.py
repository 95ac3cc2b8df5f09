"""Plays one history per line, each in a new operating-system process. See own-processes.ts."""

import copy
import json
import os
import runpy
import sys


def play(code, p, n, f, rounds, input, inboxes):
    sys.path.insert(0, os.path.dirname(code))
    process = runpy.run_path(code, run_name="played")["Process"](p, n, f, input)

    def sent(round):
        return [None if to == p else copy.deepcopy(process.send(round, to)) for to in range(n)]

    for round, inbox in enumerate(inboxes, 1):
        sent(round)
        process.receive(round, dict(inbox))
    return [process.decide()] if len(inboxes) == rounds else sent(len(inboxes) + 1)


sys.dont_write_bytecode = True
# These are slow to import, and hold nothing yet that a child could change.
for name in ("dataclasses", "logging", "pkgutil", "queue", "weakref"):
    __import__(name)
for line in sys.stdin:
    if os.fork() == 0:
        print(json.dumps(play(**json.loads(line))), flush=True)
        os._exit(0)
    os.wait()
