import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import { ProofChecker } from '../../../src/kernel/proof/checker.js';
import { evaluate, holds, type Proof } from '../../../src/kernel/proof/proof.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { draws, largest, law, slowTest } from '../../law.js';
import { x } from '../../notation.js';
import { unroll } from '../../oracle/unroll.js';
import { mutants } from '../../proof/lemmas/mutants.js';
import { check, proofOf, resolvedOf, shipped } from '../../proof/lemmas/read.js';
import { provable } from '../../similarity/chain/sizes.js';
import { SILENCE } from './silence.js';

const proofs = await shipped();
const written = proofs.map(({ read }) => read.written);
const slipped = written.flatMap(mutants);

const MODELS: readonly Model[] = [
  { n: 2, f: 1, rounds: 0 },
  { n: 3, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
  { n: 4, f: 1, rounds: 2 },
  { n: 3, f: 2, rounds: 2 },
  ...largest({ n: 4, f: 3, rounds: 2 }, { n: 5, f: 3, rounds: 2 }),
];

/**
 * The checker must say of a proof what comes of it when every lemma is written out, and how long
 * that is.
 */
function agree(proof: Proof<string>, model: Model): string {
  const resolved = resolvedOf(proof);
  if (resolved === undefined) return 'nonsense';
  const [verdict, unrolled] = [check(resolved, model), unroll(proof, model)];
  if (unrolled.kind === 'too-long') return 'too long';
  expect(verdictOf(verdict.kind), JSON.stringify([unrolled, model, proof])).toBe(unrolled.kind);
  if (verdict.kind === 'accepted' && unrolled.kind === 'chain') {
    expect(verdict.links).toBe(BigInt(unrolled.executions.length - 1));
    expect(packed(model, verdict.end)).toEqual(packed(model, unrolled.executions.at(-1)!));
  }
  return verdict.kind;
}

/** Two ways to write an execution down are the same here. */
function packed(model: Model, execution: Execution): Execution {
  const pattern = new PackedExecution(model);
  expect(pattern.load(execution)).toBeUndefined();
  return pattern.copy();
}

const verdictOf = (kind: string): string => (kind === 'accepted' ? 'chain' : 'broken');

test('the verdict counts a lemma’s links for each round and number of live processes', async () => {
  const model = { n: 4, f: 2, rounds: 2 };
  const verdict = check((await proofOf(textbookProof(model))).proof, model);
  if (verdict.kind !== 'accepted') throw new Error(verdict.kind);
  const found = verdict.cases.map(
    ({ round, alive, links }) => `from round ${round}, ${alive} alive: ${links}`,
  );
  // In the last round p can lose one message after the other. In earlier rounds, each receiver
  // falls silent first, and is heard again afterwards.
  expect(found.sort()).toEqual([
    'from round 1, 4 alive: 18',
    'from round 2, 3 alive: 2',
    'from round 2, 4 alive: 3',
    'from round 3, 2 alive: 0',
    'from round 3, 3 alive: 0',
    'from round 3, 4 alive: 0',
  ]);
});

describe.each(proofs)('the bundled proof $name', ({ name, read }) => {
  test('is accepted exactly where the bound holds', () => {
    for (let n = 1; n <= 6; n++)
      for (let f = 0; f <= n; f++)
        for (let rounds = 0; rounds <= f + 1; rounds++) {
          const isProvable = n > 1 && rounds <= Math.min(f, n - 2);
          expect(
            check(read.proof, { n, f, rounds }, 'bound').kind,
            `n=${n} f=${f} rounds=${rounds}`,
          ).toBe(isProvable ? 'accepted' : 'rejected');
        }
  });

  test('expands to a chain that is no longer than the textbook chain', () => {
    for (const model of provable(9)) {
      const verdict = check(read.proof, model);
      const limit = length(textbook(model).derivation);
      if (verdict.kind !== 'accepted') throw new Error(JSON.stringify(model));
      expect(verdict.links <= limit).toBe(true);
      if (name !== 'shorter.proof') expect(verdict.links).toBe(limit);
    }
  });

  slowTest('is accepted for n=100, f=98, where the chain length has over 190 digits', () => {
    const verdict = check(read.proof, { n: 100, f: 98, rounds: 98 }, 'bound');
    if (verdict.kind !== 'accepted') throw new Error(verdict.kind);
    expect(String(verdict.links)).toHaveLength(name === 'shorter.proof' ? 191 : 192);
  });
});

describe(
  'a proof is accepted if and only if expanding all its lemmas gives a chain that is valid ' +
    'by the definition of a view',
  () => {
    slowTest.each(MODELS)(
      'for every proof that is one edit away from a bundled one: n=$n f=$f rounds=$rounds',
      (model) => {
        const seen = new Set([...written, ...slipped].map((proof) => agree(proof, model)));
        expect([...seen].sort()).toEqual(
          expect.arrayContaining(['accepted', 'rejected', 'nonsense']),
        );
      },
    );

    const aMutant = fc.constantFrom(...written).chain((proof) =>
      fc.array(fc.nat(), { minLength: 1, maxLength: 4 }).map((choices) => {
        return choices.reduce((it, choice) => {
          const all = mutants(it);
          return all[choice % all.length] ?? it;
        }, proof);
      }),
    );

    law([aMutant, fc.constantFrom(...MODELS)], { numRuns: draws(300) })(
      'for proofs with several random mistakes',
      (proof, model) => {
        agree(proof, model);
      },
    );
  },
);

function page(...lines: string[]): string {
  return `sameview/proof 1\n${lines.join('\n')}\n`;
}

const HUSH = `lemma hush(p) from round k:
  from: nobody fails
  to: p is silent from round k
  for each other q, lowest first:
    remove p→q in round k`;

const MISS = `lemma miss(p, q) from round k:
  from: nobody fails
  to: p reaches all but q in round k
  remove p→q in round k`;

const SPEAK = page(
  'lemma speak(p) from round k:',
  '  from: p is silent from round k',
  '  to: nobody fails',
  '  for each other q, lowest first:',
  '    restore p→q in round k',
  'theorem:',
  '  let p be the lowest other',
  '  undo speak(p) from round rounds',
  '  speak(p) from round rounds',
);

const REACH = page(
  MISS,
  'lemma only(p, q) from round k:',
  '  from: p reaches all but q in round k',
  '  to: p reaches q in round k',
  '  let s be the highest other',
  '  remove p→others in round k, witness s',
  '  restore p→q in round k, witness s',
  '  remove p→s in round k',
  'theorem:',
  '  let p be the lowest other',
  '  let q be the highest other',
  '  miss(p, q) from round rounds',
  '  only(p, q) from round rounds',
  '  undo only(p, q) from round rounds',
  '  undo miss(p, q) from round rounds',
);

const COUNT = page(
  'lemma shiver(p; m) from round k:',
  '  from: nobody fails',
  '  to: nobody fails',
  '  if m > 0:',
  '    for each q of the lowest m others, highest first:',
  '      remove p→q in round k',
  '      restore p→q in round k',
  '    shiver(p; m-1) from round k',
  'theorem:',
  '  for each p of others but the lowest, lowest first:',
  '    shiver(p; alive-2) from round rounds',
);

const TWO = page(
  HUSH,
  'lemma both(p, q) from round k:',
  '  from: nobody fails',
  '  to: p is silent from round k and q is silent from round k',
  '  hush(p) from round k',
  '  hush(q) from round k',
  'theorem:',
  '  let p be the lowest other',
  '  let q be the lowest other',
  '  both(p, q) from round rounds',
  '  undo:',
  '    hush(q) from round rounds',
  '    hush(p) from round rounds',
);

const PARTLY = page(
  HUSH,
  'theorem:',
  '  let p be the lowest other',
  '  let q be the lowest other',
  '  let w be the highest other',
  '  let s be the highest other',
  '  hush(p) from round rounds',
  '  remove q→w in round rounds',
  '  remove p→q in round rounds-1, witness w',
  '  restore p→q in round rounds-1, witness w',
  '  restore q→w in round rounds',
  '  undo hush(p) from round rounds',
);

const WITNESSED = page(
  'lemma miss(w, p, q) from round k:',
  '  from: nobody fails',
  '  to: p reaches all but q in round k',
  '  remove p→q in round k, witness w',
  'lemma hear(w, p, q) from round k:',
  '  from: p reaches all but q in round k',
  '  to: nobody fails',
  '  restore p→q in round k, witness w',
  'theorem:',
  '  let w be the lowest other',
  '  let p be the lowest other',
  '  let q be the lowest other',
  '  miss(w, p, q) from round rounds',
  '  hear(w, p, q) from round rounds',
);

const BOTH = page(
  'lemma both(p, q, r) from round k:',
  '  from: nobody fails',
  '  to: p reaches all but r in round k and q reaches all but r in round k',
  '  remove p→r in round k',
  '  remove q→r in round k',
  'theorem:',
  '  let p be the lowest other',
  '  let q be the lowest other',
  '  let r be the lowest other',
  '  both(p, q, r) from round rounds',
  '  undo both(p, q, r) from round rounds',
);

const LATER = page(
  SILENCE,
  'lemma later(p, q, r) from round k:',
  '  from: nobody fails',
  '  to: p is silent from round k and q reaches all but r in round k+1',
  '  silence(p) from round k',
  '  remove q→r in round k+1',
  'theorem:',
  '  let p be the lowest other',
  '  let q be the lowest other',
  '  let r be the lowest other',
  '  later(p, q, r) from round rounds-1',
  '  undo later(p, q, r) from round rounds-1',
);

/**
 * After `miss` in the presence of w, which is silent, p has its message to q back, but not the one
 * to w: it still fails.
 */
const DEAD = page(
  HUSH,
  MISS,
  'theorem:',
  '  let w be the lowest other',
  '  hush(w) from round rounds',
  '  let p be the lowest other',
  '  let q be the lowest other',
  '  miss(p, q) from round rounds',
  '  restore p→q in round rounds',
  '  hush(p) from round rounds',
);

describe('a proof is accepted when its lemmas describe failures other than total silence:', () => {
  test.each([
    ['a lemma that starts where one is silent and ends where it is not', SPEAK],
    ['a lemma that names the processes reached', REACH],
    ['a lemma with a number', COUNT],
    ['two processes that are silent at once', TWO],
    ['one that tells all but the witness in the last round', PARTLY],
    ['one that fails after another, and sends nothing to it', LATER],
    ['one that still reaches the witness, whose name comes first', WITNESSED],
    ['two processes that fail in one round, and still reach each other', BOTH],
  ])('%s', async (_, text) => {
    const { written, proof } = await proofOf(text);
    const model = { n: 5, f: 3, rounds: 2 };
    const verdict = check(proof, model);
    expect(verdict.kind).toBe('accepted');
    agree(written, model);
    for (const mutant of mutants(written)) agree(mutant, model);
  });
});

test('a lemma cannot require that a message reaches an already silent process', async () => {
  const { written, proof } = await proofOf(DEAD);
  for (const rounds of [1, 2]) {
    const model = { n: 5, f: 3, rounds };
    expect(check(proof, model)).toMatchObject({ kind: 'rejected', fault: { code: 'proof.start' } });
    for (const it of [written, ...mutants(written)]) agree(it, model);
  }
});

test('a proof that does not undo a failure ends in an execution with that failure', async () => {
  const { proof } = await proofOf(
    'sameview/proof 1\ntheorem:\n  let a be the lowest other\n  let b be the highest other\n' +
      '  remove a→b in round 2\n',
  );
  expect(check(proof, { n: 4, f: 1, rounds: 2 })).toMatchObject({
    claim: 'similar',
    links: 1n,
    start: x('0000'),
    end: x('0000 p0@2-p3'),
  });
});

test('a proof of the bound ends with all inputs 1 and no failures', async () => {
  const model = { n: 4, f: 2, rounds: 2 };
  const text = textbookProof(model);
  const { proof } = await proofOf(text);
  expect(check(proof, model)).toMatchObject({ kind: 'accepted', claim: 'bound' });
  const failing = await proofOf(
    `${text}  let a be the lowest other\n  let b be the highest other\n  remove a→b in round 2\n`,
  );
  expect(check(failing.proof, model)).toMatchObject({ kind: 'accepted', claim: 'similar' });
  expect(check(failing.proof, model, 'bound')).toMatchObject({ fault: { code: 'claim.end' } });
});

test('a cached result for one lemma is not reused for a different, invalid lemma', async () => {
  const { proof } = await proofOf(
    page(
      'lemma idle(p) from round k:',
      '  from: nobody fails',
      '  to: nobody fails',
      HUSH,
      'lemma wrong(p) from round k:',
      '  from: nobody fails',
      '  to: nobody fails',
      '  let q be the lowest other',
      '  remove p→q in round k',
      'theorem:',
      '  let a be the lowest other',
      '  let b be the lowest other',
      '  idle(a) from round 1',
      '  hush(b) from round 1',
      '  wrong(a) from round 1',
    ),
  );
  expect(check(proof, { n: 4, f: 2, rounds: 1 })).toMatchObject({ fault: { code: 'proof.end' } });
});

test('a statement costs one extra step of the step limit per 64 processes', async () => {
  const { proof } = await proofOf('sameview/proof 1\ntheorem:\n  let a be the lowest other\n');
  const stepsWith = (n: number): number => {
    const checker = new ProofChecker(proof, { n, f: 0, rounds: 0 });
    while (checker.advance() === undefined);
    return checker.steps;
  };
  expect([1, 63, 64, 128].map(stepsWith)).toEqual([1, 1, 2, 3]);
});

test('a lemma with many process parameters costs more than one step of the limit', async () => {
  const names = ['a', 'b', 'c', 'd', 'e', 'g'];
  const { proof } = await proofOf(
    page(
      `lemma same(${names.join(', ')}) from round k:`,
      '  from: a is silent from round k',
      '  to: a is silent from round k',
      'theorem:',
      ...names.map((name) => `  let ${name} be the lowest other`),
      `  same(${names.join(', ')}) from round 1`,
    ),
  );
  const [work, newCase] = [(6 + 1 + 1) ** 2 / 64, 20];
  const steps = 6 + 1 + work + newCase;
  expect(check(proof, { n: 7, f: 0, rounds: 0 })).toMatchObject({ steps });
});

test.each([
  ['lowest', 0],
  ['highest', 3],
])('a loop marked "%s first" starts with that process', async (first, p) => {
  const { proof } = await proofOf(
    `sameview/proof 1\ntheorem:\n  for each other p, ${first} first:\n    p proposes 0\n`,
  );
  expect(check(proof, { n: 4, f: 1, rounds: 1 })).toMatchObject({
    fault: { code: 'proof.same-input', processes: [p] },
  });
});

test('undoing a loop visits its processes in reverse order', async () => {
  const { proof } = await proofOf(
    'sameview/proof 1\ntheorem:\n  undo:\n    for each other p, lowest first:\n' +
      '      p proposes 1\n',
  );
  expect(check(proof, { n: 4, f: 1, rounds: 1 })).toMatchObject({
    fault: { code: 'proof.same-input', processes: [3] },
  });
});

test.each([
  ['=', [false, true, false]],
  ['≠', [true, false, true]],
  ['<', [true, false, false]],
  ['≤', [true, true, false]],
  ['>', [false, false, true]],
  ['≥', [false, true, true]],
] as const)(
  'in a proof, the condition "x %s 2" evaluates to %j for x = 1, 2 and 3',
  (relation, answers) => {
    expect([1, 2, 3].map((left) => holds(left, relation, 2))).toEqual(answers);
  },
);

test('a sum such as 1 + a + c − b is evaluated with the values of its variables', () => {
  expect(evaluate({ constant: 1, plus: [0, 2], minus: [1] }, [10, 4, 3])).toBe(10);
});

describe('the checker throws on a malformed proof that no parser would produce:', () => {
  const lemma = {
    name: 'idle',
    processes: ['p', 'q'],
    round: 'k',
    numbers: [],
    from: [],
    to: [],
    body: [],
  };
  const round = { constant: 1, plus: [], minus: [] };
  const use = (processes: number[], index = 0) =>
    ({ kind: 'use', lemma: index, processes, round, numbers: [] }) as const;
  const named = (body: Proof<number>['theorem'][number]) =>
    ({
      kind: 'let',
      name: 'p',
      end: 'lowest',
      body: [{ kind: 'let', name: 'q', end: 'lowest', body: [body] }],
    }) as const;
  const run = (statement: Proof<number>['theorem'][number]) =>
    check({ lemmas: [lemma], theorem: [named(statement)] }, { n: 3, f: 1, rounds: 1 });

  test('a repeated argument, a wrong argument count, or an unknown lemma or process', () => {
    expect(run(use([0, 1])).kind).toBe('accepted');
    for (const [statement, message] of [
      [use([0, 0]), 'the same process for two parameters'],
      [use([0]), 'no such lemma'],
      [use([0, 1], 7), 'no such lemma'],
      [{ ...use([0, 1]), numbers: [{ constant: 1, plus: [], minus: [] }] }, 'no such lemma'],
      [use([0, 9]), 'no process has this name'],
    ] as const)
      expect(() => run(statement)).toThrow(new RangeError(message));
  });

  test('a lemma that flips an input, or an invalid model', () => {
    const flip = { kind: 'propose', process: 0, value: 1, witness: undefined } as const;
    const theorem = [named(use([0, 1]))];
    expect(() =>
      check({ lemmas: [{ ...lemma, body: [flip] }], theorem }, { n: 3, f: 1, rounds: 1 }),
    ).toThrow(new RangeError('a lemma that flips an input'));
    expect(() => new ProofChecker({ lemmas: [], theorem: [] }, { n: 0, f: 0, rounds: 0 })).toThrow(
      RangeError,
    );
  });
});
