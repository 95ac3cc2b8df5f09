import { expect, test } from 'vitest';
import { Checker } from '../../../src/kernel/chain/checker.js';
import { type Model, modelFault } from '../../../src/kernel/model/model.js';
import type { ProofAccepted } from '../../../src/kernel/proof/verdict.js';
import { corollaryFor } from '../../../src/proof/lemmas/corollary.js';
import { stepsFrom } from '../../../src/similarity/chain/chain.js';
import { constructedChain } from '../../../src/similarity/generate/construction.js';
import { slowTest } from '../../law.js';
import { check, proofOf } from './read.js';

const PROBLEMS = (['weak', 'unanimous', 'proposed', 'sender', 'commit'] as const).flatMap(
  (validity) =>
    [{}, { uniform: true }, { deadline: [1, 1] }, { deadline: [1, 2, 2], uniform: true }].map(
      (it) => ({
        problem: { validity, ...it },
      }),
    ),
);

const SIZES = [
  { n: 3, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
  { n: 4, f: 2, rounds: 3 },
  { n: 4, f: 3, rounds: 3 },
];

slowTest.each(['crash', 'send-omission', 'receive-omission', 'general-omission'] as const)(
  'with %s, each corollary gives the verdict that walking its chain gives',
  async (failures) => {
    const models = SIZES.flatMap((size) =>
      [{}, { values: 3 }, ...PROBLEMS].map((it) => ({ ...size, failures, ...it }) as Model),
    ).filter((it) => !modelFault(it) && corollaryFor(it));
    expect(models.length).toBeGreaterThan(60);
    for (const model of models) {
      const { proof, crashModel, transfer } = corollaryFor(model)!;
      const { links, start, end } = transfer(
        check((await proofOf(proof)).proof, crashModel) as ProofAccepted,
      );
      const checker = new Checker(model, 'bound');
      for (const { execution, witness } of stepsFrom(constructedChain(model)!))
        checker.push(execution, witness);
      expect(checker.verdict()).toMatchObject({
        kind: 'accepted',
        links: Number(links),
        start,
        end,
      });
    }
  },
);

test.each([{ failures: 'one-per-round' }, { failures: 'message-loss' }, { rounds: 3 }] as const)(
  'the proof for crashes implies nothing for %j',
  (other) => {
    expect(corollaryFor({ n: 4, f: 2, rounds: 2, ...other })).toBeUndefined();
  },
);
