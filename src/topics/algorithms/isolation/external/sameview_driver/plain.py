"""Plain runs: each process is a real object in its own instance of the user's modules.

A state is the history of calls that led to it, and has a negative number. A call takes the object
that is in that state, so a single execution never copies or rebuilds one. If the object has moved
on, as in a search, a new one replays the history.

The original is the first import of the user's modules, on which `steps.py` makes its calls.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

from .failure import Failure, call
from .instance import Instance
from .load import Definition, Problem, with_problem
from .names import Names
from .printed import unprinted
from .store import Store, frozen, shown, thawed
from .varying import ImportedValues, Place, name_of

SPARE_PROCESSES = 64
"""The objects to keep in addition to 2n. The proof for n <= 3f runs two copies of each process."""


class Process(NamedTuple):
    """An object of the user's class, and the instance of the modules that it belongs to."""

    object: Any
    instance: Instance
    p: int
    n: int


class Call(NamedTuple):
    """A call, and the state before it. `perform` returns the process and the result."""

    before: int | None
    name: str
    perform: Callable[[Any], tuple[Process, object]]
    result: object


class Host(NamedTuple):
    """What plain runs share with the search."""

    algorithm: Definition
    store: Store
    names: Callable[[], Names]
    decision: Callable[[object], object]
    check_shared: Callable[[str], None]
    begin_call: Callable[[int], None]
    imported: ImportedValues


class PlainSteps:
    """The requests that start with "plain.". A step returns the next state and its result."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self._calls: list[Call] = []
        """Call i leads to state -1 - i."""
        self._live: dict[int, Process] = {}
        """The objects that currently exist, by state, least recently used first."""
        self._batch_instance: Instance | None = None
        self._sizes: dict[int, int] = {}
        self._varying: list[Place] = []
        """The variables that get a different value on each import, such as a random seed."""
        self.shares_varying = False
        """Whether each instance gets the original's value of a variable that varies."""

    def is_available(self) -> bool:
        """False if the user's file cannot be run a second time."""
        try:
            instance = self._new_instance()
        except Failure:
            return False
        self._varying = self._host.imported.differing(ImportedValues(instance.all_modules))
        return True

    def varying(self) -> str | None:
        """A variable that differs between the instances. Call `is_available` first."""
        return name_of(self._varying[0]) if self._varying and not self.shares_varying else None

    def init(self, problem: Problem, p: int, n: int, f: int, *rest: float) -> int:
        def perform(_: None) -> tuple[Process, object]:
            instance, algorithm = self._batch_instance or self._new_instance(), self._host.algorithm
            with instance.active():
                # These have been called on the original, and may store n and f.
                for name in ("supports_size", "rounds"):
                    function = instance.function(name, getattr(algorithm, name))
                    with unprinted():
                        _ = function and call(with_problem(function, problem), n, f)
                created = call(with_problem(instance.kind, problem), p, n, f, *rest)
            return Process(algorithm.checked_process(created), instance, p, n), None

        return self._step(None, "__init__", perform)[0]

    def send(self, state: int, round: int) -> tuple[int, object]:
        """Calls `send` for every receiver. The result has False in the sender's own place."""
        return self._method(state, "send", lambda process: self._send(process, round))

    def receive(self, state: int, round: int, senders: list[int], messages: list[int]) -> object:
        def run(process: Process) -> None:
            self._receive(process, round, zip(senders, messages))

        return self._method(state, "receive", run)

    def decide(self, state: int) -> object:
        return self._method(state, "decide", self._decide)

    def play(self, rounds: int, histories: list[Any]) -> list[object]:
        """Takes each new process through its inboxes, as call i for history i.

        A result has the messages of each round, the decision with its round, and the total size of
        all messages. It is None if a method raises an exception or sends what cannot be sent.
        """
        results: list[object] = []
        # Running the file can take far longer than a history, so a batch shares one instance.
        self._batch_instance = self._new_instance()
        try:
            for i, (state, inboxes) in enumerate(histories):
                self._host.begin_call(i)
                results.append(self._play_unless_failing(state, rounds, inboxes))
        finally:
            self._batch_instance = None
        self._host.check_shared("a method")
        return results

    def _play_unless_failing(self, state: int, rounds: int, inboxes: list[Any]) -> object:
        try:
            return self._play(self._take(state), rounds, inboxes)
        except Failure as failure:
            if failure.kind not in ("threw", "message"):
                raise
            return None

    def _play(self, process: Process, rounds: int, inboxes: list[Any]) -> object:
        sent: list[Any] = []
        decision = None
        with process.instance.active(), unprinted():
            # Round 0 is the start, where an early-stopping process may already decide.
            for round in range(len(inboxes) + 1):
                if round > 0:
                    sent.append(self._send(process, round))
                    self._receive(process, round, inboxes[round - 1])
                if decision is None and (self._host.algorithm.early or round == rounds):
                    answer = self._decide(process)
                    decision = None if answer is None else (answer, round)
        messages = [it for all_sent in sent for it in all_sent if type(it) is int]
        messages += [number for inbox in inboxes for _, number in inbox]
        return sent, decision, sum(map(self._size_of, messages))

    def _size_of(self, message: int) -> int:
        if message not in self._sizes:
            self._sizes[message] = len(repr(self._host.store.trees[message]))
        return self._sizes[message]

    def _send(self, process: Process, round: int) -> object:
        def message_to(to: int) -> int | None:
            message, constants = call(process.object.send, round, to), process.instance.constants
            constants.forget_changed()
            tree = frozen(message, constants, is_message=True)
            return None if tree is None else self._host.store.number_of_message(tree)

        return [to != process.p and message_to(to) for to in range(process.n)]

    def _receive(self, process: Process, round: int, messages: Iterable[Sequence[int]]) -> None:
        trees, constants = self._host.store.trees, process.instance.constants
        inbox = {sender: thawed(trees[number], constants) for sender, number in messages}
        call(process.object.receive, round, inbox)

    def _decide(self, process: Process) -> object:
        return self._host.decision(self._in_original(call(process.object.decide), process))

    def show(self, state: int) -> str:
        process = self._take(state)
        instance = process.instance
        function = instance.function("show_state", self._host.algorithm.show["state"])
        classes = {it for it in instance.names.objects.values() if isinstance(it, type)}
        with instance.active():
            text = shown(
                process.object, function, [it for it in classes if instance.names.is_own(it)]
            )
        self._keep(state, process)
        return text

    def observed(self, state: int) -> object:
        """The state for an `always` or `sometimes` check, which may modify what it is given."""
        process = self._take(state)
        copy = self._in_original(process.object, process)
        if copy is not process.object:
            self._keep(state, process)
        return copy

    def _in_original(self, value: object, process: Process) -> object:
        """A copy with the original's classes, or the value itself if it cannot be copied."""
        with contextlib.suppress(Failure):
            tree = frozen(value, process.instance.constants, is_message=True)
            return thawed(tree, self._host.store.constants)
        return value

    def _new_instance(self) -> Instance:
        instance = Instance(self._host.algorithm, self._host.names(), self._host.store.constants)
        if self.shares_varying and self._varying:
            self._host.imported.copy_to(instance.all_modules, self._varying)
        return instance

    def _method(
        self, state: int, name: str, run: Callable[[Process], object]
    ) -> tuple[int, object]:
        def perform(process: Process) -> tuple[Process, object]:
            with process.instance.active():
                return process, run(process)

        return self._step(state, name, perform)

    def _step(
        self, before: int | None, name: str, perform: Callable[[Any], tuple[Process, object]]
    ) -> tuple[int, object]:
        process, result = perform(before and self._take(before))
        self._host.check_shared(name)
        self._calls.append(Call(before, name, perform, result))
        self._keep(-len(self._calls), process)
        return -len(self._calls), result

    def _keep(self, state: int, process: Process) -> None:
        """Stores the object for the next call in this state, and drops the oldest if necessary."""
        self._live[state] = process
        if len(self._live) > 2 * process.n + SPARE_PROCESSES:
            del self._live[next(iter(self._live))]

    def _take(self, state: int) -> Process:
        """Removes and returns the object in this state. Use `_keep` to put it back.

        If there is none, it replays the calls since the nearest live ancestor, or from the start.
        """
        missed: list[Call] = []
        ancestor: int | None = state
        while ancestor is not None and ancestor not in self._live:
            missed.append(self._calls[-1 - ancestor])
            ancestor = missed[-1].before
        process: Any = ancestor and self._live.pop(ancestor)
        for step in reversed(missed):
            with unprinted():
                process, result = step.perform(process)
            if result != step.result:
                raise self._unrepeatable(step.name)
        return process  # type: ignore[no-any-return]

    def _unrepeatable(self, method: str) -> Failure:
        variable = self.varying()
        if variable is None:
            reason = f"{method} gave different results for the same state and arguments"
            return Failure("side-effect", reason, "remove random numbers, clocks, id() and files")
        return Failure(
            "side-effect",
            f"{variable} gets a new value each time the file is loaded, "
            "so each process has its own",
            f"give {variable} a fixed value. If it never affects a result, use --assume-stateless",
        )
