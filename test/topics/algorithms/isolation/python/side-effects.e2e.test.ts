import { expect, test } from 'vitest';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { verdict, write } = pythonFolder();
write('tally.py', 'votes = []\n');

/** FloodSet with a statement in `receive`, after some declarations. */
const running = (declarations: string, statement: string) => `
${declarations}
class Process(FloodSet):
    everyone = set()
    def receive(self, round, inbox, log=[]):
        ${statement}
        super().receive(round, inbox)`;

const COUNTER = `def counter():
    calls = 0
    def tick():
        nonlocal calls
        calls += 1
    return tick
tick = counter()`;

test.each([
  ['the class variable Process.everyone', '', 'self.everyone |= self.seen'],
  ['the class variable Process.last', '', 'Process.last = round'],
  ['the global variable total', 'total = 0', 'global total; total += 1'],
  ['the global variable table', 'table = {"a": ([],)}', 'table["a"][0].append(1)'],
  ['the global variable lonely', 'lonely = []', 'inbox or lonely.append(1)'],
  ['the default argument log of Process.receive', '', 'log.append(round)'],
  ['the state of the random module', 'import random', 'random.random()'],
  ['the state of the random module', '', 'from random import choice; choice([0, 1])'],
  ['the global variable dice', 'import random; dice = random.Random(1)', 'dice.random()'],
  ['the global variable tally.votes', 'import tally', 'tally.votes.append(1)'],
  ['the closure variable calls', COUNTER, 'tick()'],
  ['the global variable ids', 'import itertools; ids = itertools.count()', 'next(ids)'],
  ['the global variable network', 'import queue; network = queue.Queue()', 'network.put(1)'],
  ['the global variable box', 'class Box(dict): pass\nbox = Box()', 'box.last = round'],
])('a change to %s is reported as a side effect', async (place, declarations, statement) => {
  expect(await verdict(running(declarations, statement), { n: 3, f: 2 })).toContain(
    `algorithm.side-effect: receive changes ${place}, which all processes share`,
  );
});

test('reading a clock is reported as a side effect if the value reaches a state', async () => {
  expect(await verdict(running('import time', 'self.at = time.perf_counter_ns()'))).toMatch(
    /^algorithm.side-effect: receive gave different results.*\n.*imports the time module/,
  );
});

test('assumeStateless allows a global counter', async () => {
  const code = running('total = 0', 'global total; total += 1');
  expect(await verdict(code, { assumeStateless: true })).toBe('proven');
});
