import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { replay } from '../../../../../../src/topics/algorithms/analyses/replay.js';
import { x } from '../../../../../notation.js';

const minimum: Algorithm<number, number> = {
  name: 'minimum',
  rounds: () => 1,
  init: (_p, _n, _f, input) => input,
  send: (least) => least,
  receive: (least, _round, inbox) => Math.min(least, ...inbox.map((it) => it.message)),
  decide: (least) => least,
};

/** What p1 does in the only round. */
function stepOf(algorithm: Algorithm<number, number>) {
  const result = replay(algorithm, x('01'), { f: 0, isTraced: true });
  if (result.kind !== 'replayed') throw new Error(JSON.stringify(result));
  return result.trace?.at(-1)?.steps[1];
}

test('showState formats the states in a trace, but not the messages or decisions', () => {
  const step = stepOf({ ...minimum, showState: (least: number) => `least=${least}` });
  expect(step).toEqual({ ...stepOf(minimum), state: 'least=0' });
});

test('showMessage formats sent and received messages, but not the states', () => {
  const step = stepOf({ ...minimum, showMessage: (least: number) => `<${least}>` });
  expect(step).toEqual({
    process: 1,
    sends: [{ message: '<1>', peers: [0] }],
    receives: [{ message: '<0>', peers: [0] }],
    state: '0',
    decides: '0',
  });
});

test('a value that showMessage cannot handle is printed as usual', () => {
  const step = stepOf({ ...minimum, showMessage: (list: number[]) => list.join() });
  expect(step).toEqual(stepOf(minimum));
});
