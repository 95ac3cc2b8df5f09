import { expect, test } from 'vitest';
import { ChainPart } from '../../../src/explorer/chain-part.js';
import { ProofLevel } from '../../../src/explorer/lesson/level.js';
import { LARGER } from '../../../src/explorer/lesson/scenes.js';
import { stepsFrom } from '../../../src/lower-bound/chain/chain.js';
import { title } from '../../../src/lower-bound/chain/derivation.js';
import { formatExecution } from '../../../src/lower-bound/chain/notation.js';
import { compare } from '../../../src/lower-bound/link/comparison.js';
import { slowTest } from '../../law.js';

const whole = new ProofLevel(LARGER[0]!.textbook());

/** A level and everything that can be opened in it, in the order of the chain. */
function within(level: ProofLevel): readonly ProofLevel[] {
  return [level, ...level.parts.flatMap(within)];
}

function deepest(level: ProofLevel): ProofLevel {
  return level.isBaseCase ? level : deepest(level.deeper);
}

test('nested sub-proofs alternate between silencing a process and dropping a message', () => {
  expect(deepest(whole).path.map((it) => [it.title, it.links, it.last.crashes.length])).toEqual([
    ['α^0 ≈ α^5', 1805, 0],
    ['α^1 ≈ α^2', 361, 0],
    ['silence p1 from round 1', 180, 1],
    ['drop p1→p4 in round 1', 37, 1],
    ['silence p4 from round 2', 18, 2],
    ['drop p4→p3 in round 2', 5, 2],
    ['silence p3 from round 3', 2, 3],
    ['drop p3→p2 in round 3', 1, 3],
  ]);
});

test('opening nested sub-proofs reaches the last round from any starting point', () => {
  for (const level of within(whole.deeper)) expect(deepest(level).title).toMatch(/in round 3$/);
});

slowTest('expanding every sub-proof gives exactly the chain’s links and lemma names', () => {
  const links = within(whole).filter(({ isLink }) => isLink);
  const executions = Array.from(stepsFrom(whole.chain), (it) => formatExecution(it.execution));
  expect(links.map((it) => formatExecution(it.first))).toEqual(executions.slice(0, -1));
  expect(links.map((it) => formatExecution(it.last))).toEqual(executions.slice(1));
  for (const level of within(whole.deeper).filter(({ claim }) => 'round' in claim)) {
    const part = level.path
      .slice(1)
      .reduce((it, { index }) => it.part(index), new ChainPart(whole.chain.derivation));
    expect(level.title).toBe(title(part.derivation).replace('lose', 'drop'));
  }
});

test('dropping a message needs a sub-proof only if dropping it directly leaves no witness', () => {
  const messages = within(whole.deeper).filter((it) => 'to' in it.claim && !it.isLink);
  expect(messages.length).toBeGreaterThan(0);
  for (const { first, last, parts } of messages) {
    expect(compare(whole.chain.model, first, last).witnesses).toEqual([]);
    expect(parts[0]!.last.crashes).toHaveLength(first.crashes.length + 1);
  }
});

test.each([
  [[1, 0], 'silence p1 from round 1'],
  [[1, 9, 0], 'α^1 ≈ α^2'],
  [[1, 1, 0], 'change p1’s input'],
  [[1805, Number.NaN], 'α^0 ≈ α^5'],
])('the saved position %j opens the sub-proof "%s"', (indices, opened) => {
  expect(whole.descend(indices).title).toBe(opened);
});
