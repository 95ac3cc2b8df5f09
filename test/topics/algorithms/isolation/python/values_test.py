"""Compares the driver's copies of random values with a naive description of those values."""

import os
import random
import unittest
from collections import Counter, OrderedDict, defaultdict, deque

from algorithms import Ballot, Estimate, RotatingCoordinator, Vote
from flooding import FloodSet
from sameview_driver import parts
from sameview_driver.copier import Copier
from sameview_driver.values import Constants, Freezer, Thawer

SEED = int(os.environ.get("SEED", "1"))
LEAVES = [0, 1, -1, True, False, 0.0, -0.0, 1.0, None, "", "1", b"1", 2**70, Vote.ABORT, (0, 1)]


def draw(dice, depth, made):
    """A random value. It may reuse the mutable values in `made`, including its own parents."""
    if depth == 0 or dice.random() < 0.2:
        return dice.choice(made if made and dice.random() < 0.4 else LEAVES)
    kind = dice.choice([tuple, list, deque, set, frozenset, dict, OrderedDict, defaultdict, None])
    keys = dice.sample(LEAVES, dice.randrange(3))
    if kind is tuple:
        parts = tuple(draw(dice, depth - 1, made) for _ in keys)
        return dice.choice([parts, Estimate(parts), Ballot(parts), Counter(keys)])
    if kind in (set, frozenset):
        value = kind(dice.sample(range(8), len(keys)))
        made.append(value)
        return value
    value = kind() if kind else dice.choice([FloodSet, RotatingCoordinator])(0, 3, 1, 0)
    made.append(value)
    for key in keys:
        part = draw(dice, depth - 1, made)
        if kind is None:
            value.estimate = part
        elif isinstance(value, dict):
            value[key] = part
        else:
            value.append(part)
    return value


def observe(value, seen):
    """Everything that a program can find out: types, contents, order and aliasing."""
    if isinstance(value, (int, float, str, bytes, Vote, type(None))):
        return repr(value)
    if not isinstance(value, (tuple, frozenset)):
        if id(value) in seen:
            return f"alias {seen.index(id(value))}"
        seen.append(id(value))
    if isinstance(value, dict):
        parts = value.items()
    elif isinstance(value, RotatingCoordinator):
        parts = [value.p, value.estimate]
    else:
        parts = vars(value).items() if isinstance(value, (FloodSet, Ballot)) else value
    return f"{type(value).__name__}({', '.join(observe(it, seen) for it in parts)})"


class Values(unittest.TestCase):
    def setUp(self):
        dice, self.constants = random.Random(SEED), Constants()
        self.values = [draw(dice, 1 + i % 4, []) for i in range(2000)]

    def test_a_copy_is_indistinguishable_and_shares_nothing_mutable(self):
        for value in self.values:
            tree = Freezer(self.constants).freeze(value)
            copy, old, new = Thawer(self.constants).thaw(tree), [], []
            self.assertEqual(observe(copy, new), observe(value, old))
            self.assertEqual(set(old) & set(new), set())
            self.assertEqual(Freezer(self.constants).freeze(copy), tree)

    def test_a_compiled_copy_is_as_good_and_new_each_time(self):
        copier, compiled = Copier(self.constants), 0
        for number, value in enumerate(self.values):
            tree = Freezer(self.constants).freeze(value)
            make = copier.maker(number, tree) or copier.maker(number, tree)
            if make is None:
                continue
            copies, first, second = (make(), make()), [], []
            self.assertEqual(observe(copies[0], first), observe(value, []))
            self.assertEqual(observe(copies[1], second), observe(value, []))
            self.assertEqual(set(first) & set(second), set())
            compiled += bool(first)
        self.assertGreater(compiled, 100)

    def test_a_value_that_is_taken_apart_can_be_put_together(self):
        opened = [(it, parts.opened(it)) for it in self.values]
        containers = [(value, top) for value, top in opened if top is not None]
        self.assertEqual({top.kind for _, top in containers}, {"list", "record", "set"})
        for value, top in containers:
            self.assertEqual(observe(parts.rebuilt(value, top.parts, None), []), observe(value, []))

    def test_a_value_that_contains_itself_is_not_taken_apart(self):
        circular = [{"parent": None}]
        circular[0]["parent"] = circular
        self.assertIsNone(parts.opened(circular))

    def test_distinguishable_values_have_different_trees(self):
        known = {}
        for value in self.values:
            tree, observed = Freezer(self.constants).freeze(value), observe(value, [])
            self.assertEqual(known.setdefault(tree, observed), observed)
