"""Finds the class and the settings of the algorithm in the user's file."""

from __future__ import annotations

import ast
import dis
import inspect
import os
import re
import sys
import textwrap
import types
from collections.abc import Callable
from typing import Any

from .failure import Failure
from .importer import compiled, import_file
from .members import is_data, is_method

if sys.version_info >= (3, 14):
    import annotationlib

METHODS = {
    "__init__": "self, p, n, f, value",
    "send": "self, round, to",
    "receive": "self, round, inbox",
    "decide": "self",
}
STARTER = '"sameview new python" prints a starter file'
LEADER = re.compile("coordinator|leader|master|manager|commander", re.IGNORECASE)
FOLLOWER = re.compile("participant|cohort|follower|worker|replica|lieutenant", re.IGNORECASE)

Problem = dict[str, int]
"""`k` and `values`, which the user's functions can take as additional parameters."""


class Definition:
    """A class with the four methods, and the settings in that class or in its module.

    `kind` may also be a function that returns each process, as an instance of one of its roles.
    """

    def __init__(self, path: str, name: str | None) -> None:
        self.path, self.module = path, import_file(path)
        self.name = choose_class(self.module, name)
        self.kind = getattr(self.module, self.name)
        self.entries = {self.name}
        """The names that have been looked up in the module, and that sameview may call."""
        self.is_named = name is not None
        self.uses_coin = takes_coin(self.kind)
        self.has_roles = not isinstance(self.kind, type)
        self.classes = roles_in(self.module) if self.has_roles else [self.kind]
        self.holder = self.classes[0] if len(self.classes) == 1 else None
        """The class that may hold settings. Several roles may not, because they could differ."""
        coin = ", coin" if self.uses_coin else ""
        if self.has_roles:
            check_factory(self.name, self.kind, coin)
            if self.holder is None:
                check_roles(self.classes)
        else:
            for method, parameters in METHODS.items():
                check_method(self.kind, method, parameters + (coin if method == "__init__" else ""))
        self.rounds = self.function("rounds")
        if self.rounds is None:
            hint = 'add "def rounds(n, f): return f + 1" after the class'
            raise Failure("shape", "the file has no function rounds(n, f)", hint)
        self.supports_size = self.function("supports_size")
        self.byzantine_messages = self.function("byzantine_messages", "p, n, f, round")
        self.show = {it: self.function(f"show_{it}", it) for it in ("state", "message")}
        self.early = self.setting("early", False)
        if not isinstance(self.early, bool):
            raise Failure("shape", '"early" is not True or False', 'write "early = True"')
        self.predicates = {it: self.table(it) for it in ("properties", "always", "sometimes")}

    def declared(self, name: str) -> list[Any]:
        """What the class and its module define under this name, the more specific one first.

        A setting in the class overrides the module's. But the module comes first if the class uses
        the name for a field or a method of a process, or only inherits it from another file.
        """
        self.entries.add(name)
        holder = self.holder
        owners: list[object] = [self.module, self.kind] if self.has_roles else [self.module]
        if holder is not None:
            owner = owner_of(holder, name)
            is_foreign = owner is not None and owner.__module__ != self.module.__name__
            is_overridden = is_foreign and self.is_set_in_file(name)
            is_last = is_overridden or is_data(holder, name) or is_method(holder, name)
            owners.insert(len(owners) if is_last else 0, holder)
        return [getattr(it, name) for it in owners if hasattr(it, name)]

    def is_set_in_file(self, name: str) -> bool:
        """Whether the top level of the tested file defines this name, and not only imports it."""
        steps = list(dis.get_instructions(compiled(self.path)))
        return any(
            step.opname in ("STORE_NAME", "STORE_GLOBAL") and step.argval == name
            for before, step in zip(steps, steps[1:])
            if before.opname != "IMPORT_FROM"
        )

    def checked_process(self, created: object) -> object:
        """What the constructor or the function for roles has returned, if that is a process."""
        for name in list(METHODS)[1:]:
            if not hasattr(created, name):
                reason = f'a process of type {type(created).__name__} has no method "{name}"'
                hint = f'write "def {name}({METHODS[name]}):" in its class'
                raise Failure("shape", reason, hint)
            # Only now is it known which of the file's classes are roles.
            is_replaced = self.has_roles and name in getattr(created, "__dict__", ())
            if self.has_roles and is_method(type(created), name) and not is_replaced:
                check_method(type(created), name, METHODS[name])
        return created

    def setting(self, name: str, default: object) -> Any:
        value = next(iter(self.declared(name)), default)
        fits = isinstance(value, type(default))
        return default if not fits and self.is_field(name, value) else value

    def function(self, name: str, parameters: str = "n, f") -> Any:
        """A function without `self`."""
        found = [it for it in self.declared(name) if not self.is_field(name, it)]
        fitting = [it for it in found if accepts(it, parameters.count(",") + 1)]
        if not fitting and any(it is not None for it in found):
            hint = (
                f'write "def {name}({parameters}):" outside the class, or make it a @staticmethod'
            )
            listed = " and ".join(parameters.rsplit(", ", 1))
            raise Failure("shape", f'"{name}" is not a function of {listed}', hint)
        return fitting[0] if fitting else None

    def is_field(self, name: str, value: object) -> bool:
        """Whether `value` is what the class holds for a field of a process, such as its default."""
        if self.holder is None or value is not getattr(self.holder, name, None):
            return False
        return not callable(value) and is_data(self.holder, name)

    def table(self, name: str) -> dict[str, Callable[[object], object]]:
        table = self.setting(name, {})
        if isinstance(table, dict) and all(type(k) is str and callable(table[k]) for k in table):
            return table
        hint = f'write {name} = {{"name": lambda execution: …}}'
        raise Failure("shape", f'"{name}" is not a dict from names to functions', hint)


def choose_class(module: types.ModuleType, name: str | None) -> str:
    """The given name, or else `Process`, or else the only class that looks like a process.

    A class that only declares the methods is skipped if another one implements them.
    """
    classes = {key: it for key, it in vars(module).items() if isinstance(it, type)}
    defined_here = [key for key, it in classes.items() if it.__module__ == module.__name__]
    complete = [key for key in defined_here if all(hasattr(classes[key], it) for it in METHODS)]
    if is_factory(module, name):
        return name or "Process"
    if name is not None:
        if name in classes:
            return name
        hint = f"use {' or '.join(complete)}" if complete else STARTER
        raise Failure("shape", f'the file has no class named "{name}"', hint)
    concrete = [key for key in complete if len(complete) > 1 and not is_interface(classes[key])]
    if "Process" in defined_here and not (concrete and is_interface(classes["Process"])):
        return "Process"
    partial = [
        key for key in defined_here if any(hasattr(classes[key], it) for it in list(METHODS)[1:])
    ]
    imported = ["Process"] if hasattr(classes.get("Process"), "decide") else []
    # In order of preference: classes that implement all methods, that declare all of them, that
    # have some of them, and finally a `Process` from another module.
    candidates = concrete or complete or partial or imported
    if len(candidates) == 1:
        return candidates[0]
    if not candidates:
        raise Failure("shape", "the file has no class with send, receive and decide", STARTER)
    if lines := factory_for(candidates):
        reason = f"{' and '.join(candidates)} look like the two roles of one algorithm"
        hint = "add these lines to give each process its role:"
        raise Failure("shape", reason, hint).adding(details=lines)
    example = f"{os.path.basename(module.__file__ or '')}#{candidates[0]}"
    reason = f"the file has several algorithms: {', '.join(candidates)}"
    raise Failure("shape", reason, f"choose one, for example {example}").adding(choices=candidates)


def is_factory(module: types.ModuleType, name: str | None) -> bool:
    """Whether `name`, or else `Process`, is a function that is meant to create the processes."""
    function = vars(module).get(name or "Process")
    if isinstance(function, type) or not callable(function):
        return False
    if accepts(function, 5 if takes_coin(function) else 4):
        return True
    # With the wrong parameters, `Process` is a broken factory, or a helper of the only class.
    is_helper = name is None and len(roles_in(module)) == 1
    return name in (None, "Process") and inspect.isfunction(function) and not is_helper


def roles_in(module: types.ModuleType) -> list[type]:
    classes = dict.fromkeys(it for it in vars(module).values() if isinstance(it, type))
    return [it for it in classes if all(hasattr(it, name) for name in METHODS)]


def owner_of(kind: type, name: str) -> type | None:
    """The class or base class that defines this name."""
    return next((it for it in kind.__mro__ if name in vars(it)), None)


def factory_for(names: list[str]) -> list[str] | None:
    """The function that combines two classes, if their names are those of roles."""
    leaders = [it for it in names if LEADER.search(it)]
    others = [it for it in names if FOLLOWER.search(it) and it not in leaders]
    if len(names) != 2 or len(leaders) != 1 or len(others) != 1:
        return None
    return [
        "def Process(p, n, f, value):",
        f"    return ({leaders[0]} if p == 0 else {others[0]})(p, n, f, value)",
    ]


def check_factory(name: str, factory: Any, coin: str) -> None:
    if not accepts(factory, 5 if coin else 4):
        hint = f'write "def {name}(p, n, f, value{coin}):"'
        raise Failure("shape", f"{name} has the wrong parameters", hint)


def check_roles(roles: list[type]) -> None:
    """A role's settings would be ignored, because they apply to all processes."""
    for role in roles:
        for name in ("early", "properties", "always", "sometimes", "byzantine_messages"):
            if hasattr(role, name) and not is_data(role, name) and not is_method(role, name):
                reason = f'"{name}" is set in the role {role.__name__}'
                raise Failure("shape", reason, "move it out of the class")


def is_interface(kind: type) -> bool:
    if inspect.isabstract(kind):
        return True
    return all(is_placeholder(getattr(kind, it, None)) for it in ("send", "receive", "decide"))


def is_placeholder(method: Any) -> bool:
    """True if the body has nothing but a docstring, `...`, `pass` or `raise`."""
    try:
        definition = ast.parse(textwrap.dedent(inspect.getsource(method))).body[0]
    except (OSError, TypeError, SyntaxError):
        return False
    return isinstance(definition, ast.FunctionDef) and all(
        isinstance(it, (ast.Pass, ast.Raise))
        or (isinstance(it, ast.Expr) and isinstance(it.value, ast.Constant))
        for it in definition.body
    )


def untested(module: types.ModuleType, kind: type) -> list[str]:
    """The file's other classes that look like processes, except those that `kind` builds on."""
    return [
        name
        for name, it in (vars(module) if isinstance(kind, type) else {}).items()
        if isinstance(it, type) and it.__module__ == module.__name__ and it not in kind.__mro__
        if all(hasattr(it, method) for method in METHODS)
    ]


def check_method(kind: type, name: str, parameters: str) -> None:
    method, hint = getattr(kind, name, None), f'write "def {name}({parameters}):"'
    if method is None or method is object.__init__:
        raise Failure("shape", f'class {kind.__name__} has no method "{name}"', hint)
    if inspect.iscoroutinefunction(method) or inspect.isgeneratorfunction(method):
        reason = f"{kind.__name__}.{name} is async or a generator"
        raise Failure("shape", reason, "remove async, await and yield")
    takes_self = isinstance(inspect.getattr_static(kind, name), types.FunctionType)
    # The commas count the parameters after `self`. Only `__init__` may need `k` and `values`.
    # Anything but an ordinary method, such as a static method, only has to be callable.
    if not accepts(method, parameters.count(",") + takes_self, name == "__init__") and (
        takes_self or not callable(method)
    ):
        raise Failure("shape", f"{kind.__name__}.{name} has the wrong parameters", hint)


def signature(function: Any, follow_wrapped: bool = True) -> inspect.Signature:
    """Since Python 3.14, an annotation may use a name that only a type checker knows."""
    if sys.version_info >= (3, 14):
        unevaluated = annotationlib.Format.FORWARDREF
        return inspect.signature(
            function, follow_wrapped=follow_wrapped, annotation_format=unevaluated
        )
    return inspect.signature(function, follow_wrapped=follow_wrapped)


def takes_coin(kind: Any) -> bool:
    """Whether the constructor has a `coin` parameter after p, n, f and value."""
    try:
        return list(signature(kind).parameters)[4:5] == ["coin"]
    except (TypeError, ValueError):
        return False


def with_problem(function: Any, problem: Problem) -> Callable[..., Any]:
    """The function, with `k` and `values` filled in if it has those parameters."""
    return lambda *given: function(
        *given, **{name: problem[name] for name in problem_parameters(function, len(given))}
    )


def problem_parameters(function: Any, given: int) -> list[str]:
    """The required parameters named `k` or `values` that follow the first `given` ones."""
    try:
        parameters = signature(function).parameters.values()
    except (TypeError, ValueError):
        return []
    named = [it for it in list(parameters)[given:] if it.name in ("k", "values")]
    return [it.name for it in named if it.default is it.empty]


def accepts(function: Any, count: int, allows_problem: bool = True) -> bool:
    """Whether it takes `count` arguments. `allows_problem` lets it need `k` and `values` too."""
    wanted = dict.fromkeys(problem_parameters(function, count) if allows_problem else ())
    try:
        signature(function, follow_wrapped=False).bind(*range(count), **wanted)
    except (TypeError, ValueError):
        return False
    return True
