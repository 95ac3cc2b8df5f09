"""Runs a user's Python algorithm for sameview, one call per request. See ../python.ts.

serve.py         reads requests, writes replies, and enforces the time and memory limits
accesses.py      reports the files that the user's code uses
embedded.py      takes the place of serve.py in a browser
dispatch.py      turns a request into a call
load.py          checks the user's class, which importer.py imports
steps.py         calls the class on copies of states, for a search
effects.py       checks that those calls are deterministic and have no side effects
plain.py         calls the class on real objects that are never copied, to confirm a search
instance.py      gives each of those objects its own instance (fresh import) of the user's modules
varying.py       finds the variables that get a new value in each instance
store.py         numbers states and messages
values.py        copies and compares Python values
copier.py        copies frequently used values faster
inbox.py         notices if a step does not read its inbox
fields.py        is the argument of a property or a check
results.py       turns return values into JSON data
decisions.py     normalises decisions, so that equal ones have the same text
messages.py      answers the requests with which a Byzantine process forges messages
parts.py         splits and rebuilds containers
message_text.py  writes and reads messages as text
names.py         names the classes and constants that such a text can refer to
shared.py        detects changes to globals, class variables and default arguments
source.py        finds the parameters that a method ignores
assumptions.py   finds the modules and functions whose hidden data shared.py cannot check
hashing.py       finds the sets whose order depends on the hash seed
printed.py       collects the algorithm's output
failure.py       errors and tracebacks
"""

import sys

AT_STARTUP = frozenset(sys.modules)
"""The modules that Python has loaded before the driver's own imports."""
