import { expect, test } from 'vitest';
import type { Algorithm } from '../../../src/lower-bound/refute/algorithm.js';
import { refute } from '../../../src/lower-bound/refute/refute.js';

test('an exception that random executions miss is found, and only what it needs is lost', () => {
  const heard = [0, 2, 1, 0, 2, 1, 2, 0, 1, 2, 0, 2];
  const lock: Algorithm<boolean, number> = {
    name: 'lock',
    rounds: () => heard.length,
    init: (p) => p === 0,
    send: () => 0,
    receive: (isOpen, round, inbox) => isOpen && inbox.length === heard[round - 1],
    decide(isOpen) {
      if (isOpen) throw new Error('open');
      return 0;
    },
  };
  const result = refute(lock, { n: 3, f: 6, failures: 'message-loss', properties: ['agreement'] });
  const fault =
    result.kind === 'faulty' && result.fault.code === 'algorithm.threw' ? result.fault : undefined;
  expect(fault?.execution.omissions?.flatMap((it) => it.peers)).toEqual(new Array(11).fill(0));
});
