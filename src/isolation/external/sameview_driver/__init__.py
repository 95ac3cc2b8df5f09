"""Runs a user's Python algorithm for sameview, one call per request. See ../python.ts.

serve.py      reads requests, writes replies, and enforces the time and memory limits
load.py       imports the user's file and checks its class
steps.py      calls the class on copies of numbered states and messages
values.py     copies and compares Python values
shared.py     detects changes to globals, class variables and default arguments
source.py     finds the parameters that a method ignores
printed.py    collects the algorithm's output
failure.py    errors and tracebacks
"""
