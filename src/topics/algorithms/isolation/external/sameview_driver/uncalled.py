"""Finds the top-level functions and classes that the algorithm cannot call, such as tests.

A proof does not depend on what they use. When in doubt, a definition may be called.
"""

from __future__ import annotations

import ast
from collections.abc import Iterable, Iterator

from .source import running_nodes

TEST_FRAMEWORKS = ("unittest.", "pytest.")
PLAIN_BASES = {"object", "TestCase", "unittest.TestCase"}
PLAIN_DECORATORS = {"staticmethod", "classmethod", "property"}
REFLECTION = set(
    "globals locals vars getattr attrgetter methodcaller eval exec modules pickle __import__ "
    "__dict__ __getattribute__ __globals__ __subclasses__ f_globals __annotations__ "
    "get_type_hints".split()
)


def uncalled_definitions(trees: Iterable[ast.AST], entries: Iterable[str]) -> set[ast.AST]:
    """The definitions whose names are not among `entries`, and occur in no code that may run."""
    statements = [statement for tree in trees for statement in ast.iter_child_nodes(tree)]
    uncalled = {it: name for it in statements if (name := inert_name(it))}
    pending = [it for it in statements if it not in uncalled]
    mentioned = set(entries)
    while True:
        nodes = [node for statement in pending for node in running_nodes(statement)]
        mentioned.update(name for node in nodes for name in names_in(node))
        if mentioned & REFLECTION or any(map(imports_later, nodes)):
            return set()

        pending = [definition for definition, name in uncalled.items() if name in mentioned]
        if not pending:
            return set(uncalled)
        for definition in pending:
            del uncalled[definition]


def inert_name(statement: ast.AST) -> str | None:
    """The name of a function or class that only runs if something refers to it by that name."""
    if not isinstance(statement, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)):
        return None
    is_special = statement.name.startswith("__")
    return statement.name if is_inert(statement) and not is_special else None


def is_inert(statement: ast.AST) -> bool:
    """Whether executing this statement neither calls the user's code nor hands it to any."""
    if isinstance(statement, (ast.FunctionDef, ast.AsyncFunctionDef)):
        has_plain_decorators = all(map(is_plain_decorator, statement.decorator_list))
        return has_plain_decorators and not has_call(statement.args)
    if isinstance(statement, ast.ClassDef):
        has_plain_bases = all(ast.unparse(base) in PLAIN_BASES for base in statement.bases)
        has_plain_decorators = all(map(is_plain_decorator, statement.decorator_list))
        is_plain = has_plain_bases and has_plain_decorators and not statement.keywords
        return is_plain and all(map(is_inert, statement.body))
    if isinstance(statement, ast.Assign):
        sets_names = all(isinstance(target, ast.Name) for target in statement.targets)
        return sets_names and not has_call(statement)
    return isinstance(statement, (ast.Expr, ast.Pass)) and not has_call(statement)


def is_plain_decorator(decorator: ast.expr) -> bool:
    """Any other decorator may register the function, so that it is called without its name."""
    text = ast.unparse(decorator)
    is_known = text in PLAIN_DECORATORS or text.startswith(TEST_FRAMEWORKS)
    return is_known and not any(map(has_call, ast.iter_child_nodes(decorator)))


def has_call(node: ast.AST) -> bool:
    return any(isinstance(part, ast.Call) for part in ast.walk(node))


def names_in(node: ast.AST) -> Iterator[str]:
    """The names by which this node, without its children, may refer to a definition."""
    if isinstance(node, ast.Name):
        yield node.id
    elif isinstance(node, ast.Attribute):
        yield node.attr
    elif isinstance(node, ast.alias):
        yield node.name
    elif isinstance(node, ast.ImportFrom) and node.module:
        yield node.module


def imports_later(node: ast.AST) -> bool:
    """Whether this function imports a module, which has not been read and may call anything."""
    if not isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
        return False
    return any(isinstance(part, (ast.Import, ast.ImportFrom)) for part in ast.walk(node))
