"""The driver may only claim that a method ignores a parameter if that is true."""

import os
import runpy
import tempfile
import unittest

from sameview_driver.source import accepts_lazy_inbox, ignores_receiver, ignores_senders


def method(body, parameter, before=""):
    """Loads a method from a file that exists until the tests end."""
    folder = tempfile.TemporaryDirectory()
    unittest.addModuleCleanup(folder.cleanup)
    path = os.path.join(folder.name, "mine.py")
    with open(path, "w") as file:
        file.write(f"{before}\nclass P:\n def step(self, round, {parameter}):\n  {body}\n")
    return runpy.run_path(path)["P"].step


class Source(unittest.TestCase):
    def test_an_unused_receiver_is_found(self):
        self.assertTrue(ignores_receiver(method("return self.to", "to")))

    def test_every_use_of_the_receiver_counts(self):
        for body in ["return f'{to}'", "return lambda: to", "return locals()", "eval('to')"]:
            self.assertFalse(ignores_receiver(method(body, "to")), body)
        self.assertFalse(ignores_receiver(method("return __to", "__to")))
        self.assertFalse(ignores_receiver(method("return to", "*to")))
        self.assertFalse(ignores_receiver(lambda self, round, to: to))

    def test_a_method_that_may_be_replaced_is_not_trusted(self):
        for before in [
            "def change(it): it.send = it.receive = None",
            "def change(it): it.__class__ = int",
            "def change(it, name): setattr(it, name, None)",
            "class Base:\n def __new__(cls): pass",
        ]:
            self.assertFalse(ignores_receiver(method("pass", "to", before)), before)
            self.assertFalse(ignores_senders(method("pass", "inbox", before)), before)

    def test_unused_senders_are_found(self):
        for body in [
            "self.a = sum(inbox.values()) + len(inbox)",
            "self.a = [m for _, m in inbox.items()]",
            "if not inbox: self.a = 0",
        ]:
            self.assertTrue(ignores_senders(method(body, "inbox")), body)

    def test_every_use_of_the_senders_counts(self):
        for body in [
            "self.a = inbox",
            "self.a = min(inbox)",
            "self.a = 0 in inbox",
            "self.a = inbox.get(0)",
            "self.a = [*inbox]",
            "self.a = inbox or None",
            "self.a = sorted(inbox.items())",
            "self.a = [it for it in inbox.items()]",
            "self.a = [q for q, m in inbox.items()]",
            "for self.q, m in inbox.items(): pass",
            "for *q, m in inbox.items(): self.a = q",
            "for q, m in inbox.items(): pass\n  self.a = q",
            "len = min\n  self.a = len(inbox)",
        ]:
            self.assertFalse(ignores_senders(method(body, "inbox")), body)

    def test_an_inbox_may_be_lazy_if_only_its_methods_and_size_are_used(self):
        for body in ["pass", "self.a = inbox.get(0)", "self.a = len(inbox) + sum(inbox.keys())"]:
            self.assertTrue(accepts_lazy_inbox(method(body, "inbox")), body)

    def test_an_inbox_that_may_be_kept_or_inspected_is_not_lazy(self):
        for body in [
            "self.a = inbox",
            "self.a = inbox[0]",
            "self.a = 0 in inbox",
            "self.a = type(inbox)",
            "self.a = inbox.pop(0)",
            "self.a = lambda: inbox.get(0)",
            "self.a = locals()",
            "len = type\n  self.a = len(inbox)",
        ]:
            self.assertFalse(accepts_lazy_inbox(method(body, "inbox")), body)
