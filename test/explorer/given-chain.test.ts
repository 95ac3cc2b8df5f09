import { expect, test } from 'vitest';
import { givenChainSubject } from '../../src/explorer/subject/given-chain.js';

function subjectOf(executions: string): ReturnType<typeof givenChainSubject> {
  const text = `sameview/chain 1\nn=3 f=1 rounds=1 first=1\n${executions}\n`;
  return givenChainSubject([Buffer.from(text)], 'a.chain');
}

test('the page gets the reason for an invalid link separately from the full message', async () => {
  const reason = 'the witness p1 is faulty in the second execution';
  expect(await subjectOf('000\n~p1 000 p1@1-p3')).toMatchObject({
    subject: { verdict: { link: 1, reason, message: `link 1, 000 ~ 000 p1@1-p3: ${reason}` } },
  });
});

test('1-based process numbers apply to command-line errors and to the page', async () => {
  expect(await subjectOf('000\n~p2 000 p1@1-p1')).toMatchObject({
    subject: { verdict: { message: expect.stringContaining('p1 does not send') } },
  });
  expect(await subjectOf('000 p1@1-p1')).toMatchObject({
    diagnostic: { message: expect.stringContaining('p1 does not send') },
  });
});
