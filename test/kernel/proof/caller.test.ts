import { describe, expect, test } from 'vitest';
import type { Claim } from '../../../src/kernel/chain/verdict.js';
import { ProofChecker } from '../../../src/kernel/proof/checker.js';
import type { Clause, Proof } from '../../../src/kernel/proof/proof.js';
import type { ProofAccepted } from '../../../src/kernel/proof/verdict.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { check, proofOf } from '../../proof/lemmas/read.js';

const MODEL = { n: 4, f: 2, rounds: 2 };
const { proof } = await proofOf(textbookProof(MODEL));

describe(
  'calling the proof checker with input that no parser would produce never gives a false ' +
    'verdict',
  () => {
    test('a rejection is final: a caller that asks again gets the same answer', () => {
      const checker = new ProofChecker(proof, { n: 4, f: 3, rounds: 3 });
      let verdict = checker.advance();
      while (verdict === undefined) verdict = checker.advance();
      expect(verdict).toMatchObject({ kind: 'rejected' });
      expect(checker.advance()).toBe(verdict);
    });

    test('a proof that exceeds the caller’s step limit gets the verdict too-long', () => {
      const kindWith = (most: number): string => {
        const checker = new ProofChecker(proof, MODEL, undefined, most);
        let verdict = checker.advance();
        while (verdict === undefined) verdict = checker.advance();
        return verdict.kind;
      };
      const { steps } = check(proof, MODEL) as ProofAccepted;
      expect([kindWith(steps), kindWith(steps - 1)]).toEqual(['accepted', 'too-long']);
    });

    test('an invalid model is rejected, and the error names the fault', () => {
      expect(() => new ProofChecker(proof, { ...MODEL, f: 5 })).toThrow(
        new RangeError('not a model: model.faulty = 5'),
      );
    });

    test('asking to prove something other than "bound" or "similar" throws a RangeError', () => {
      expect(() => new ProofChecker(proof, MODEL, 'Bound' as Claim)).toThrow(RangeError);
    });

    test('a lemma whose start or end lists the same failing process twice throws', () => {
      const silent = silentFrom(0);
      const error = new RangeError('the end of a lemma says twice how a process fails');
      expect(() => check(proofWith({ from: [silent, silent] }), MODEL)).toThrow(error);
      expect(() => check(proofWith({ to: [silent, silent] }), MODEL)).toThrow(error);
    });

    test(
      'a lemma whose start or end names a process that is not one of its parameters throws ' +
        'a RangeError',
      () => {
        expect(() => check(proofWith({ to: [silentFrom(1)] }), MODEL)).toThrow(
          new RangeError('the end of a lemma names a process that is not a parameter'),
        );
        expect(() => check(proofWith({ to: [{ ...silentFrom(0), reaches: [1] }] }), MODEL)).toThrow(
          RangeError,
        );
      },
    );

    test('a loop over processes that are already bound to a name throws', () => {
      const of = { kind: 'named', processes: [0] } as const;
      const loop = { kind: 'for', name: 'q', of, first: 'lowest', body: [] } as const;
      const theorem = [{ kind: 'let', name: 'p', end: 'lowest', body: [loop] }] as const;
      expect(() => check({ lemmas: [], theorem }, MODEL)).toThrow(
        new RangeError('a loop over processes that have a name already'),
      );
    });

    test('the proof is frozen, so it cannot be mutated while it is being checked', () => {
      const { proof } = structuredClone({ proof: proofWith({}) });
      const checker = new ProofChecker(proof, MODEL);
      checker.advance();
      expect(() => Object.assign(proof.lemmas[0]!, { to: [] })).toThrow(TypeError);
      expect(() => Object.assign(proof.theorem[0]!, { kind: 'undo' })).toThrow(TypeError);
    });

    test('a lemma whose check threw an exception is not recorded as proven', () => {
      const [lemma] = proof.lemmas;
      const broken = {
        lemmas: [
          {
            ...lemma!,
            body: [
              { ...proof.theorem[0]! },
              { kind: 'propose', process: 0, value: 1, witness: undefined },
            ],
          },
        ],
        theorem: proof.theorem,
      };
      const checker = new ProofChecker(broken as Proof<number>, MODEL);
      const untilItThrows = (): void => {
        while (checker.advance() === undefined);
      };
      expect(untilItThrows).toThrow(RangeError);
      expect(untilItThrows).toThrow(new RangeError('a case was not checked to its end'));
    });
  },
);

function silentFrom(process: number): Clause<number> {
  return { process, round: { constant: 0, plus: [4], minus: [] }, but: false, reaches: [] };
}

function proofWith(ends: {
  readonly from?: Clause<number>[];
  readonly to?: Clause<number>[];
}): Proof<number> {
  return { ...proof, lemmas: proof.lemmas.map((lemma) => ({ ...lemma, ...ends })) };
}
