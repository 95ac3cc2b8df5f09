import { spawnSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { SetAgreementModel } from '../../../src/kernel/set-agreement/model.js';
import type { Simplex } from '../../../src/kernel/set-agreement/verdict.js';
import { draws, largest, law, premise } from '../../law.js';
import { isCorrect } from '../../oracle/views.js';
import { tool } from '../../tool.js';
import { decisionFormula, hasNoDecision } from './no-decision.js';
import { simplicesOf, verdictOn } from './simplices.js';
import { spelled } from './spelled.js';
import { shuffled, tampered } from './tampered.js';

/** What a SAT solver ends with. */
const [SATISFIABLE, UNSATISFIABLE] = [10, 20];

const TWO: SetAgreementModel = { n: 5, f: 2, rounds: 1, agreement: 2 };
const PROOF = simplicesOf(TWO);

const nameOf = ({ n, f, rounds, agreement }: SetAgreementModel): string =>
  `n=${n}, f=${f}, ${rounds} rounds, k=${agreement}`;

const solved = (
  cadical: string,
  simplices: readonly Simplex[],
  { rounds, agreement }: SetAgreementModel,
): number | null =>
  spawnSync(cadical, ['-q', '-n'], { input: decisionFormula(simplices, rounds, agreement) }).status;

/** A solver needs very long beyond these, as it does not count. */
const SMALL: readonly SetAgreementModel[] = [
  { n: 3, f: 0, rounds: 0, agreement: 2 },
  { n: 5, f: 1, rounds: 0, agreement: 4 },
  { n: 3, f: 1, rounds: 1, agreement: 1 },
  { n: 4, f: 2, rounds: 2, agreement: 1 },
  TWO,
  { n: 6, f: 2, rounds: 1, agreement: 2 },
  { n: 6, f: 3, rounds: 1, agreement: 2 },
];

test.for(SMALL.map((model) => [nameOf(model), model] as const))(
  'a SAT solver confirms that no algorithm solves k-set agreement on the proof’s executions: %s',
  ([, model], context) => {
    expect(solved(tool('CaDiCaL', context), simplicesOf(model), model)).toBe(UNSATISFIABLE);
  },
);

test('a 2-set agreement lower-bound proof fails if any one simplex is removed', (context) => {
  const cadical = tool('CaDiCaL', context);
  const ways = [...PROOF.keys()].map((i) => solved(cadical, PROOF.toSpliced(i, 1), TWO));
  expect(new Set(ways)).toEqual(new Set([SATISFIABLE]));
});

test('SAT and brute force agree on whether given executions rule out consensus', (context) => {
  const cadical = tool('CaDiCaL', context);
  const model: SetAgreementModel = { n: 3, f: 1, rounds: 1, agreement: 1 };
  const check = (changed: readonly Simplex[]) => {
    const simplices = changed.filter(({ execution, processes }) =>
      processes.every((p) => isCorrect(execution, p)),
    );
    expect(solved(cadical, simplices, model) === UNSATISFIABLE).toBe(
      hasNoDecision(simplices, 1, 1),
    );
  };
  fc.assert(fc.property(tampered(simplicesOf(model), model), check), { numRuns: 60 });
});

test('a SAT solver confirms every mutated impossibility proof that is accepted', (context) => {
  const cadical = tool('CaDiCaL', context);
  const check = (simplices: readonly Simplex[]) => {
    if (verdictOn(TWO, simplices).kind === 'accepted')
      expect(solved(cadical, simplices, TWO)).toBe(UNSATISFIABLE);
  };
  fc.assert(fc.property(tampered(PROOF, TWO), check), { numRuns: 300 });
});

/** Models with proofs, some of them too large for a solver. */
const PROOFS = [
  ...SMALL,
  { ...TWO, failures: 'general-omission' } as const,
  { n: 7, f: 3, rounds: 1, agreement: 3 },
].map((model) => ({
  model,
  simplices: simplicesOf(model),
}));

/**
 * How many simplices decide k + 1 values, if each view decides one that it knows of; `choices` say
 * which.
 */
function tornApart(
  simplices: readonly Simplex[],
  { rounds, agreement }: SetAgreementModel,
  choices: Iterator<number>,
): number {
  const { simplices: faces, knows } = spelled(simplices, rounds);
  const decided = new Map(
    [...knows].map(([view, values]) => [view, values[choices.next().value! % values.length]!]),
  );
  return faces.filter(
    (face) => new Set(face.map((view) => decided.get(view))).size === agreement + 1,
  ).length;
}

law([fc.constantFrom(...PROOFS), fc.infiniteStream(fc.nat(9))], { numRuns: draws(100) })(
  'whatever each view decides, an odd number of simplices decide k+1 values (Sperner’s lemma)',
  ({ model, simplices }, choices) => {
    expect(tornApart(simplices, model, choices) % 2).toBe(1);
  },
);

for (const model of largest({ n: 7, f: 4, rounds: 2, agreement: 2 }))
  law([fc.infiniteStream(fc.nat(9))], { numRuns: draws(3) })(
    'in a two-round proof, an odd number of simplices decide k+1 values (Sperner’s lemma)',
    (choices) => {
      expect(tornApart(simplicesOf(model), model, choices) % 2).toBe(1);
    },
  );

const PROOF_AND_CHANGED = fc
  .constantFrom(...PROOFS)
  .chain(({ model, simplices }) => fc.tuple(fc.constant(model), tampered(simplices, model)));

law([PROOF_AND_CHANGED, fc.infiniteStream(fc.nat(9))], { numRuns: draws(400) })(
  'in every mutated proof that is accepted, an odd number of simplices decide all k+1 ' +
    'values, however the views decide',
  ([model, simplices], choices) => {
    if (premise(verdictOn(model, simplices).kind === 'accepted'))
      expect(tornApart(simplices, model, choices) % 2).toBe(1);
  },
);

law(
  [
    tampered(PROOF, TWO).chain((simplices) =>
      fc.tuple(fc.constant(simplices), shuffled(simplices)),
    ),
  ],
  { numRuns: draws(100) },
)(
  'the verdict does not depend on the order of the simplices or of their processes',
  ([simplices, others]) => {
    expect(verdictOn(TWO, others).kind).toBe(verdictOn(TWO, simplices).kind);
  },
);
