"""Turns the values that the user's functions return into JSON data, and decisions back again."""

from __future__ import annotations

import enum
import operator
from typing import Any

from .decisions import Decisions, normalised
from .message_text import NoText
from .messages import Messages
from .printed import unprinted
from .shared import SharedData
from .store import Store, shown
from .values import Freezer, Thawer, Tree, Uncopyable


class Results:
    def __init__(self, store: Store, shared: SharedData, messages: Messages) -> None:
        self._constants = store.constants
        self._shared, self._messages = shared, messages
        self._decisions = Decisions()
        self._strings: dict[str, str] = {}
        self._described: dict[Tree, object] = {}
        """The results of `decision`, because writing a text takes longer than most steps."""
        self._trees: dict[str, Tree] = {}
        """The decisions that have been read, by their text."""

    def as_json(self, value: Any) -> object:
        """A result as JSON data. Anything that JSON cannot hold becomes {"repr": text}."""
        if value is None or type(value) is str:
            return value
        if is_number(value):
            return value if type(value) is float else int(value)
        return self._with_repr(value)

    def _with_repr(self, value: object) -> dict[str, object]:
        return {"repr": shown(value, None, self._shared.classes)}

    def decision(self, value: object) -> object:
        """Like `as_json`, but adds a "text" from which a property can get the value back."""
        if value is None:
            return value
        if isinstance(value, str) and (type(value) is str or isinstance(value, enum.Enum)):
            string = str.__str__(value)
            self._strings.setdefault(string, value)
            return string
        value = normalised(value)
        if is_number(value):
            plain = self.as_json(value)
            self._decisions.add(plain, repr(plain))
            return plain
        try:
            tree = Freezer(self._constants, is_message=True).freeze(value)
        except Uncopyable:
            return self.as_json(value)
        if tree not in self._described:
            self._described[tree] = self._with_text(value, tree)
        return self._described[tree]

    def _with_text(self, value: object, tree: Tree) -> object:
        plain = self._with_repr(value)
        try:
            with unprinted():
                text = self._messages.text().write(tree)
        except (NoText, Uncopyable):
            return plain
        self._decisions.add(Thawer(self._constants).thaw(tree), text)
        if isinstance(value, enum.Enum) and stands_for_its_value(value):
            plain["word"] = value.value if isinstance(value.value, str) else int(value.value)
        return {**plain, "text": text}

    def read_decision(self, data: Any) -> object:
        """Turns a decision from sameview back into the value that `decision` was given."""
        if isinstance(data, str):
            return self._strings[data] if data in self._strings else self._member_for(data)
        if not isinstance(data, dict):
            return data
        text = data["$text"]
        with unprinted():
            if text not in self._trees:
                self._trees[text] = self._messages.text().read(text)
            return Thawer(self._constants).thaw(self._trees[text])

    def _member_for(self, string: str) -> object:
        """A string that another interpreter has decided may be a member of a string enum."""
        enums = (kind for kind in self._shared.classes if issubclass(kind, enum.Enum))
        members: list[object] = [member for kind in enums for member in kind]
        return next((member for member in members if member == string), string)


def stands_for_its_value(member: enum.Enum) -> bool:
    """An enum without both 0 and 1 is a marker such as `SF = auto()`, and names no input."""
    if isinstance(member.value, str):
        return True
    numbers = [it.value for it in type(member) if isinstance(it.value, int)]
    return isinstance(member.value, int) and 0 in numbers and 1 in numbers


def is_number(value: Any) -> bool:
    """Whether it is a number that JSON holds exactly."""
    if hasattr(type(value), "__index__"):
        return abs(operator.index(value)) < 2**53
    return type(value) is float and abs(value) < 2**53
