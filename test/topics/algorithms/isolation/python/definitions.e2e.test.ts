import { describe, expect, test } from 'vitest';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { languageOf } from '../../../../../src/topics/algorithms/engine/runtime/language.js';
import { loadForGrading } from '../../../../../src/topics/algorithms/isolation/load/load.js';
import { rotated } from '../../../../law.js';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { folder, write } = pythonFolder();
let count = 0;

const METHODS = `
    def __init__(self, p, n, f, value): self.low = value
    def send(self, round, to): return self.low
    def receive(self, round, inbox): self.low = min([self.low, *inbox.values()])
    def decide(self): return self.low`;
const ROUNDS = 'def rounds(n, f): return 2';
write('starter.py', `class Starter:${METHODS}\n${ROUNDS}\n`);
write('base.py', `class Base:${METHODS}\n    early = False\n    @staticmethod\n    ${ROUNDS}\n`);

const FACTORY = 'def Process(p, n, f, value): return Mine(p, n, f, value)';
const IMPORT = 'import starter\nfrom starter import rounds';

/** Each way to define an algorithm: the text before the class's own lines, and that after it. */
const WAYS = {
  subclass: [`${IMPORT}\nclass Process(starter.Starter):`, ''],
  'class of any name': [`${IMPORT}\nclass Mine(starter.Starter):`, ''],
  alias: [`${IMPORT}\nclass Mine(starter.Starter):`, 'Process = Mine'],
  'subclass of a class with settings': ['from base import Base\nclass Process(Base):', ''],
  function: [`${IMPORT}\nclass Mine(starter.Starter):`, FACTORY],
  roles: ['from starter import *\nclass Mine(Starter):', FACTORY],
};

type Setting = 'rounds' | 'early' | 'receive';

const RECEIVE = '(self, round, inbox): self.low = 7';
const INIT = 'def __init__(self, p, n, f, value):';

/** The setting, its lines in the class and in the module, and the outcome for most ways. */
const PLACES: [Setting, string, string, string, Record<string, string>?][] = [
  ['rounds', '', 'def rounds(n, f): return 7', 'effect'],
  ['rounds', '@staticmethod\n    def rounds(n, f): return 7', '', 'effect', { roles: 'listed' }],
  [
    'rounds',
    'def rounds(self, n, f): return 7',
    '',
    'listed',
    { 'subclass of a class with settings': 'error' },
  ],
  ['rounds', '', 'def Rounds(n, f): return 7', 'listed'],
  ['early', '', 'early = True', 'effect'],
  ['early', 'early = True', '', 'effect', { roles: 'error' }],
  ['early', '', 'EARLY = True', 'listed'],
  ['early', 'early_stopping = True', '', 'listed'],
  ['early', `${INIT} self.low, self.early = value, True`, '', 'listed'],
  ['early', '@property\n    def early(self): return True', '', 'listed'],
  ['early', '', 'if __name__ == "__main__": early = True', 'listed'],
  ['receive', `def receive${RECEIVE}`, '', 'effect'],
  ['receive', `def recieve${RECEIVE}`, '', 'listed'],
  ['receive', '', `def receive${RECEIVE}`, 'listed'],
  ['receive', `${INIT}\n        self.low = value\n        def receive${RECEIVE}`, '', 'listed'],
  ['receive', `async def receive${RECEIVE}`, '', 'error'],
];

async function load(source: string) {
  const loaded = await loadForGrading(
    write(`defined${count++}.py`, `${source}\n`),
    folder,
    new Map(),
    { timeout: 30_000, memory: 1024, size: { n: 3, f: 1 } },
  );
  const algorithm = loaded.kind === 'loaded' ? loaded.algorithm : undefined;
  return { algorithm, tested: algorithm && languageOf(algorithm).tested };
}

async function outcomeOf(source: string, setting: Setting) {
  const { algorithm, tested } = await load(source);
  const result = algorithm && refute(algorithm, { n: 2, f: 0, rounds: 1 });
  const code = result?.kind === 'faulty' && result.fault.code;
  if (!algorithm || code === 'algorithm.shape') return 'error';

  const isListed = tested?.ignored?.some(({ reason }) => reason.includes(setting));
  const isInEffect = {
    rounds: algorithm.rounds(3, 1) === 7,
    early: algorithm.early,
    receive: code === 'algorithm.decision',
  }[setting];
  return [isInEffect && 'effect', isListed && 'listed'].filter(Boolean).join() || 'dropped';
}

test.each(Object.entries(WAYS))(
  'each setting takes effect, is listed or is an error: %s',
  async (way, [before, after]) => {
    const index = Object.keys(WAYS).indexOf(way);
    for (const [i, [setting, inClass, inModule, usual, exceptions]] of PLACES.entries()) {
      // Each load starts Python, so CI tries a slip that is always listed in every second way.
      const isAlwaysListed = usual === 'listed' && !exceptions;
      if (isAlwaysListed && !rotated([true, false], index + i).includes(true)) continue;
      const source = `${before}\n    ${inClass || 'pass'}\n${after}\n${inModule}`;
      expect.soft(await outcomeOf(source, setting), source).toBe(exceptions?.[way] ?? usual);
    }
  },
);

const SUBCLASS = 'from starter import *\nclass Process(Starter):';

test.each([
  [`${ROUNDS}\n${SUBCLASS} pass`, /function rounds in line 1 is ignored/],
  [`${SUBCLASS}\n    def _init_(self, p, n, f, value): pass`, /_init_ is ignored .* __init__/],
  [
    `from starter import *\nclass Mixin:\n    def receive${RECEIVE}\n` +
      'class Process(Starter, Mixin): pass',
    /Mixin.receive is ignored/,
  ],
  [
    `${SUBCLASS}\n    early = True\n    def receive(self, round, inbox): self.early = round < 2`,
    /own field "early" is read as the setting/,
  ],
])('other slips are listed: %#', async (source, reason) => {
  const { tested } = await load(source);
  expect(tested?.ignored?.map((it) => it.reason)).toEqual([expect.stringMatching(reason)]);
});

test.each([
  `${SUBCLASS}\n    def decided(self): return True\n    def received(self, round, inbox): pass`,
  `${SUBCLASS}\n    ${INIT} self.low, self.rounds, self.received = value, f + 1, True`,
  `${SUBCLASS}\n    ${INIT} self.early = True\n    def decide(self): self.early = False`,
  `${SUBCLASS}\n    ${INIT} self.early = False\n    def decide(self): self.early = True`,
  `${SUBCLASS}\n    def decide(self): return 0 if EARLY_EXIT else 1\nEARLY_EXIT = True`,
  `${SUBCLASS}\n    def rounds(self): return 2\n    def decide(self): return self.rounds()`,
  `${SUBCLASS} pass\nclass Network:\n    def send(self, round, to): pass`,
  `${SUBCLASS} pass\nclass Other(Starter):\n    early = True`,
  `${SUBCLASS} pass\nearly = True\nEARLY = True`,
  `class Quick:${METHODS}\n    early = True\nclass Process(Quick):\n    early = False\n${ROUNDS}`,
])('ordinary helpers and fields are not listed: %#', async (source) => {
  const { tested } = await load(source);
  expect(tested).toBeTypeOf('object');
  expect(tested).not.toHaveProperty('ignored');
});

describe('a function Process', () => {
  const single = `class Node:${METHODS}\n${ROUNDS}\n`;

  test.each([
    ['def Process(p, n, f, value): return Node(p, n, f, 0)', 'Process'],
    ['import functools\nProcess = functools.partial(Node)', 'Process'],
    ['def Process(name): return name', 'Node'],
  ])('wins over the only class if it takes the four arguments: %#', async (source, name) => {
    expect((await load(single + source)).tested).toMatchObject({ name, others: [] });
  });

  test('does not hide a class that it never creates', async () => {
    const factory = 'def Process(p, n, f, value): return Node(p, n, f, value)';
    const { tested } = await load(`${single}class Quiet(Node): pass\n${factory}`);
    expect(tested).toMatchObject({ others: ['Quiet'], rivals: ['Quiet'] });
  });
});

test.each([
  ['return replace(self, low=0)', true],
  ['return min(inbox.values())', true],
  ['self.low = 0; return self', false],
  ['self.low = 0; return len(inbox)', false],
  ['return super().receive(round, inbox)', false],
  ['return None', false],
])('a receive that ends with "%s" may return the next state: %s', async (body, isPitfall) => {
  const { tested } = await load(`${SUBCLASS}\n    def receive(self, round, inbox): ${body}`);
  expect(tested?.pitfalls !== undefined).toBe(isPitfall);
});
