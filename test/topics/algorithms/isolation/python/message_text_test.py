"""Writes messages, and reads them in this process and in a new one."""

import enum
import json
import math
import os
import random
import subprocess
import sys
import unittest
from collections import Counter, OrderedDict, defaultdict, deque
from dataclasses import dataclass
from fractions import Fraction
from os import getcwd
from types import SimpleNamespace

from algorithms import Ballot, Estimate, Vote
from sameview_driver.message_text import MessageText, NoText
from sameview_driver.names import Names
from sameview_driver.values import Constants, Freezer
from values_test import SEED, draw

BOTTOM, TABLE, WORD = object(), {"a": [object()]}, "word"
Rights = enum.Flag("Rights", "READ WRITE")


class Letter:
    def __init__(self, text):
        self.content = text

    def show(self):
        return self.content


@dataclass
class Proposal:
    value: int
    phase: int = 1


class Bag(list):
    pass


def vote(value):
    return lambda: value


def short_forms():
    return [
        ({0, 1}, "{0,1}"),
        (set(), "set()"),
        ({8, 0}, "{8,0}"),
        (frozenset([1]), "frozenset({1})"),
        ({(0,): 1}, "{(0,):1}"),
        (("vote", -1), "(vote,-1)"),
        ([True, None], "[True,None]"),
        ("nothing", "'nothing'"),
        ("WORD", "'WORD'"),
        ("1", "'1'"),
        ("a\n'\"", r"'a\n\'\x22'"),
        (Vote.ABORT, "Vote.ABORT"),
        (Rights.READ | Rights.WRITE, "Rights(3)"),
        (BOTTOM, "BOTTOM"),
        (Estimate(0.5), "Estimate(value=0.5)"),
        (Letter("a"), "Letter(content=a)"),
        (Ballot(Vote.COMMIT), "Ballot(vote=Vote.COMMIT)"),
        (Counter([0]), "Counter({0:1})"),
        (deque([1]), "deque([1])"),
        (defaultdict(int, a=1), "defaultdict(int,{a:1})"),
        (OrderedDict(a=1), "OrderedDict({a:1})"),
        (math.inf, "inf"),
        (range(2), "range(0,2,1)"),
    ]


def messages():
    dice = random.Random(SEED)
    shrunk = set(range(64)) - set(range(60))
    exotic = [vote([1]), vote, Letter("a").show, Bag([1]), TABLE["a"][0], SimpleNamespace(a=1)]
    exotic += [
        shrunk,
        float("nan"),
        1 << 20_000,
        1j,
        "\ud800",
        bytearray(range(256)),
        Fraction(1, 3),
    ]
    exotic += [defaultdict(lambda: 0), deque([1], 2), object(), Letter, random.Random(1)]
    return [*exotic, *(draw(dice, 1 + i % 4, []) for i in range(500))]


def freeze(value):
    return Freezer(TEXT.constants, is_message=True).freeze(value)


def misread():
    """The texts on standard input that differ from their messages. Runs in a new process."""
    # The reverse order gives the constants different numbers.
    pairs = zip(reversed(json.load(sys.stdin)), reversed(messages()))
    return [text for text, value in pairs if TEXT.read(text) != freeze(value)]


class Texts(unittest.TestCase):
    def test_ordinary_messages_are_short_expressions(self):
        for value, text in short_forms():
            self.assertEqual(TEXT.write(freeze(value)), text)

    def test_a_message_can_be_typed_as_in_the_source(self):
        typed = {"Proposal(0)": Proposal(0), "Letter(text='a')": Letter("a"), "WORD": "word"}
        for text, value in {**typed, "{1, 0}": {0, 1}, "('vote', 1)": ("vote", 1)}.items():
            self.assertEqual(TEXT.read(text), freeze(value))

    def test_a_new_process_reads_exactly_the_message_that_was_written(self):
        texts = [TEXT.write(freeze(it)) for it in messages()]
        command = [sys.executable, "-B", "-c", f"import {__name__} as it; print(it.misread())"]
        printed = subprocess.check_output(command, input=json.dumps(texts), text=True)
        self.assertEqual(printed.strip(), "[]")

    def test_text_cannot_call_functions(self):
        raw = "raw((11,getcwd,(14,()),None,(14,()),(14,()),None))"
        for text in ("getcwd()", "os.getcwd()", "module.vote(1)", "eval('1')", "1+1", raw):
            self.assertRaises(NoText, TEXT.read, text)

    def test_a_library_function_has_no_text(self):
        for value in (getcwd, os.getpid):
            self.assertRaisesRegex(NoText, value.__name__, TEXT.write, freeze([value]))


MODULES = [sys.modules[name] for name in (__name__, "algorithms", "flooding")]
TEXT = MessageText(Names(MODULES), Constants())
for constant in (BOTTOM, TABLE["a"][0], math.inf, vote):
    TEXT.constants.add(constant)
