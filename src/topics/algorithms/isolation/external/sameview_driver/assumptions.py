"""Reads the user's source code for anything that may keep hidden data or give varying results.

The user's own modules and the standard modules listed here are understood. A proof for code that
uses any other module is conditional.
"""

from __future__ import annotations

import ast
import contextlib
import importlib.util
import types
from collections.abc import Iterable, Iterator

from .importer import is_user_path, user_modules
from .source import parse, running_nodes
from .uncalled import uncalled_definitions

UNDERSTOOD = set(
    "__future__ abc array base64 bisect collections contextlib copy dataclasses enum fractions "
    "functools hashlib heapq hmac itertools json logging math numbers operator pickle pprint re "
    "statistics string struct textwrap types typing warnings".split()
)
HARMLESS_IN_SYS = {"stdout", "stderr", "maxsize", "version_info", "float_info", "path"}
UNREPEATABLE = {"random", "secrets", "time", "datetime", "uuid"}
UNREPEATABLE_BUILT_INS = {"open", "input", "id", "eval", "exec", "__import__"}


class Reach:
    """What the code of these modules, and of the helpers that they import, can reach.

    `entries` names the functions and classes that sameview calls.
    """

    def __init__(self, modules: Iterable[types.ModuleType], entries: Iterable[str]) -> None:
        self.paths = [path for it in modules if (path := getattr(it, "__file__", None))]
        self.kinds: dict[str, str] = {}
        """The kind of each assumption, by subject."""
        imported = [path for it in user_modules() if (path := getattr(it, "__file__", None))]
        uncalled = uncalled_definitions(map(parse, {*self.paths, *imported}), entries)
        # The loop also visits the helpers that it finds.
        for path in self.paths:
            statements = [it for it in ast.iter_child_nodes(parse(path)) if it not in uncalled]
            self._read([node for statement in statements for node in running_nodes(statement)])

    @property
    def assumptions(self) -> list[dict[str, str]]:
        return [{"kind": kind, "subject": subject} for subject, kind in self.kinds.items()]

    @property
    def unrepeatable(self) -> str | None:
        """The first imported module that can give different results in different runs."""
        modules = (f"the {name} module" for name in sorted(UNREPEATABLE))
        return next((it for it in modules if it in self.kinds), None)

    def _read(self, nodes: list[ast.AST]) -> None:
        names = [it for it in nodes if isinstance(it, ast.Name)]
        for module, name in imports_in(nodes):
            attributes = [
                it
                for it in nodes
                if isinstance(it, ast.Attribute) and getattr(it.value, "id", None) == name
            ]
            is_written = any(not isinstance(it.ctx, ast.Load) for it in attributes)
            uses = sum(it.id == name for it in names) if name != "*" else 1
            harmless = sum(module == "sys" and it.attr in HARMLESS_IN_SYS for it in attributes)
            if uses > harmless and not self._is_helper(module):
                if is_written or module not in UNDERSTOOD:
                    kind = "unrepeatable" if module in UNREPEATABLE else "library"
                    self.kinds[f"the {module} module"] = kind
        bound = {getattr(it, "arg", None) or getattr(it, "name", None) for it in nodes}
        bound |= {it.id for it in names if not isinstance(it.ctx, ast.Load)}
        for name in sorted(({it.id for it in names} - bound) & UNREPEATABLE_BUILT_INS):
            self.kinds[f"{name}()"] = "unrepeatable"

    def _is_helper(self, module: str) -> bool:
        """Whether this is one of the user's files, which is then read too."""
        with contextlib.suppress(ImportError, ValueError):
            spec = importlib.util.find_spec(module)
            folders = list(spec.submodule_search_locations or ()) if spec else []
            path = spec.origin if spec else None
            if path is None:
                return bool(folders) and all(map(is_user_path, folders))
            if path.endswith(".py") and is_user_path(path):
                self.paths += [path] * (path not in self.paths)
                return True
        return False


def imports_in(nodes: list[ast.AST]) -> Iterator[tuple[str, str]]:
    """Each imported top-level module, with a name that the import defines."""
    for node in nodes:
        if isinstance(node, ast.Import):
            for it in node.names:
                module = it.name.partition(".")[0]
                yield module, it.asname or module
        elif isinstance(node, ast.ImportFrom) and node.module and not node.level:
            for it in node.names:
                yield node.module.partition(".")[0], it.asname or it.name
