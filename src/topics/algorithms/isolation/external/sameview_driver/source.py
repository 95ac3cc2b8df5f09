"""Reads the user's source code to find out what it cannot depend on.

If `send` ignores the receiver, one call serves all receivers. If `receive` ignores the senders, a
search can treat the processes as interchangeable. A property need not be called again for inputs
that it does not read. When in doubt, the code may depend on anything.
"""

from __future__ import annotations

import ast
import functools
import types
from collections.abc import Iterator
from typing import Any

from .importer import source_of, user_modules

REFLECTION = {"locals", "vars", "eval", "exec", "f_locals", "mapping"}
DISPATCH = {"__new__", "__getattribute__", "__dict__", "setattr"}
OTHER_FIELDS = {"round", "decisions", "decided_after", "correct", "is_correct", "is_message_lost"}


def ignores_receiver(send: object) -> bool:
    """Whether the last parameter of `send` is unused."""
    return uses_of_last_parameter(send, "send") == []


def ignores_senders(receive: object) -> bool:
    """Whether the inbox is only used for its values and its size."""
    uses = uses_of_last_parameter(receive, "receive")
    return uses is not None and all(reads_no_key(use, receive) for use in uses)


def accepts_lazy_inbox(receive: object) -> bool:
    """Whether only the inbox's methods and its size are used, and no inner function can keep it."""
    uses = uses_of_last_parameter(receive, "receive")
    scopes = (ast.FunctionDef, ast.AsyncFunctionDef, ast.Lambda, ast.ClassDef)
    if uses is None or any(isinstance(node, scopes) for use in uses for node in use[:-1]):
        return False
    return all(is_len(use[0], receive) or is_method(use[0]) for use in uses)


def is_method(node: ast.AST) -> bool:
    is_read = isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Load)
    return is_read and getattr(node, "attr", None) in ("get", "items", "keys", "values")


def is_len(node: ast.AST, function: Any) -> bool:
    """Whether this is a call of the built-in `len`."""
    code = function.__code__
    names = (*code.co_varnames, *code.co_cellvars, *code.co_freevars, *function.__globals__)
    is_named_len = isinstance(node, ast.Call) and getattr(node.func, "id", None) == "len"
    return is_named_len and "len" not in names


def inputs_read(holds: object) -> list[int] | None:
    """The processes whose inputs a property reads, if it only does so as in `e.inputs[0]`."""
    uses = uses_of_parameter(holds, 1)
    if uses is None:
        return None
    processes = set()
    for field, *around in uses:
        if not isinstance(field, ast.Attribute):
            return None
        if field.attr in OTHER_FIELDS:
            continue
        process = constant_index(around[0]) if field.attr == "inputs" else None
        if process is None:
            return None
        processes.add(process)
    return sorted(processes)


def constant_index(node: ast.AST) -> int | None:
    """The number k if the node reads `something[k]`."""
    if not isinstance(node, ast.Subscript) or not isinstance(node.ctx, ast.Load):
        return None
    index = node.slice.value if isinstance(node.slice, ast.Constant) else None
    return index if type(index) is int else None


Use = tuple[ast.AST, ...]
"""The nodes around a variable: its parent, its grandparent and so on, up to the function."""


def uses_of_last_parameter(method: object, name: str) -> list[Use] | None:
    """None if the method's source is unavailable, or can read its variables indirectly."""
    if not isinstance(method, types.FunctionType):
        return None
    paths = {method.__code__.co_filename, *(it.__file__ or "" for it in user_modules())}
    if any(may_replace(name, node) for path in paths for node in ast.walk(parse(path))):
        return None
    return uses_of_parameter(method, 3)


def uses_of_parameter(function: object, count: int) -> list[Use] | None:
    """The uses of the last of `count` parameters. None if they cannot all be found."""
    if not isinstance(function, types.FunctionType):
        return None
    code = function.__code__
    found = [
        node
        for node in ast.walk(parse(code.co_filename))
        if isinstance(node, (ast.FunctionDef, ast.Lambda))
        and (getattr(node, "name", "<lambda>"), node.lineno) == (code.co_name, code.co_firstlineno)
    ]
    if len(found) != 1 or code.co_argcount != count:
        return None
    words = {getattr(it, "id", None) or getattr(it, "attr", None) for it in ast.walk(found[0])}
    parameter = [*found[0].args.posonlyargs, *found[0].args.args][-1].arg
    return None if words & REFLECTION else uses_in(found[0], parameter, ())


def may_replace(method: str, node: ast.AST) -> bool:
    """Whether this code could give a process another method than the one in its class."""
    if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store):
        return node.attr in (method, "__class__", "__dict__")
    return any(getattr(node, it, None) in DISPATCH for it in ("id", "attr", "name"))


def uses_in(node: ast.AST, name: str, around: Use) -> list[Use]:
    if isinstance(node, ast.Name):
        return [around] if node.id == name else []
    children = ast.iter_child_nodes(node)
    return [use for child in children for use in uses_in(child, name, (node, *around))]


def reads_no_key(use: Use, receive: Any) -> bool:
    parent = use[0]
    if isinstance(parent, ast.Call):
        return is_len(parent, receive)
    if isinstance(parent, ast.Attribute):
        return parent.attr == "values" or (parent.attr == "items" and drops_key(use))
    return isinstance(parent, (ast.If, ast.UnaryOp))


def drops_key(use: Use) -> bool:
    """Whether this is `for sender, message in inbox.items()`, and `sender` is never read."""
    loop = use[2] if len(use) > 2 else None
    if not isinstance(loop, (ast.For, ast.comprehension)) or loop.iter is not use[1]:
        return False
    key = loop.target.elts[0] if isinstance(loop.target, ast.Tuple) else None
    is_local = not any(isinstance(it, (ast.Global, ast.Nonlocal)) for it in ast.walk(use[-1]))
    return is_local and isinstance(key, ast.Name) and len(uses_in(use[-1], key.id, ())) == 1


def running_nodes(node: ast.AST) -> Iterator[ast.AST]:
    """The nodes outside annotations, and outside the blocks for scripts and type checkers."""
    yield node
    skipped = [getattr(node, "annotation", None), getattr(node, "returns", None)]
    if isinstance(node, ast.If) and is_never_true(ast.unparse(node.test)):
        skipped += [node.test, *node.body]
    for child in ast.iter_child_nodes(node):
        if not any(child is it for it in skipped):
            yield from running_nodes(child)


def is_never_true(test: str) -> bool:
    return test in ("__name__ == '__main__'", "TYPE_CHECKING", "typing.TYPE_CHECKING")


@functools.cache
def parse(path: str) -> ast.AST:
    try:
        return ast.parse(source_of(path))
    except (OSError, SyntaxError, ValueError):
        return ast.parse("")
