"""Answers one request per line with one reply per line, in a process of its own.

A request that makes many calls writes a line with a number as each call begins. A request that is
only a string names a file to note these numbers in (`call-cell.ts`). After that, an occasional line
is enough to show that this process is alive.

A line such as ["read", "/a/b.py"] reports a file access.
"""

from __future__ import annotations

import contextlib
import json
import mmap
import os
import sys
import threading
import time
import traceback
from typing import NoReturn

from .accesses import AccessReporter
from .dispatch import Dispatcher, Reply, encoded
from .failure import Failure
from .printed import collect_output

if sys.platform != "win32":
    import resource

REPORT_EVERY_SECONDS = 0.1
LOOK_EVERY_SECONDS = 0.05
LONGEST_GAP_SECONDS = 0.5
"""A longer gap between two looks means that this process was suspended."""


class Server:
    def __init__(self, seconds: float, mebibytes: float) -> None:
        self.seconds, self.mebibytes = seconds, mebibytes
        # The algorithm must not read requests or write into replies, even through a C library.
        self.requests = os.fdopen(os.dup(0), "rb")
        self.replies = os.fdopen(os.dup(1), "wb")
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)
        collect_output()
        self.started: float | None = None
        self.cell: memoryview | None = None
        self.reported = 0.0
        self.lock = threading.RLock()
        if sys.platform != "win32":
            os.register_at_fork(before=reap_children)

    def serve(self) -> NoReturn:
        threading.Thread(target=self.enforce_limits, daemon=True).start()
        dispatcher = Dispatcher(self.begin_call, self.reply)
        for line in self.requests:
            if line.startswith(b'"'):
                self.map_cell(json.loads(line))
                continue
            self.started = time.monotonic()
            dispatcher.answer(line)
        # A normal exit would wait for the algorithm's threads.
        os._exit(0)

    def map_cell(self, path: str) -> None:
        # An interpreter in a container may not see the file.
        with contextlib.suppress(OSError), open(path, "r+b") as file:
            self.cell = memoryview(mmap.mmap(file.fileno(), 0)).cast("i")
        self.reply({})

    def begin_call(self, number: int) -> None:
        """Restarts the time limit, and says which call it is in case this process never replies."""
        self.started = now = time.monotonic()
        if self.cell is not None:
            self.cell[0] = number
            if now - self.reported < REPORT_EVERY_SECONDS:
                return
        self.reported = now
        with self.lock:
            os.write(self.replies.fileno(), b"%d\n" % number)

    def report_access(self, kind: str, path: str) -> None:
        """Writes at once, because the algorithm may end this process before it can reply."""
        with self.lock:
            os.write(self.replies.fileno(), f"{json.dumps([kind, path])}\n".encode())

    def reply(self, content: Reply) -> None:
        with self.lock:
            self.started = None
            self.replies.write(f"{encoded(content)}\n".encode())
            self.replies.flush()

    def enforce_limits(self) -> NoReturn:
        """Reports where the algorithm is when it exceeds a limit, and ends this process."""
        most = peak_mebibytes() + self.mebibytes
        watched, elapsed = None, 0.0
        while True:
            before = time.monotonic()
            time.sleep(LOOK_EVERY_SECONDS)
            started, now = self.started, time.monotonic()
            if started != watched:
                watched, elapsed, before = started, 0.0, max(before, started or now)
            elapsed += now - before if now - before <= LONGEST_GAP_SECONDS else LOOK_EVERY_SECONDS
            is_late = started is not None and elapsed > self.seconds
            if is_late or (started is not None and peak_mebibytes() > most):
                break
        try:
            frames = traceback.extract_stack(
                sys._current_frames()[threading.main_thread().ident or 0]
            )
            self.reply(
                {"failure": Failure("time" if is_late else "memory", "", "", frames).as_reply()}
            )
        finally:
            os._exit(1)


def reap_children() -> None:
    """Code that forks in every call and never waits would otherwise use up all process ids."""
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0] != 0:
            pass


def peak_mebibytes() -> float:
    if sys.platform == "win32":
        return 0
    unit = 1 << 20 if sys.platform == "darwin" else 1 << 10
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / unit


def main() -> NoReturn:
    seconds, mebibytes, *flags = sys.argv[2:]
    server = Server(float(seconds), float(mebibytes))
    if "report-files" in flags:
        AccessReporter(server.report_access).install()
    server.serve()
