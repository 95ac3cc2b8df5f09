"""Plain runs: each process is a real object in its own instance of the user's modules.

A state is the history of calls that led to it, and has a negative number. A call takes the object
that is in that state, so a single execution never copies or rebuilds one. If the object has moved
on, as in a search, a new one replays the history.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import Any, NamedTuple

from .failure import Failure, call
from .instance import Instance
from .load import Definition, Problem, with_problem
from .names import Names
from .printed import unprinted
from .store import Store, frozen, shown, thawed

SPARE_PROCESSES = 64
"""The objects that are kept beyond two for each process, which the hexagon needs."""


class Process(NamedTuple):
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


class PlainSteps:
    """The requests that start with "plain.". A step returns the next state and its result."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self._calls: list[Call] = []
        self._live: dict[int, Process] = {}

    def is_available(self) -> bool:
        """False if the user's file cannot be run a second time."""
        try:
            self._new_instance()
        except Failure:
            return False
        return True

    def init(self, problem: Problem, p: int, n: int, f: int, *rest: float) -> int:
        def perform(_: None) -> tuple[Process, object]:
            instance, algorithm = self._new_instance(), self._host.algorithm
            with instance.active():
                # These have been called on the original, and may store n and f.
                for name in ("supports_size", "rounds"):
                    function = instance.function(name, getattr(algorithm, name))
                    with unprinted():
                        _ = function and call(with_problem(function, problem), n, f)
                created = call(with_problem(instance.kind, problem), p, n, f, *rest)
            return Process(created, instance, p, n), None

        return self._step(None, "__init__", perform)[0]

    def send(self, state: int, round: int) -> tuple[int, object]:
        """Calls `send` for every receiver. The result has False in the sender's own place."""

        def message_to(to: int, process: Process) -> int | None:
            message, constants = call(process.object.send, round, to), process.instance.constants
            constants.forget_changed()
            tree = frozen(message, constants, is_message=True)
            return None if tree is None else self._host.store.number_of_message(tree)

        def run(process: Process) -> object:
            return [to != process.p and message_to(to, process) for to in range(process.n)]

        return self._method(state, "send", run)

    def receive(self, state: int, round: int, senders: list[int], messages: list[int]) -> object:
        def run(process: Process) -> None:
            trees, constants = self._host.store.trees, process.instance.constants
            inbox = {q: thawed(trees[it], constants) for q, it in zip(senders, messages)}
            call(process.object.receive, round, inbox)

        return self._method(state, "receive", run)

    def decide(self, state: int) -> object:
        def run(process: Process) -> object:
            return self._host.decision(self._in_original(call(process.object.decide), process))

        return self._method(state, "decide", run)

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
        """The state for a check, which belongs to the original modules and may change it."""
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
        return Instance(self._host.algorithm, self._host.names(), self._host.store.constants)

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
        self._live[state] = process
        if len(self._live) > 2 * process.n + SPARE_PROCESSES:
            del self._live[next(iter(self._live))]

    def _take(self, state: int) -> Process:
        """The process in this state, which replays the calls since its latest live state."""
        missed: list[Call] = []
        known: int | None = state
        while known is not None and known not in self._live:
            missed.append(self._calls[-1 - known])
            known = missed[-1].before
        process: Any = known and self._live.pop(known)
        for step in reversed(missed):
            with unprinted():
                process, result = step.perform(process)
            if result != step.result:
                reason = f"{step.name} gave different results for the same state and arguments"
                raise Failure(
                    "side-effect", reason, "remove random numbers, clocks, id() and files"
                )
        return process  # type: ignore[no-any-return]
