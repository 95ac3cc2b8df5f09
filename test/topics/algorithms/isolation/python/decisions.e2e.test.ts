import { expect, test } from 'vitest';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { verdict } = pythonFolder();

/** FloodSet, where process p decides `decision` for the minimum v. */
const deciding = (decision: string, property: string) => `
from fractions import Fraction
SENDER_FAULTY = object()
class Process(FloodSet):
    def __init__(self, p, n, f, value):
        self.p, self.seen = p, {value}
    def decide(self):
        return decision(self.p, min(self.seen))
decision = lambda p, v: ${decision}
properties = {"mine": lambda e: all(${property} for d in e.decisions if d is not None)}`;

const MINE = { properties: ['mine', 'agreement'] };

test.each([
  ['[SENDER_FAULTY, "none"][v]', 'd is SENDER_FAULTY or d == "none"'],
  ['[0.5, Fraction(1, 3)][v]', 'd * 2 == 1 or type(d) is Fraction'],
  ['(True, [v], {"a": None})', 'd[0] is True and d[1:] in [([v], {"a": None}) for v in (0, 1)]'],
  ['[{0: v, 8: {0, 8}}, {8: {8, 0}, 0: float(v)}][p % 2]', 'd[8] == {0, 8}'],
])(
  'the Python decision %s reaches a custom property intact, and is compared by value',
  async (decision, property) => {
    expect(await verdict(deciding(decision, property), MINE)).toBe('proven');
  },
);

test('a tuple and a list are different decisions', async () => {
  expect(await verdict(deciding('[(v,), [v]][p % 2]', 'True'), MINE)).toBe('refuted');
});

test('equal decisions that print differently are an error, not a disagreement', async () => {
  expect(await verdict(deciding('[(1,), (True,)][p % 2]', 'True'), MINE)).toMatch(
    /^algorithm\.shape: .*both \(1,\) and \(True,\)/,
  );
});

test('without a custom property, a decision must be an input value', async () => {
  expect(await verdict(deciding('("a", v)', 'True'), { properties: ['agreement'] })).toMatch(
    /^algorithm\.decision.*\('a', 1\)/,
  );
});

test('parameters k and values receive --agreement and --values, or keep a default', async () => {
  const code = `
class Process(FloodSet):
    def __init__(self, p, n, f, value, values, k=7):
        assert (values, k) == (4, 7)
        self.seen = {value}
def rounds(n, f, *, k):
    return {1: 0, 2: f // k + 1}[k]`;
  expect(await verdict(code, { agreement: 2, values: 4 })).toBe('proven');
  expect(await verdict(code, { values: 4 })).toBe('refuted');
});
