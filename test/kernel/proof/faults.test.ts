import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import { check, proofOf } from '../../proof/lemmas/read.js';

/** What a verdict says beside its code: which process is wrong, and which number. */
const FAULTS: readonly (readonly [
  statement: string,
  model: Model,
  code: string,
  processes: readonly number[],
  found: number | undefined,
])[] = [
  ['hush(a) from round 3', size(4, 2, 1), 'proof.round', [], 3],
  ['hush(a) from round 0', size(4, 2, 1), 'proof.round', [], 0],
  ['hush(a) from round 1\nhush(a) from round 2', size(4, 2, 1), 'proof.crashed', [0], 2],
  ['hush(a) from round 1\nhush(a) from round 1', size(4, 2, 1), 'proof.start', [0], 1],
  [
    'hush(a) from round 1\nhush(b) from round 1',
    size(4, 1, 1),
    'execution.too-many-crashes',
    [],
    2,
  ],
  ['times(a; 2-3) from round 1', size(4, 2, 1), 'proof.number', [], -1],
  ['times(a; 1001) from round 1', size(4, 2, 1), 'proof.number', [], 1001],
  ['late(a) from round 1', size(4, 2, 1), 'proof.round', [], 1],
  ['wrong(a) from round 1', size(4, 2, 1), 'proof.end', [0], undefined],
  ['remove a→b in round 2', size(4, 2, 1), 'proof.round', [], 2],
  ['remove a→b in round 1\nremove a→b in round 1', size(4, 2, 1), 'proof.not-sent', [0, 1], 1],
  ['remove a→b in round 1', size(4, 2, 2), 'proof.still-speaks', [0], 1],
  ['restore a→b in round 1', size(4, 2, 1), 'proof.not-missing', [0, 1], 1],
  ['remove a→b in round 1', size(4, 0, 1), 'execution.too-many-crashes', [], 1],
  ['remove a→others in round 1', size(2, 1, 1), 'proof.no-change', [], undefined],
  ['remove a→b in round 1', size(2, 1, 1), 'link.no-witness', [], undefined],
  ['remove a→b in round 1, witness a', size(4, 1, 1), 'link.witness-faulty', [0], undefined],
  ['remove a→b in round 1, witness b', size(4, 1, 1), 'link.view-differs', [1], undefined],
  ['b proposes 0', size(4, 1, 1), 'proof.same-input', [1], undefined],
  ['let c be the lowest other', size(2, 1, 1), 'proof.too-few', [], undefined],
];

test.each(FAULTS)(
  'the statement "%s" in the model %j fails with the code %s, naming processes %j and value %j',
  async (...row) => {
    const [statement, model, code, processes, found] = row;
    const { proof } = await proofOf(`sameview/proof 1
lemma hush(p) from round k:
  from: nobody fails
  to: p is silent from round k
  for each other q, lowest first:
    remove p→q in round k
lemma times(p; i) from round k:
  from: nobody fails
  to: nobody fails
lemma late(p) from round k:
  from: nobody fails
  to: p is silent from round k+2
lemma wrong(p) from round k:
  from: nobody fails
  to: nobody fails
  let q be the lowest other
  remove p→q in round k
theorem:
  let a be the lowest other
  let b be the lowest other
  ${statement.replaceAll('\n', '\n  ')}
`);
    expect(check(proof, model)).toMatchObject({ fault: { code, processes, found } });
  },
);

test('an error in a proof’s theorem says which process each variable stood for', async () => {
  const { proof } = await proofOf(
    'sameview/proof 1\ntheorem:\n  let a be the highest other\n' +
      '  for each other b, lowest first:\n    a proposes 0\n',
  );
  expect(check(proof, size(3, 1, 1))).toMatchObject({
    fault: { case: { lemma: undefined, round: 1, alive: 3, numbers: [] }, named: [2, 0] },
  });
});

function size(n: number, f: number, rounds: number): Model {
  return { n, f, rounds };
}
