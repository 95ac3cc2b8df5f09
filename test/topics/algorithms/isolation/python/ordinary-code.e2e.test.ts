import { expect, test } from 'vitest';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { loadAlgorithm } from '../../../../../src/topics/algorithms/isolation/load/load.js';
import { ROOT } from '../../../../folder.js';
import { IS_THOROUGH } from '../../../../law.js';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { verdict } = pythonFolder();

test.each([
  // Each plain run imports the file once per process, so CI uses two processes where it can.
  ['Typed', 'ordinary_types', IS_THOROUGH ? 3 : 2],
  ['Libraries', 'ordinary_libraries', IS_THOROUGH ? 3 : 2],
  ['Sentinels', 'ordinary_objects', IS_THOROUGH ? 3 : 2],
  ['Handlers', 'ordinary_objects', IS_THOROUGH ? 3 : 2],
  // These two need a second receiver.
  ['SpoilsMessages', 'ordinary_objects', 3],
  ['ChangesInSend', 'ordinary_objects', 3],
])('%s is proven with f+1 rounds, and refuted with f', async (name, file, n) => {
  const loaded = await loadAlgorithm(
    `test/topics/algorithms/isolation/python/${file}.py#${name}`,
    ROOT,
  );
  if (loaded.kind !== 'loaded') return expect.fail(JSON.stringify(loaded));
  const found = refute(loaded.algorithm, { n, f: 1 });
  expect(found.kind === 'faulty' ? found.fault : found.kind).toEqual('proven');
  expect(refute(loaded.algorithm, { n: 3, f: 1, rounds: 1 }).kind).toBe('refuted');
});

test.each([
  ['an attribute', 'self.send = self.skip_p2'],
  ['another class', 'self.__class__ = Skipping'],
])('a send method that is replaced through %s is called for each receiver', async (_, line) => {
  const code = `
class Process(FloodSet):
    def __init__(self, p, n, f, value):
        self.seen = {value}
        ${line}
    def skip_p2(self, round, to):
        return None if to == 2 else self.seen
class Skipping(Process):
    send = Process.skip_p2`;
  expect(await verdict(code)).toBe('refuted');
});

test('__init__ gets the common coin, and sampling coin values never yields "proven"', async () => {
  const code = (limit: number) => `
class Process(FloodSet):
    def __init__(self, p, n, f, value, coin):
        self.seen, self.coin = {value}, coin
    def send(self, round, to):
        return self.seen if self.coin < ${limit} else None`;
  expect(await verdict(code(1), { method: { kind: 'exhaustive', limit: 200 }, n: 2 })).toBe(
    'not-found',
  );
  expect(await verdict(code(0.5), { coin: 0.75 })).toBe('refuted');
});

test.each([
  [
    'always = {"a": lambda it: all(it.inputs[p] in it.states[p].seen for p in it.correct)}',
    'proven',
  ],
  ['always = {"a": lambda it: all(len(it.states[p].seen) == 1 for p in it.correct)}', 'refuted'],
  ['sometimes = {"a": lambda it: None in it.states and 1 in it.decisions}', 'proven'],
  ['sometimes = {"a": lambda it: {0, 1} <= set(it.decisions)}', 'not-found'],
])('FloodSet with the custom check %s gets the verdict %s', async (check, expected) => {
  expect(await verdict(`\nclass Process(FloodSet): pass\n${check}`)).toBe(expected);
});

test.each([
  ['all(d is not None for d, ok in zip(it.decisions, it.is_correct) if ok)', /^proven/],
  ['1 not in it.decisions or "somebody decides 1"', /^refuted/],
  ['1 / 0', /^algorithm.property: property "mine" threw ZeroDivisionError/],
  ['None', /^algorithm.property: property "mine" returned None/],
])('FloodSet with the custom property %s gets a result that matches %s', async (body, expected) => {
  const code = `\nclass Process(FloodSet): properties = {"mine": lambda it: ${body}}`;
  expect(await verdict(code, { properties: ['mine'] })).toMatch(expected);
});

test.each([
  ['class Process(:', /^algorithm.unloadable: SyntaxError: .*case\d+\.py:2\)/],
  ['import no_such_module', /^algorithm.unloadable: ModuleNotFoundError.*\n.*--python/],
  ['n = int(input())', /^algorithm.unloadable: EOFError.*\n.*__main__/],
  ['class Process:\n  def __init__(self, p, n, f, v): pass', /no method "send"\nwrite "def send/],
  ['class Process(FloodSet):\n  def send(self, round): pass', /send has the wrong parameters/],
  ['class A(FloodSet): pass\nclass B(A): pass', /several algorithms: A, B\n.*py#A/],
  ['class A(FloodSet): pass\ndel rounds', /^algorithm.shape: .*no function rounds/],
  [
    'class A(FloodSet):\n  def decide(self): return self.seen',
    /^algorithm.decision: .*returned \{1\}/,
  ],
  ['class A(FloodSet):\n  def send(s, r, to): return (v for v in s.seen)', /a generator object/],
])('the mistake in %j is explained', async (code, expected) => {
  expect(await verdict(`\n${code}`)).toMatch(expected);
});
