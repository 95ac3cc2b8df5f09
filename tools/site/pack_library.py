"""Runs in Pyodide, and writes library.zip: its standard library, with the driver added.

The archive also gets the bytecode of every module that is imported at start-up. Otherwise each new
interpreter would spend three quarters of its start-up time compiling them.
"""

import importlib
import importlib.util
import marshal
import os
import pathlib
import shutil
import sys
import zipfile

ARCHIVE = os.path.dirname(os.__file__)
# See PEP 552. The bytecode is used without a look at its source.
UNCHECKED_HEADER = importlib.util.MAGIC_NUMBER + (1).to_bytes(4, "little") + bytes(8)

importlib.import_module("sameview_driver.embedded")
paths = {getattr(it, "__file__", None) or "" for it in sys.modules.values()}
standard = sorted(os.path.relpath(it, ARCHIVE) for it in paths if it.startswith(ARCHIVE))
driver = sorted(map(str, pathlib.Path("sameview_driver").glob("*.py")))

with zipfile.ZipFile(shutil.copy(ARCHIVE, "library.zip"), "a", zipfile.ZIP_DEFLATED) as library:
    for name in driver:
        library.write(name)
    for name in standard + driver:
        code = compile(library.read(name), f"{ARCHIVE}/{name}", "exec", dont_inherit=True)
        library.writestr(f"{name}c", UNCHECKED_HEADER + marshal.dumps(code))
