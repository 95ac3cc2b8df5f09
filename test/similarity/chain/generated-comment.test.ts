import { expect, test } from 'vitest';
import { generatedComment } from '../../../src/similarity/chain/generated-comment.js';
import { sameview } from '../../app/cli/sameview.js';

test.each([
  ['α^0 · silence p0 from round 1 … 2 · lose p0→p3 in round 2', 'path'],
  ['    lose p0→p3 in round 2', 'message'],
  ['lose p0→p1,p2 in round 1', 'summary'],
  ['p0 proposes 1, p2 is correct', 'summary'],
  ['p0,p1 no longer crash in round 2', 'summary'],
  ['p0 crashes in round 1 again', undefined],
  ['lose p0→p3 in round 2 · loss in round 2', undefined],
  ['α_1^0', undefined],
])('the label "%s" is recognised as %s', (label, kind) => {
  expect(generatedComment(label)).toBe(kind);
});

test.each([
  '-n 4 -f 2',
  '-n 5 -f 3 --strategy short',
  '-n 4 -f 2 --strategy shortest',
  '-n 4 -f 2 --failures send-omission',
  '-n 4 -f 2 --failures general-omission',
  '-n 3 -f 2 -r 2 --failures message-loss',
  '-n 4 -f 2 --problem commit',
  "-n 4 -f 2 --between '0110 p0@1 p1@2' 0110",
])('the descriptions of the links in `generate %s` are recognised', async (options) => {
  const { stdout } = await sameview(`generate ${options} --format json`);
  const { executions } = JSON.parse(stdout) as { executions: { name: string }[] };
  const descriptions = executions.map((it) => it.name).filter((it) => it.includes(' '));
  expect(descriptions).not.toEqual([]);
  expect(descriptions.filter((it) => !generatedComment(it))).toEqual([]);
});
