import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const PROOF = `sameview/proof 1
n=4 f=2
lemma silence(p) from round k:
  from: nobody fails
  to: p is silent from round k
  if k = rounds:
    for each other q, highest first:
      remove p->q in round k
  else:
    silence(p) from round k+1
    for each other q, highest first:
      silence(q) from round k+1
      remove p->q in round k
      undo silence(q) from round k+1
theorem:
  for each other p, lowest first:
    silence(p) from round 1
    p proposes 1
    undo silence(p) from round 1`.split('\n');

async function wordsOf(lines: readonly string[], options = ''): Promise<string> {
  const { stdout, stderr } = await sameview(`check - ${options}`, { stdin: lines.join('\n') });
  return (stdout + stderr).replace(/\s+/g, ' ');
}

test.each([
  [8, ['      remove p->q in round k'], 'line 9'],
  [10, ['    silence(p) from round k+1'], 'line 11'],
  [14, ['      undo silence(q) from round k+1'], 'line 15'],
  [
    14,
    ['    for each other q, lowest first:', '      undo silence(q) from round k+1'],
    'lines 15 and 16',
  ],
  [19, ['    undo silence(p) from round 1'], 'line 20'],
])('the fix for a surplus statement after line %i deletes %j', async (line, surplus, deleted) => {
  const words = await wordsOf(PROOF.toSpliced(line, 0, ...surplus));
  expect(words).toContain(`should ${deleted} be deleted?`);
});

slowTest('a base case that removes all messages at once is told to take them in turn', async () => {
  const draft = PROOF.toSpliced(6, 2, '    remove p->others in round k');
  expect(await wordsOf(draft)).toContain('remove the messages one at a time');
  expect(await wordsOf(draft, '--hints few')).not.toContain('one at a time');
});

test('a deleted statement leaves its comment behind', async () => {
  const words = await wordsOf(PROOF.toSpliced(14, 0, '    undo silence(p) from round k+1 # why?'));
  expect(words).toContain('15 + # why?');
});

test('a guess that only gets further does not replace the hint that names the cause', async () => {
  const words = await wordsOf(PROOF.toSpliced(9, 5, ...PROOF.slice(6, 8)));
  expect(words).toContain('silence the sender from the next round first');
  expect(words).not.toContain('did you mean');
});

slowTest('an edit that only gets further is not offered', async () => {
  const draft = PROOF.with(9, '    silence(p) from round k+2')
    .with(17, '    p proposes 0')
    .with(18, '    undo silence(p) from round 2');
  const words = await wordsOf(draft);
  expect(words).toContain('rejected');
  expect(words).not.toContain('did you mean');
});

test('an edit is offered if a second one completes the proof', async () => {
  const draft = PROOF.with(9, '    silence(p) from round k+2').with(17, '    p proposes 0');
  expect(await wordsOf(draft)).toContain('One more edit then completes the proof.');
});

test.each([
  ['an argument', PROOF.toSpliced(10, 4, ...PROOF.slice(11, 14).map((line) => line.slice(2)))],
  ['a receiver', PROOF.toSpliced(6, 2, '    remove p->q in round k')],
])('an unknown process as %s is shown a loop, and is not renamed', async (_, draft) => {
  expect(await wordsOf(draft)).toContain('name it with "for each other q');
});

test('an unknown process in what a lemma claims is to become a parameter', async () => {
  const words = await wordsOf(PROOF.with(4, '  to: p reaches all but q in round k'));
  expect(words).toContain('make q a parameter of the lemma, and use the lemma inside "for each');
});

slowTest('an edit is not offered if it breaks a size of the range that passes', async () => {
  // With `k <= 1`, the proof would hold for one crash, but no longer for two.
  const draft = PROOF.with(5, '  if k > 1:');
  const words = await wordsOf(draft, '-n 4 -f 1..2');
  expect(words).toMatch(/rejected: <stdin>, n=4, f=1.*accepted: <stdin>, n=4, f=2/);
  expect(words).not.toContain('if k <= 1');
});
