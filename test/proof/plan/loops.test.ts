import { expect, test } from 'vitest';
import type { ProofLevel } from '../../../src/proof/levels/level.js';
import { MethodCheck } from '../../../src/proof/plan/loops.js';
import type { PlanSegment } from '../../../src/proof/plan/segments.js';

/** A link that loses a sender's round-2 messages to these receivers. */
function link(process: number, receivers: readonly number[]): PlanSegment {
  return {
    kind: 'messages',
    round: 2,
    isForwards: true,
    process,
    receivers,
    level: { isLink: true } as ProofLevel,
    key: `${process}→${receivers}`,
    parts: () => [],
  };
}

function joined(parts: readonly PlanSegment[], process = 0): PlanSegment {
  const key = `(${parts.map((part) => part.key)})`;
  const level = { isLink: false } as ProofLevel;
  return { ...link(process, []), kind: 'silence', level, key, parts: () => parts };
}

/** Silences a process with one link for each group of receivers. */
function silence(process: number, ...groups: readonly number[][]): PlanSegment {
  const links = groups.map((receivers) => link(process, receivers));
  return joined(links, process);
}

const inBatches = (process: number): PlanSegment => silence(process, [5, 6], [7]);
const twoLinks = (process: number): PlanSegment => silence(process, [5], [6]);
const threeLinks = (process: number): PlanSegment => silence(process, [5], [6], [7]);

test('a turn repeats another only if it follows the step that the other cites', () => {
  const check = new MethodCheck();
  const first = twoLinks(1);
  check.cite(first, inBatches(4));

  expect(check.repeats([first], [inBatches(2)])).toBe(true);
  expect(check.repeats([first], [threeLinks(2)])).toBe(false);
});

test('a folded turn cites the same step as the first turn', () => {
  const check = new MethodCheck();
  const first = twoLinks(1);
  const folded = twoLinks(2);
  check.cite(first, inBatches(4));
  check.fold([first], [[folded]]);

  expect(check.repeats([folded], [threeLinks(3)])).toBe(false);
});

test('if the turns of a loop cite different steps, each of those steps must be followed', () => {
  const check = new MethodCheck();
  const parts = [threeLinks(1), inBatches(2)];
  for (const part of parts) {
    check.cite(part, part);
  }
  const example = joined(parts);

  expect(check.follows(example, joined([threeLinks(3), inBatches(4)]))).toBe(true);
  expect(check.follows(example, joined([threeLinks(3), threeLinks(4)]))).toBe(false);
});
