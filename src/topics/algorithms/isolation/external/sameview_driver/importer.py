"""Imports the user's file as `python3 FILE` would, and reruns it to give a process its own copy."""

from __future__ import annotations

import codecs
import functools
import importlib.util
import os
import pathlib
import sys
import types
from importlib import machinery

from . import AT_STARTUP
from .failure import DRIVER, end_if_forked, raised

STANDARD_LIBRARY = os.path.join(os.path.dirname(os.__file__), "")


def import_file(path: str) -> types.ModuleType:
    """Imports the file under its own name, so its `if __name__ == "__main__"` block is skipped."""
    folder, name = os.path.split(os.path.splitext(path)[0])
    root, packages = folder, list[str]()
    while os.path.isfile(os.path.join(root, "__init__.py")) and root != os.path.dirname(root):
        root, package = os.path.split(root)
        packages.insert(0, package)
    sys.path[:0] = dict.fromkeys([folder, root])
    sys.path_hooks.insert(0, machinery.FileFinder.path_hook(*LOADERS))
    sys.argv = [path]
    name = ".".join([*packages, name.replace(".", "_")])
    name = f"{name}_" if name in sys.modules else name
    forget_shadowed(folder, path)
    return run_file(name, path)


def forget_shadowed(folder: str, main: str) -> None:
    """Lets a helper such as numbers.py replace a module that only the driver has loaded."""
    for name in sys.modules.keys() - AT_STARTUP - set(sys.builtin_module_names):
        helper = os.path.join(folder, name.partition(".")[0])
        files = (f"{helper}.py", os.path.join(helper, "__init__.py"))
        if main not in files and any(map(os.path.isfile, files)):
            del sys.modules[name]


def run_file(name: str, path: str) -> types.ModuleType:
    spec = importlib.util.spec_from_file_location(name, path)
    module = sys.modules[name] = (
        importlib.util.module_from_spec(spec) if spec else types.ModuleType(name)
    )
    module.__file__ = path
    try:
        exec(compiled(path), vars(module))
    except BaseException as error:
        raise raised(error, "unloadable", import_hint(error, path)) from None
    finally:
        end_if_forked()
    return module


@functools.cache
def compiled(path: str) -> types.CodeType:
    return compile(source_of(path), path, "exec", dont_inherit=True)


def source_of(path: str) -> str | bytes:
    with open(path, "rb") as file:
        source = file.read()
    # Windows PowerShell saves redirected output as UTF-16, which Python cannot read.
    is_wide = source.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    return source.decode("utf-16") if is_wide else source


class CachingLoader(machinery.SourceFileLoader):
    """Compiles each of the user's helper modules only once, however often it is imported."""

    def get_code(self, fullname: str) -> types.CodeType | None:
        return compiled(self.path) if is_user_path(self.path) else super().get_code(fullname)


LOADERS = (
    (machinery.ExtensionFileLoader, machinery.EXTENSION_SUFFIXES),
    (CachingLoader, machinery.SOURCE_SUFFIXES),
    (machinery.SourcelessFileLoader, machinery.BYTECODE_SUFFIXES),
)


def import_hint(error: BaseException, path: str) -> str:
    if isinstance(error, ModuleNotFoundError):
        if sys.platform == "emscripten":
            return "the playground has only the standard library; install sameview to use packages"
        if root := folder_above(path, error.name or ""):
            return (
                "Python looks for modules in the file's own folder, so import from there, or set "
                f"the environment variable PYTHONPATH to {root}"
            )
        return f"install it for {sys.executable}, or choose another interpreter with --python"
    if isinstance(error, (EOFError, SystemExit)):
        return 'move the script\'s main code under: if __name__ == "__main__":'
    return ""


def folder_above(path: str, module: str) -> str | None:
    """The nearest folder above the file's own that has a module or package with this name."""
    if not module.isidentifier():
        return None
    for folder in pathlib.Path(path).absolute().parent.parents:
        if (folder / f"{module}.py").is_file() or any((folder / module).glob("*.py")):
            return str(folder)
    return None


def user_modules() -> list[types.ModuleType]:
    return [it for it in list(sys.modules.values()) if is_user_module(it)]


def is_user_module(module: object) -> bool:
    """A folder without `__init__.py` counts too, because it holds the modules inside it."""
    fields = getattr(module, "__dict__", {})
    path = fields.get("__file__")
    if path is None and type(fields.get("__path__")).__name__ == "_NamespacePath":
        return all(map(is_user_path, fields["__spec__"].submodule_search_locations._path))
    return isinstance(path, str) and path.endswith(".py") and is_user_path(path)


def is_user_path(path: str) -> bool:
    is_installed = "site-packages" in path or "dist-packages" in path
    return not is_installed and not path.startswith((STANDARD_LIBRARY, DRIVER))
