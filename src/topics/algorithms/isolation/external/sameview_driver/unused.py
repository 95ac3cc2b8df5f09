"""Finds definitions that the author may have meant as a part of the algorithm, but that are unused.

This only reports facts. `load/code-warnings.ts` decides which names are worth a warning.
"""

from __future__ import annotations

import ast
import inspect
import sys
import types
from collections.abc import Iterator
from typing import NamedTuple

from .importer import is_user_module, user_modules
from .load import METHODS, Definition, accepts, is_interface, owner_of, untested
from .members import is_data, is_method
from .source import parse

CONSTRUCTORS = ("__init__", "__post_init__")
PARAMETER_COUNTS = {**{name: it.count(",") + 1 for name, it in METHODS.items()}, "rounds": 2}


class Site(NamedTuple):
    """A node of a syntax tree, with the innermost class and function around it."""

    node: ast.AST
    module: types.ModuleType
    class_name: str | None
    function: ast.FunctionDef | None

    @property
    def is_in_step(self) -> bool:
        """Whether it is in a method that runs after the process was created."""
        return bool(self.class_name and self.function and self.function.name not in CONSTRUCTORS)


class UnusedCode:
    """Compares the syntax trees of the user's modules with what `algorithm` uses."""

    def __init__(self, algorithm: Definition) -> None:
        self._algorithm, self._module = algorithm, algorithm.module
        modules = dict.fromkeys([self._module, *user_modules()])
        trees = {it: parse(it.__file__) for it in modules if getattr(it, "__file__", None)}
        self._sites = [site for it, tree in trees.items() for site in sites_in(tree, it)]
        nodes = [site.node for site in self._sites]
        reads = [it for it in nodes if isinstance(getattr(it, "ctx", None), ast.Load)]
        constants = [it.value for it in nodes if isinstance(it, ast.Constant)]
        strings = {it for it in constants if isinstance(it, str)}
        self._variables_read = {it.id for it in reads if isinstance(it, ast.Name)}
        self._fields_read = {it.attr for it in reads if isinstance(it, ast.Attribute)} | strings

        self._classes = [it for it in algorithm.classes if not self._is_unused_role(it)]
        self._bases = list(dict.fromkeys(base for it in self._classes for base in it.__mro__[:-1]))

    def other_classes(self) -> list[str]:
        """The classes in the file that look like processes, but are not tested."""
        if not self._algorithm.has_roles:
            return untested(self._module, self._algorithm.kind)
        return [it.__name__ for it in self._algorithm.classes if it not in self._bases]

    def rivals(self) -> list[str]:
        """Those of `other_classes` that implement their methods, and do not just declare them."""
        classes = {name: vars(self._module).get(name, object) for name in self.other_classes()}
        return [name for name, it in classes.items() if not is_interface(it)]

    def _is_unused_role(self, kind: type) -> bool:
        if not self._algorithm.has_roles or kind.__module__ != self._module.__name__:
            return False
        is_found_by_reflection = "__subclasses__" in self._fields_read
        is_named = kind.__name__ in self._variables_read | self._fields_read
        return not (is_named or is_found_by_reflection)

    def flags(self) -> list[dict[str, object]]:
        """The variables and fields that are set to True once and for all, and never read."""
        if self._algorithm.early or self._is_early_denied():
            return []
        stores = list(self._stores())
        in_steps = {name_of(site.node) for site, _ in stores if site.is_in_step}
        varying = {
            (name_of(site.node), site.function)
            for site, is_true in stores
            if site.function and not is_true
        }
        return [
            {"name": name, "label": self._label_of(site)}
            for site, is_true in stores
            if is_true and (name := name_of(site.node)) not in in_steps and not self._is_read(name)
            if (name, site.function) not in varying and not self._is_overridden(site)
        ]

    def _is_early_denied(self) -> bool:
        """Whether the tested file itself says `early = False`, in a place where that counts."""
        own_classes = [it for it in self._classes if it.__module__ == self._module.__name__]
        is_in_class = any(vars(it).get("early") is False for it in own_classes)
        is_at_top = getattr(self._module, "early", None) is False
        return is_in_class or (is_at_top and self._algorithm.is_set_in_file("early"))

    def is_early_a_field(self) -> bool:
        """Whether the setting `early` comes from the default of a field that a process changes."""
        if not self._algorithm.early or hasattr(self._module, "early"):
            return False
        return any(
            isinstance(site.node, ast.Attribute) and site.node.attr == "early" and not is_true
            for site, is_true in self._stores()
        )

    def _stores(self) -> Iterator[tuple[Site, bool]]:
        """Each assignment's target in the tested code, and whether its value is True."""
        sites = self._tested_sites()
        true_targets = {target for site in sites for target in targets_set_to_true(site.node)}
        for site in sites:
            is_variable = isinstance(site.node, (ast.Name, ast.Attribute))
            is_store = is_variable and isinstance(getattr(site.node, "ctx", None), ast.Store)
            if is_store or site.node in true_targets:
                yield site, site.node in true_targets

    def _tested_sites(self) -> list[Site]:
        """The tested file and the files of the base classes, without other processes' classes."""
        base_names = {(it.__module__, it.__name__) for it in self._bases}
        module_names = {self._module.__name__, *(it.__module__ for it in self._bases)}

        def is_other_process(site: Site) -> bool:
            is_process = hasattr(vars(site.module).get(site.class_name or ""), "receive")
            return is_process and (site.module.__name__, site.class_name) not in base_names

        return [
            site
            for site in self._sites
            if site.module.__name__ in module_names and not is_other_process(site)
        ]

    def _is_overridden(self, site: Site) -> bool:
        """Whether this is a valid setting that a more specific one replaces on purpose."""
        if site.module is not self._module and self._algorithm.is_set_in_file("early"):
            return True
        if not isinstance(site.node, ast.Name) or site.node.id != "early" or site.function:
            return False
        if site.class_name:
            owners = [it for it in self._bases if it.__name__ == site.class_name]
            return any(vars(it).get("early") is True for it in owners)
        is_set_by_class = any("early" in vars(it) for it in self._classes)
        return is_set_by_class and self._has_several_classes(site.module)

    def _has_several_classes(self, module: types.ModuleType) -> bool:
        """Whether a definition at the top level of `module` may serve another class."""
        return any(
            isinstance(it, type) and hasattr(it, "receive") and it not in self._classes
            for it in vars(module).values()
            if getattr(it, "__module__", None) == module.__name__
        )

    def _label_of(self, site: Site) -> str:
        name = name_of(site.node)
        if isinstance(site.node, ast.Attribute):
            return ast.unparse(site.node)
        if site.function:
            return f"the variable {name} in {site.function.name}"
        if site.class_name:
            return f"{site.class_name}.{name}"
        is_here = site.module is self._module
        return f"the variable {name}" if is_here else f"{site.module.__name__}.{name}"

    def _is_read(self, name: str) -> bool:
        return name in self._variables_read or name in self._fields_read

    def functions(self) -> list[dict[str, object]]:
        """The functions in the tested file that nothing calls, and what each could replace."""
        found = [*self._unused_methods(), *self._loose_functions()]
        return [
            {"name": name, "label": label, "replaces": replaces}
            for name, label, replaces in found
            if replaces
        ]

    def _unused_methods(self) -> Iterator[tuple[str, str, list[str]]]:
        for base in self._bases:
            if base.__module__ != self._module.__name__:
                continue
            for name in vars(base):
                if inspect.isroutine(getattr(base, name, None)) and name not in self._fields_read:
                    yield name, f"{base.__name__}.{name}", self._replaced_by_method(base, name)

    def _replaced_by_method(self, base: type, name: str) -> list[str]:
        method = getattr(base, name)
        users = [it for it in self._classes if issubclass(it, base)]
        if name == "rounds":
            return [name] if self._is_ignored_rounds(base) else []
        if name in METHODS:
            # A starter's method hides this one if the starter comes first among the base classes.
            owners = [owner_of(it, name) for it in users]
            is_hidden = all(it and it.__module__ != base.__module__ for it in owners)
            return [name] if is_hidden and name != "__init__" else []

        inherited = [
            required
            for required in METHODS
            if all(owner_of(it, required) in base.__mro__[1:] for it in users)
            if accepts(method, PARAMETER_COUNTS[required])
        ]
        is_like_rounds = accepts(method, 3 if is_method(base, name) else 2)
        return inherited + (["rounds"] if is_like_rounds and self._is_inherited("rounds") else [])

    def _is_ignored_rounds(self, base: type) -> bool:
        method = getattr(base, "rounds", None)
        if method == self._algorithm.rounds or is_data(base, "rounds"):
            return False
        if is_method(base, "rounds"):
            return accepts(method, 3) or self._is_inherited("rounds")
        return self._algorithm.holder is None

    def _loose_functions(self) -> Iterator[tuple[str, str, list[str]]]:
        """Functions outside the classes or inside a method, as after a slip in the indentation."""
        for site in self._tested_sites():
            node = site.node
            if site.module is not self._module or not isinstance(node, ast.FunctionDef):
                continue
            is_method_of_class = site.class_name is not None and site.function is None
            if is_method_of_class or node.decorator_list or node.name in self._variables_read:
                continue
            if node.name == "rounds" and not site.function and self._serves_another_class():
                continue
            replaces = [
                required
                for required, count in PARAMETER_COUNTS.items()
                if count == len(node.args.args) and self._is_inherited(required)
            ]
            yield node.name, f"the function {node.name} in line {node.lineno}", replaces

    def _serves_another_class(self) -> bool:
        rounds = vars(self._module).get("rounds")
        is_own = getattr(rounds, "__module__", None) == self._module.__name__
        return is_own and bool(untested(self._module, self._algorithm.kind))

    def _is_inherited(self, name: str) -> bool:
        """Whether the function that is used comes from a base class or from another file."""
        if name != "rounds":
            return any(name not in vars(it) for it in self._classes)
        holder, rounds = self._algorithm.holder, self._algorithm.rounds
        if holder and getattr(holder, name, None) == rounds:
            return name not in vars(holder)
        home = sys.modules.get(getattr(rounds, "__module__", ""))
        return home is not self._module and is_user_module(home)

    def returns_next_state(self) -> bool:
        """Whether a `receive` returns a result instead of storing it in the process."""
        owners = [owner_of(it, "receive") for it in self._classes]
        owner_names = {(it.__module__, it.__name__) for it in owners if it}
        constructors = {"replace", "_replace", "__class__", *(it.__name__ for it in self._bases)}
        return any(
            returns_state(site.node, constructors)
            for site in self._sites
            if isinstance(site.node, ast.FunctionDef) and site.node.name == "receive"
            if (site.module.__name__, site.class_name) in owner_names
        )


def sites_in(tree: ast.AST, module: types.ModuleType) -> Iterator[Site]:
    """Every node, each before its children. A loop, because an expression can be very deep."""
    stack = [Site(tree, module, None, None)]
    while stack:
        site = stack.pop()
        yield site
        node, inner = site.node, site
        if isinstance(node, ast.ClassDef):
            inner = site._replace(class_name=node.name, function=None)
        elif isinstance(node, ast.FunctionDef) and site.function is None:
            inner = site._replace(function=node)
        children = reversed(list(ast.iter_child_nodes(node)))
        stack.extend(inner._replace(node=child) for child in children)


def name_of(node: ast.AST) -> str:
    """The name of a variable, a field or a function."""
    return str(
        getattr(node, "id", None) or getattr(node, "attr", None) or getattr(node, "name", "")
    )


def targets_set_to_true(node: ast.AST) -> list[ast.AST]:
    """The targets to which a statement assigns True. A property that returns True counts too."""
    if isinstance(node, ast.FunctionDef):
        last = node.body[-1]
        returns = [it for it in ast.walk(node) if isinstance(it, ast.Return)]
        is_constant = isinstance(last, ast.Return) and returns == [last] and is_true(last.value)
        return [node] if is_constant and "property" in map(name_of, node.decorator_list) else []
    if isinstance(node, ast.AnnAssign):
        return [node.target] if is_true(node.value) else []
    if not isinstance(node, ast.Assign):
        return []
    pairs = [(target, node.value) for target in node.targets]
    for target in node.targets:
        if isinstance(target, ast.Tuple) and isinstance(node.value, ast.Tuple):
            pairs.extend(zip(target.elts, node.value.elts))
    return [target for target, value in pairs if is_true(value)]


def is_true(node: ast.AST | None) -> bool:
    return isinstance(node, ast.Constant) and node.value is True


def returns_state(method: ast.FunctionDef, constructors: set[str]) -> bool:
    """Whether it returns a new process, or computes a result without assigning to a field."""
    nodes = list(ast.walk(method))
    inner = {it for node in nodes[1:] if isinstance(node, ast.FunctionDef) for it in ast.walk(node)}
    results = [it.value for it in nodes if isinstance(it, ast.Return) and it not in inner]
    assigns_field = any(
        isinstance(it, ast.Attribute) and isinstance(it.ctx, ast.Store)
        for it in nodes
        if name_of(getattr(it, "value", it)) == "self"
    )
    for result in results:
        if result is None or isinstance(result, (ast.Constant, ast.Attribute)):
            continue
        callee = name_of(result.func) if isinstance(result, ast.Call) else None
        is_same_process = name_of(result) == "self" or callee == "receive"
        if callee in constructors or not (assigns_field or is_same_process):
            return True
    return False
