import { expect, test } from 'vitest';
import { afterTap, readDraft } from '../../../src/explorer/editing/draft.js';
import { promptFor, tappableBoard, withStep } from '../../../src/explorer/editing/step-board.js';
import { FAILURES } from '../../../src/model/failures/failure-kinds.js';
import { formatExecution } from '../../../src/model/notation/notation.js';

test.each(FAILURES.flatMap((failures) => [0, 1].map((first) => [failures, first] as const)))(
  'with %s failures and first=%i, every tap is refused or writes a line that reads back',
  (failures, first) => {
    const lines = ['sameview/chain 2', `n=4 f=2 failures=${failures} first=${first}`, '0000'];
    let draft = readDraft(lines.join('\n'), {})!;
    for (let i = 0; i < 40; i++) {
      const step = draft.steps.at(-1)!;
      const handles = tappableBoard(draft, step, undefined).handles!;
      const next = afterTap(draft, step.execution, handles[(7 * i * i + i) % handles.length]!);
      if (typeof next === 'string') continue;
      expect(formatExecution(next)).not.toBe(formatExecution(step.execution));
      lines.push(...withStep(lines.pop()!, draft, -1, next).split('\n').filter(Boolean));
      draft = readDraft(lines.join('\n'), {})!;
      expect(draft.steps.at(-1)!.at.line).toBe(lines.length);
      expect(formatExecution(draft.steps.at(-1)!.execution)).toBe(formatExecution(next));
    }
  },
);

test('a draft skips unreadable lines, and locates gaps and steps that share a line', () => {
  const text = 'sameview/chain 1\nn=3 f=1\nα^0 ≈ α^1\n~p0 1 p\n~ 100 p0@1 p1@1\n~p0 111';
  expect(readDraft(text, {})!.steps.map(({ at, isGap }) => [at.line, at.column, isGap])).toEqual([
    [3, 1, false],
    [3, 5, true],
    [6, 1, false],
  ]);
});

test.each(['α^0 ~ … ~ α^1\n~p0 100 p1@1-p2 = α_1^1', 'α^i ≈ α^{i+1}', '$000 \\sim_{p_1} 000$'])(
  'every prefix of %j can be read while it is typed',
  (body) => {
    const text = `sameview/chain 1\nn=3 f=1\n${body}`;
    for (let end = 0; end <= text.length; end++)
      expect(() => readDraft(text.slice(0, end), {})).not.toThrow();
  },
);

test.each([
  ['00\n~p1 10\n~p0 11', '0', 'contradiction'],
  ['00\n~p0 10\n~p0 11', '1', 'missing or invalid'],
])('at the goal of %j, the board shows the decision %s', (chain, value, words) => {
  const draft = { ...readDraft(`sameview/chain 1\nn=2 f=0\n${chain}`, {})!, isErrorFree: true };
  const [, before, goal] = draft.steps;
  const { decisions, wrong } = tappableBoard(draft, goal!, undefined);
  expect(decisions).toEqual([value, value]);
  expect(wrong?.demanded).toBe(value === '0' ? '1' : undefined);
  expect(promptFor(draft, goal!, before!.execution).words).toContain(words);
});

test.each([
  ['has not passed its check', '', false],
  ['goes on after the goal', '\n~p0 10', true],
])('the board draws no conclusion from a text that %s', (_, rest, isErrorFree) => {
  const text = `sameview/chain 1\nn=2 f=0\n00\n~p1 10\n~p0 11${rest}`;
  const draft = { ...readDraft(text, {})!, isErrorFree };
  const [, before, goal] = draft.steps;
  expect(tappableBoard(draft, goal!, undefined)).toMatchObject({
    decisions: ['?', '?'],
    wrong: undefined,
  });
  expect(promptFor(draft, goal!, before!.execution).words).toMatch(/is the goal\.$/);
});

test.each([
  ['~p1 000 p0@@1', 4],
  ['~p1 000 p0@1 p1@1', 4],
  ['= 100', 4],
  ['~p0 100', undefined],
])('with the line %j, the first line without an execution is %s', (line, broken) => {
  const draft = readDraft(`sameview/chain 1\nn=3 f=1\n000\n${line}\n~ 111`, {})!;
  expect(draft.brokenLine).toBe(broken);
});
