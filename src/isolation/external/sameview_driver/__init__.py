"""Runs a user's Python algorithm for sameview, one call per request. See ../python.ts.

serve.py         reads requests, writes replies, and enforces the time and memory limits
embedded.py      takes the place of serve.py in a browser
dispatch.py      turns a request into a call
load.py          checks the user's class, which importer.py imports
steps.py         calls the class on copies of states, for a search
plain.py         calls the class on real objects, each in its own instance.py of the user's modules
varying.py       finds the variables that get a new value in each instance
store.py         numbers states and messages
values.py        copies and compares Python values
shared.py        detects changes to globals, class variables and default arguments
source.py        finds the parameters that a method ignores
assumptions.py   finds the modules and functions that cannot be watched
hashing.py       finds the sets whose order depends on the hash seed
printed.py       collects the algorithm's output
failure.py       errors and tracebacks
"""

import sys

AT_STARTUP = frozenset(sys.modules)
"""The modules that Python has loaded before the driver's own imports."""
