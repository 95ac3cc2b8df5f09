import { expect, test } from 'vitest';
import { runToEnd } from '../../../../src/support/work.js';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import {
  AlgorithmFaultError,
  outcomeOf,
} from '../../../../src/topics/algorithms/algorithm/fault.js';
import { counterexample } from '../../../../src/topics/algorithms/algorithm/property.js';
import { remoteOf } from '../../../../src/topics/algorithms/algorithm/remote-predicate.js';
import { adversaryOf } from '../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { problemFor } from '../../../../src/topics/algorithms/engine/adversary/problem.js';
import {
  type ExternalCode,
  languageOf,
} from '../../../../src/topics/algorithms/engine/runtime/language.js';
import { Simulator } from '../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../../../src/topics/algorithms/engine/search/extent.js';
import { loadAlgorithm } from '../../../../src/topics/algorithms/isolation/load/load.js';
import { exhausting } from '../engine/search/by-tables.js';
import { needsPython, pythonFolder } from './python/python.js';

needsPython();
const { folder, write } = pythonFolder();

const MODEL = { n: 3, f: 1, rounds: 2, customProperty: 'mine' };

/** A process that knows a 0 decides at once, and then ignores its inbox. */
const PROCESS = `
class Process:
    early = True
    def __init__(self, p, n, f, value):
        self.seen, self.left = {value}, f + 1
    def send(self, round, to):
        return self.seen
    def receive(self, round, inbox):
        self.left -= 1
        if 0 not in self.seen:
            self.seen = self.seen.union(*inbox.values())
    def decide(self):
        return [min(self.seen)] if 0 in self.seen or not self.left else None
def rounds(n, f):
    return f + 1
def second(e):
    return e.inputs[1]
properties, always = {"mine": lambda e: True}, {}
`;

let files = 0;

async function loadWith(code: string): Promise<Algorithm> {
  const loaded = await loadAlgorithm(write(`predicate${files++}.py`, PROCESS + code), folder);
  if (loaded.kind !== 'loaded') throw new Error(JSON.stringify(loaded));
  return loaded.algorithm;
}

/** Preparing the interpreter makes it forget earlier answers. */
function subjectOf(algorithm: Algorithm, name = 'mine') {
  (languageOf(algorithm).code as ExternalCode).prepare({});
  const simulator = new Simulator(algorithm, MODEL, undefined, {});
  return { simulator, problem: problemFor(simulator, { properties: [name] }) };
}

function unlessThrown(verdict: () => string): string {
  try {
    return verdict();
  } catch (error) {
    if (error instanceof AlgorithmFaultError) return error.fault.code;
    throw error;
  }
}

/** The verdict of the merged search alone, without the random executions that precede it. */
function searched(algorithm: Algorithm): string {
  const { simulator, problem } = subjectOf(algorithm);
  return unlessThrown(() => runToEnd(exhausting(simulator, problem, limitsFor())).kind);
}

function enumerated(algorithm: Algorithm): string {
  const { simulator, problem } = subjectOf(algorithm, 'plain');
  return unlessThrown(() => {
    for (const execution of adversaryOf(MODEL).all!.list())
      if (counterexample(outcomeOf(simulator.runOnce(execution)), problem)) return 'violated';
    return 'passed';
  });
}

const property = (body: string) => `properties = {"mine": lambda e: ${body}}`;

test.each([
  [property('e.inputs[0] == 1 or e.decisions[0] == [0]'), 'passed'],
  [property('not (e.inputs[2] == 0 and e.decisions[0] == [1])'), 'violated'],
  [property('not (e.inputs[0] == 0 and second(e) == 0 and e.inputs[-1] == 0)'), 'violated'],
  [property('sum(e.inputs) != 0 or e.correct != [0, 2]'), 'violated'],
  [property('e.decided_after != [2, 1, 0] or e.inputs[0] == 0'), 'violated'],
  [property('e.decided_after != [2, 2, 1]'), 'passed'],
  [property('e.decisions[1].pop() < 2 if e.is_correct[1] else e.round == 2'), 'passed'],
  [property('e.decisions[2][0] < 2'), 'algorithm.property'],
  [property('e.inputs[1] == 1 or None'), 'algorithm.property'],
  ['always = {"a": lambda e: all(e.inputs[p] in e.states[p].seen for p in e.correct)}', 'passed'],
  ['always = {"a": lambda e: e.round != 1 or e.decisions != [[0], None, [0]]}', 'violated'],
  ['always = {"a": lambda e: e.states[1].left >= 0}', 'algorithm.property'],
] as const)('the search and plain enumeration agree on %s', async (code, expected) => {
  // This property passes its argument on, so no shortcut applies to it.
  const algorithm = await loadWith(
    `${code}\nproperties["plain"] = lambda e: properties["mine"](e)`,
  );
  expect([searched(algorithm), enumerated(algorithm)]).toEqual([expected, expected]);
});

test('inputs count as unread only if the source shows it', async () => {
  const cases = [
    ['e.inputs[2] <= e.inputs[0] + len(e.correct)', [0, 2]],
    ['e.decisions[0] is None', []],
    ['e.inputs[-1] == 0', undefined],
    ['e.inputs[0:2] == [0, 0]', undefined],
    ['all(e.inputs[p] for p in e.correct)', undefined],
    ['second(e) == 0', undefined],
    ['e.__dict__["inputs"][1] == 0', undefined],
    ['eval("e.inputs[1]") == 0', undefined],
    ['(lambda e: e.inputs[1])(e) == 0', undefined],
  ] as const;
  const lines = cases.map(([body], i) => `properties["p${i}"] = lambda e: ${body}\n`);
  const { properties } = await loadWith(lines.join(''));
  const read = cases.map(([body], i) => [body, remoteOf(properties![`p${i}`]!)!.inputsRead]);
  expect(read).toEqual(cases);
});

test('each check is charged to the work meter', async () => {
  const kindWith = async (count: number) => {
    const code = `always = {str(i): lambda e: True for i in range(${count})}`;
    const { simulator, problem } = subjectOf(await loadWith(code));
    return runToEnd(exhausting(simulator, problem, { states: 1e6, work: 40_000 })).kind;
  };
  expect([await kindWith(1), await kindWith(20)]).toEqual(['passed', 'limit']);
});
