"""Takes messages apart, rebuilds them, and writes them as text, for Byzantine processes."""

from __future__ import annotations

import contextlib
from collections.abc import Callable

from . import parts
from .failure import Failure, raised
from .message_text import MessageText, NoText
from .names import Names
from .printed import unprinted
from .shared import SharedData
from .store import Store, frozen, shown


class Messages:
    """The requests that begin with "messages.". A message or a part of one is a stored number."""

    def __init__(self, store: Store, shared: SharedData) -> None:
        self._store, self._shared = store, shared
        self._constants = store.constants
        self._text: MessageText | None = None
        self._opened_constants: dict[tuple[object, ...], int] = {}
        """The numbers of the module-level containers that `open` saw, by `content_key`."""

    def write(self, number: int) -> str:
        try:
            with unprinted():
                return self.text().write(self._store.trees[number])
        except NoText as error:
            reason = f"a Byzantine message cannot be written down, because it contains {error}"
            hint = "send numbers, strings, containers and instances of your own classes"
            raise Failure("shape", reason, hint) from None

    def read(self, text: str) -> object:
        try:
            tree = self.text().read(text)
        except NoText as error:
            return {"error": str(error)}
        except SyntaxError as error:
            return {"error": f"it is not a Python expression ({error.msg})"}
        except Exception as error:
            return {"error": raised(error).reason}
        return {} if tree is None else {"number": self._store.number(tree)}

    def open(self, number: int) -> object:
        """The top level of a message, or of a part of one, with its parts as numbers."""
        value = self._store.copy(number)
        container = parts.opened(value)
        # A module's own object need not be copyable, because it is sent as it is.
        with contextlib.suppress(Failure):
            if container is not None:
                numbers = [
                    self._store.number(frozen(it, self._constants, True)) for it in container.parts
                ]
                if id(value) in self._constants.numbers:
                    self._opened_constants.setdefault(parts.content_key(value, numbers), number)
                return {**container._asdict(), "parts": numbers}
        leaf = {
            "kind": "leaf",
            "identity": str(number),
            "text": shown(value, None, self._shared.classes),
        }
        if type(value) is str:
            return {**leaf, "string": value}
        is_number = type(value) in (int, float) and abs(value) < 2**53
        return {**leaf, "number": value} if is_number else leaf

    def rebuild(self, template: int, numbers: list[int], dropped: int | None) -> int | None:
        """A container like the template with other parts, or None if there can be none."""
        value = self._store.copy(template)
        # Code may recognise a module's own object by its identity, which a copy would lose.
        constant = self._opened_constants.get(parts.content_key(value, numbers))
        if constant is not None and dropped is None:
            return constant
        return self._forged(
            lambda: parts.rebuilt(value, list(map(self._store.copy, numbers)), dropped)
        )

    def extend(self, template: int, donor: int, index: int) -> int | None:
        """A record like the template with an entry of the donor, or None if there can be none."""
        return self._forged(
            lambda: parts.extended(self._store.copy(template), self._store.copy(donor), index)
        )

    def literal(self, value: int | str | None) -> int:
        return self._store.number(value)

    def names(self) -> Names:
        return self.text().names

    def text(self) -> MessageText:
        if self._text is None or self._text.names.modules is not self._shared.modules:
            self._text = MessageText(Names(self._shared.modules), self._constants)
        return self._text

    def _forged(self, make: Callable[[], object]) -> int | None:
        """The number of a forged message, or None if it cannot be built or written as text."""
        # The parts may be unhashable, and a class of the user's may reject them.
        with unprinted(), contextlib.suppress(Exception):
            tree = frozen(make(), self._constants, True)
            self.text().write(tree)
            return self._store.number(tree)
        return None
