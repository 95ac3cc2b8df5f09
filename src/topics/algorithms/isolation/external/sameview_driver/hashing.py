"""Finds out whether a result could depend on the order of a set, or on the hash seed.

Trying other seeds takes a new interpreter for each, so it is only done if there is a reason.
"""

from __future__ import annotations

import ast
from collections.abc import Iterable

from . import values
from .source import parse, running_nodes
from .values import Tree

MAKES_SET = {"set", "frozenset", "keys"}
ONLY_ITERATES = set("all any enumerate iter len list max min reversed sorted sum tuple zip".split())
MAKES_TEXT = {"str", "repr", "chr", "bytes", "hex", "bin", "dumps", "Enum", "Flag", "StrEnum"}
OUTPUT = {"print", "debug", "info", "warning", "error", "getLogger"}
CHECK_TABLES = {"properties", "always", "sometimes"}
MAX_TREES = 2000


class SetUse:
    """How the user's files use sets. `skipped` names classes that are other algorithms."""

    def __init__(self, paths: Iterable[str], skipped: set[str]) -> None:
        parts = [it for path in paths for it in ast.iter_child_nodes(parse(path))]
        own = [it for it in parts if not (isinstance(it, ast.ClassDef) and it.name in skipped)]
        nodes = [node for it in own for node in running_nodes(it)]
        words = set(map(word_in, nodes))
        stored = set(map(id, map(stored_in_attribute, nodes)))
        iterated = {id(part) for it in nodes for part in iterated_by(it) if is_keys(part)}
        sets = [it for it in nodes if is_new_set(it) and id(it) not in iterated]
        self.uses_sets = bool(sets)
        self.has_text = bool(words & MAKES_TEXT) or has_text(nodes)
        self.has_unseen_hashes = "hash" in words or any(id(it) not in stored for it in sets)

    def may_depend_on_seed(self, trees: list[Tree], has_all_states: bool) -> bool:
        """A set that is stored in an attribute shows up in the states, if those are known."""
        if self.has_text and (self.has_unseen_hashes or (self.uses_sets and not has_all_states)):
            return True
        return any(map(has_set_of_text, trees[:: 1 + len(trees) // MAX_TREES]))


def word_in(node: ast.AST) -> str | None:
    return getattr(node, "id", None) or getattr(node, "attr", None)


def is_new_set(node: ast.AST) -> bool:
    is_call = isinstance(node, ast.Call) and word_in(node.func) in MAKES_SET
    return is_call or isinstance(node, (ast.Set, ast.SetComp))


def is_keys(node: ast.AST) -> bool:
    """A dict's keys have a defined order, unless an operator such as `-` makes a set of them."""
    return isinstance(node, ast.Call) and word_in(node.func) == "keys"


def iterated_by(node: ast.AST) -> list[ast.expr]:
    """The parts of a node that it only iterates over, or looks something up in."""
    if isinstance(node, (ast.For, ast.comprehension)):
        return [node.iter]
    if isinstance(node, ast.Starred):
        return [node.value]
    if isinstance(node, ast.Compare):
        return node.comparators
    return node.args if isinstance(node, ast.Call) and word_in(node.func) in ONLY_ITERATES else []


def stored_in_attribute(node: ast.AST) -> ast.AST | None:
    if not isinstance(node, (ast.Assign, ast.AugAssign, ast.AnnAssign)):
        return None
    target = node.targets[0] if isinstance(node, ast.Assign) else node.target
    return node.value if isinstance(target, ast.Attribute) else None


def has_set_of_text(tree: Tree) -> bool:
    """A member that is not made of numbers may be a string, or an enum that is hashed by name."""
    if type(tree) is not tuple or tree[0] in (values.PURE, values.PURE_DICT):
        return False
    if tree[0] in (values.SET, values.FROZENSET):
        return len(tree) > 2 and not all(map(is_numeric, tree[1:]))
    return any(map(has_set_of_text, tree[1:]))


def is_numeric(tree: Tree) -> bool:
    if type(tree) is not tuple:
        return not isinstance(tree, (str, bytes))
    if tree[0] == values.PURE:
        return all(is_numeric((values.PURE, it) if type(it) is tuple else it) for it in tree[1])
    is_container = tree[0] in (values.TUPLE, values.FROZENSET)
    return (
        all(map(is_numeric, tree[1:])) if is_container else tree[0] in (values.BOOL, values.FLOAT)
    )


def has_text(nodes: list[ast.AST]) -> bool:
    """Whether there is a string that is not a docstring, output, an error or a check's name."""
    shown = {id(part) for it in nodes if is_only_shown(it) for part in ast.walk(it)}
    shown.update(id(name) for it in nodes for name in names_of_checks(it))
    return any(
        isinstance(it, ast.JoinedStr) or isinstance(getattr(it, "value", None), (str, bytes))
        for it in nodes
        if id(it) not in shown
    )


def names_of_checks(node: ast.AST) -> list[ast.expr | None]:
    if not isinstance(node, ast.Assign) or not isinstance(node.value, ast.Dict):
        return []
    return node.value.keys if word_in(node.targets[0]) in CHECK_TABLES else []


def is_only_shown(node: ast.AST) -> bool:
    if isinstance(node, ast.Call):
        return word_in(node.func) in OUTPUT
    is_docstring = isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
    return is_docstring or isinstance(node, ast.Raise)
