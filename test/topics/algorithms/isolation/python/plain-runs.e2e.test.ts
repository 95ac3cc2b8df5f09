import { chmodSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../../app/cli/sameview.js';
import { rotated } from '../../../../law.js';
import { recentPython } from '../../../../tool.js';
import { searchInTestProcess } from '../in-test-process.js';
import { needsPython, pythonFolder } from './python.js';

searchInTestProcess();

needsPython();
const { source, write } = pythonFolder();

async function output(command: string, file: string, options: string): Promise<string> {
  const { stdout, stderr } = await sameview([command, file, ...options.split(' ')]);
  return stderr + stdout;
}

const refuting = (code: string, options = '-n 3 -f 1 --why') =>
  output('refute', source(code), options);

/** FloodSet with one more attribute. */
const holding = (declarations: string, value: string) => `
${declarations}
class Process(FloodSet):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.extra = ${value}`;

/** Enough to show what is found in a file. Each plain run imports the file once per process. */
const TWO_PROCESSES = '-n 2 -f 1 --why';

const UNCONDITIONAL = /^proven: \w+ satisfies agreement, validity and termination\n/;

test.each([
  ['a logger', 'import logging; logging.basicConfig()', 'logging.getLogger(f"p{p}")'],
  ['a pattern', 'import re', 're.compile("[01]")'],
  [
    'a subclass of defaultdict',
    'import collections\nclass Votes(collections.defaultdict):\n' +
      ' def __init__(s): super().__init__(int)',
    'Votes()',
  ],
  ['a subclass of set', 'class Few(set):\n def __init__(s, a, b): s.update([a, b])', 'Few(n, f)'],
  ['a subclass of list', 'class Log(list):\n def append(s, v): 1 / 0', 'Log([n])'],
])(
  'the search can copy a state that holds %s, and proves the algorithm',
  async (_, declarations, value) => {
    const text = await refuting(holding(declarations, value), '-n 3 -f 2 --why');
    expect(text).toMatch(UNCONDITIONAL);
    expect(text).not.toContain('replaying');
  },
);

const UNCOPYABLE = [
  ['self.extra holds a generator object', '', '(it for it in range(3))'],
  ['self.extra holds a lock object', 'import queue', 'queue.Queue()'],
  [
    'sameview cannot copy one of its objects',
    'class Key:\n def __init__(s): s.a = 1; s.all = {s}\n def __hash__(s): return s.a',
    'Key()',
  ],
] as const;

test.each(UNCOPYABLE)(
  'the search rebuilds a state by replaying its messages, not by copying, if %s',
  async (reason, declarations, value) => {
    const code = holding(declarations, value);
    expect(await refuting(code)).toMatch(new RegExp(`^proven.*histories, because ${reason}`, 's'));
    expect(await refuting(code, '-n 3 -f 1 -r 1')).toMatch(/^refuted/);
  },
);

test.each(rotated(UNCOPYABLE, 0))(
  'replaying messages also gives a proof for four processes if %s',
  async (_, declarations, value) => {
    expect(await refuting(holding(declarations, value), '-n 4 -f 1')).toMatch(/^proven/);
  },
);

test('a named tuple may be defined in a method', async () => {
  const code = `
import collections
class Process(FloodSet):
    def send(self, round, to):
        return collections.namedtuple("Message", "seen")(self.seen)
    def receive(self, round, inbox):
        self.seen = self.seen.union(*(it.seen for it in inbox.values()))`;
  expect(await refuting(code)).toMatch(UNCONDITIONAL);
});

test('a cache that is keyed by the process does not hide a bug', async () => {
  const code = `
import functools
class Process(FloodSet):
    @functools.lru_cache(maxsize=None)
    def decide(self):
        return min(self.seen)
    def send(self, round, to):
        return {self.decide()}`;
  expect(await refuting(code)).toMatch(/^refuted.*A faster search was discarded/s);
});

test('an algorithm that sends list(a_set) is proven, though copies may reorder it', async () => {
  const code = `
class Process:
    def __init__(self, p, n, f, value):
        self.pairs = {(p * 37, value)}
    def send(self, round, to):
        return list(self.pairs)
    def receive(self, round, inbox):
        for pairs in inbox.values():
            self.pairs |= set(pairs)
    def decide(self):
        return min(value for _, value in self.pairs)`;
  const text = await refuting(code, '-n 5 -f 1');
  expect(text).toMatch(UNCONDITIONAL);
  expect(text).not.toContain('discarded');
});

test.each([
  ['min(self.seen)', UNCONDITIONAL],
  [
    'next(iter(self.seen))',
    /^proven.* under 1 assumption\n.*\n.*with PYTHONHASHSEED=\d it decides/,
  ],
])('deciding %s on a set of strings gives the verdict %s', async (choice, expected) => {
  const code = `
WORDS = ["abort", "commit"]
class Process(FloodSet):
    def __init__(self, p, n, f, value):
        self.seen = {WORDS[value]}
    def decide(self):
        return WORDS.index(${choice})`;
  expect(await refuting(code)).toMatch(expected);
});

test.each([
  ['import time', 'time.time', 'the time module, which'],
  ['from threading import get_ident', 'get_ident', 'the threading module'],
  [
    'import functools\n@functools.cache\ndef twice(v): return 2 * v',
    'twice(n)',
    'twice (a function',
  ],
  ['', 'id(self) and 0', 'id(), which'],
])(
  'the verdict "proven" states an assumption if the code contains %j',
  async (declarations, value, words) => {
    const text = await refuting(holding(declarations, value), TWO_PROCESSES);
    expect(text).toMatch(/^proven.* under 1 assumption\n/);
    expect(text).toContain(`This assumes that ${words}`);
  },
);

test('using os only in the __main__ block adds no assumption to a "proven" verdict', async () => {
  const code = `${holding('import os, sys', 'sys.maxsize')}\nif __name__ == "__main__": os.abort()`;
  expect(await refuting(code, TWO_PROCESSES)).toMatch(UNCONDITIONAL);
});

test('an algorithm that calls os.fork() can still be proven', async () => {
  expect(await refuting(holding('import os', 'os.fork() and 0'), TWO_PROCESSES)).toMatch(/^proven/);
});

test.each(['numbers', 'token'])('a helper module may be named %s.py', async (name) => {
  write(`${name}/${name}.py`, 'least = min');
  const file = write(
    `${name}/mine.py`,
    `from ${name} import least
def rounds(n, f): return f + 1
class Process:
    def __init__(self, p, n, f, v): self.v = v
    def send(self, round, to): return self.v
    def receive(self, round, inbox): self.v = least([self.v, *inbox.values()])
    def decide(self): return self.v`,
  );
  expect(await output('refute', file, TWO_PROCESSES)).toMatch(UNCONDITIONAL);
});

test('the verdict names the class, and a subclass that was not tested', async () => {
  const text = await refuting(
    '\nclass Process(FloodSet): pass\nclass Hasty(Process): pass',
    TWO_PROCESSES,
  );
  expect(text).toMatch(/\nTested: class Process in \S+\.py\.\nNot tested: Hasty .*\.py#Hasty\.\n/);
});

test.each([
  ['a global', 'mine = []', 'mine.append(value)', 'mine[-1]'],
  ["a helper's variable", 'import flooding', 'flooding.v = value', 'flooding.v'],
  ["a library's data", 'import os', 'os.environ["V"] = str(value)', 'int(os.environ["V"])'],
])('"run" gives each process its own copy of %s', async (_, declarations, store, read) => {
  const code = `
${declarations}
class Process(FloodSet):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        ${store}
    def decide(self):
        return ${read}`;
  expect(await output('run', source(code), '011 -f 1')).toContain('p0 decides 0 and p1 decides 1');
});

test('"run" delivers a copy of a module-level object that the sender has changed', async () => {
  const code = `
class Note: seen = None
NOTE = Note()
class Process(FloodSet):
    def send(self, round, to):
        NOTE.seen = self.seen
        return NOTE
    def receive(self, round, inbox):
        assert all(type(it) is Note for it in inbox.values())
        self.seen = self.seen.union(*(it.seen for it in inbox.values()))`;
  expect(await output('run', source(code), '011 -f 1')).toMatch(/^holds/);
});

test('"run" still works if a message cannot be passed between interpreters', async () => {
  const code = `
import os, re
class Process(FloodSet):
    def send(self, round, to):
        return self.seen, re.compile(os.name)
    def receive(self, round, inbox):
        self.seen = self.seen.union(*(it[0] for it in inbox.values()))`;
  expect(await output('run', source(code), '011 -f 1')).toMatch(/^holds/);
});

test.for([
  [
    'deferred annotations',
    '\nclass Process(FloodSet):\n def decide(s) -> Unknown: return min(s.seen)',
  ],
  [
    'a lazy import',
    '\nlazy import heapq\nclass Process(FloodSet):\n' +
      ' def decide(s): return heapq.nsmallest(1, s.seen)[0]',
  ],
])('an algorithm on Python 3.15 may use %s', async ([_, code], context) => {
  const options = `-n 2 -f 1 --python ${recentPython(context)}`;
  expect(await refuting(code!, options)).toMatch(UNCONDITIONAL);
});

test.for(['~np.bool_(0 in s.seen)', 'np.array([*s.seen]).min()'])(
  'an algorithm that decides %s is proven, with an assumption about NumPy',
  async (decision, context) => {
    const code = `
import numpy as np
class Process(FloodSet):
    def decide(s): return ${decision}`;
    const text = await refuting(code, `-n 2 -f 1 --python ${recentPython(context)}`);
    expect(text).toMatch(/^proven.* under 1 assumption\n.*\nThis assumes that the numpy module/);
  },
);

test.each([
  [
    'the identity of a frozenset',
    'self.a, self.b = frozenset([value]), None',
    'self.b = self.a',
    'self.a is self.b',
  ],
  [
    'the position of pop in a set',
    'self.a = {0, 1}',
    'self.a.add(self.a.pop())',
    'self.a.pop() == 1',
  ],
])(
  'a rare bug is found even if it depends on %s, which copying a state loses',
  async (_, start, rare, isMarked) => {
    const code = `
class Process(FloodSet):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.p, self.heard = p, None
        ${start}
    def receive(self, round, inbox):
        if round == 2 and self.heard and list(inbox) == [1]:
            ${rare}
        self.heard = round == 1 and self.p == 2 and inbox == {0: {0}, 1: {1}}
        super().receive(round, inbox)
    def decide(self):
        return 1 if ${isMarked} else min(self.seen)`;
    expect(await refuting(code, '-n 3 -f 2')).toMatch(/^refuted.*in a plain run with input/s);
  },
);

test('a value that is random on import is reported, unless --assume-stateless is set', async () => {
  const code = (accepts: string) => `
import os
KEY = os.urandom(8).hex()
class Process(FloodSet):
    def send(self, round, to):
        return self.seen, KEY
    def receive(self, round, inbox):
        super().receive(round, {q: seen for q, (seen, key) in inbox.items() if ${accepts}})`;
  const named = /algorithm.side-effect: .*KEY.* gets a new value each time the file is loaded/;
  expect(await output('run', source(code('key == KEY')), '011 -f 1')).toMatch(named);
  expect(await output('run', source(code('True')), '011 -f 1')).toMatch(/^holds/);
  expect(await output('run', source(code('False')), '011 -f 1')).toMatch(/^violated/);
  expect(await refuting(code('True'))).toMatch(named);
  expect(await refuting(code('True'), '-n 3 -f 1 --assume-stateless')).toMatch(/^proven/);
});

test.each([
  ['for q in inbox.keys()', '-n 3 -f 1', 1],
  ['for q in inbox.keys()', '-n 3 -f 1 -r 1', 1],
  ['for q in inbox.keys() - {"me"}', '-n 3 -f 1', 7],
])(
  'testing code that contains "%s" with the options %s starts %i Python interpreters',
  async (loop, options, expected) => {
    const log = write(`starts${expected}${options.length}.txt`, '');
    const python = write(
      `python${expected}${options.length}`,
      `#!/bin/sh\necho >> '${log}'\nexec python3 "$@"\n`,
    );
    chmodSync(python, 0o755);
    const file = write(
      `keys${expected}.py`,
      `def rounds(n, f): return f + 1
class Process:
    def __init__(self, p, n, f, value): self.value = value
    def send(self, round, to): return {"value": self.value}
    def receive(self, round, inbox):
        ${loop}: self.value = min(self.value, inbox[q]["value"])
    def decide(self): return self.value`,
    );
    expect(await output('refute', file, `${options} --python ${python}`)).toMatch(
      /^(proven|refuted)/,
    );
    expect(readFileSync(log, 'utf8')).toHaveLength(expected);
  },
);
