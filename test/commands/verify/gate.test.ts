import fc from 'fast-check';
import { expect } from 'vitest';
import { generate } from '../../../src/app/library/generate.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { FAILURES } from '../../../src/model/failures/failure-kinds.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { sameview } from '../../app/cli/sameview.js';
import { draws, law, premise, rotated, slowLaw, slowTest } from '../../law.js';
import { judge, type Step } from '../../oracle/judge.js';

const REPORTERS = ['human', 'json', 'github', 'sarif', 'junit', 'gradescope'];

interface Draft {
  readonly model: Model;
  readonly steps: readonly Step[];
  /** The index of the step that is written with ≈. */
  readonly gap?: number;
}

function textbook(n: number, f: number, rounds: number): Draft {
  const chain = generate({ n, f, rounds });
  return { model: { n, f, rounds }, steps: [...chain] };
}

const PROOFS = [textbook(3, 1, 1), textbook(4, 1, 1), textbook(3, 2, 1), textbook(4, 2, 2)];

function textOf({ model: { n, f, rounds }, steps, gap }: Draft): string {
  const lines = steps.map(({ execution }, index) => {
    const sign = index === gap ? '≈ ' : '~ ';
    return (index === 0 ? '' : sign) + formatExecution(execution);
  });
  return `sameview/chain 1\nn=${n} f=${f} rounds=${rounds}\n${lines.join('\n')}\n`;
}

/** The theorem, straight from its definition. No link names a witness in the text. */
function isWholeProof({ model, steps }: Draft): boolean {
  const unnamed = steps.map(({ execution }) => ({ execution, witness: undefined }));
  const hasAllRounds = model.rounds >= Math.min(model.f, model.n - 2);
  return steps.length > 0 && hasAllRounds && judge(model, unnamed, 'bound').kind === 'accepted';
}

/** Each damage takes a proof and two numbers that say where. */
const DAMAGES: Readonly<Record<string, (proof: Draft, from: number, to: number) => Draft>> = {
  'a false link': ({ model, steps }, from, to) => {
    const { execution, witness } = steps[from]!;
    const inputs = execution.inputs.with(to % model.n, 1 - execution.inputs[to % model.n]!);
    return { model, steps: steps.with(from, { execution: { ...execution, inputs }, witness }) };
  },
  'a cut at the end': ({ model, steps }, from) => ({ model, steps: steps.slice(0, from) }),
  'a cut at the start': ({ model, steps }, _, to) => ({ model, steps: steps.slice(to) }),
  'a cut in the middle': ({ model, steps }, from, to) => ({
    model,
    steps: steps.toSpliced(from, to - from),
  }),
  'a gap': ({ model, steps }, from, to) => ({
    model,
    steps: steps.toSpliced(from + 1, to - from),
    gap: from + 1,
  }),
  'fewer rounds': ({ model: { n, f, rounds } }) => textbook(n, f, rounds - 1),
};

const fenced = (text: string): string => `\`\`\`\n${text}\`\`\`\n`;
const withoutHeader = (text: string): string => text.replace(/^sameview.*\n/, '');
const bodyOf = (text: string): string => text.replace(/^sameview.*\n.*\n/, '');

/** Ways to put a wrong chain and a whole proof into one file. */
const COMBINATIONS: readonly ((wrong: string, proof: string) => string)[] = [
  (wrong) => wrong,
  (wrong, proof) => wrong + proof,
  (wrong, proof) => proof + wrong,
  (wrong, proof) => withoutHeader(wrong) + proof,
  (wrong, proof) => bodyOf(wrong) + proof,
  (wrong, proof) => proof + withoutHeader(wrong),
  (wrong, proof) => `Mine\n${fenced(withoutHeader(wrong))}Theirs\n${fenced(proof)}`,
  (wrong, proof) => `${fenced(proof)}And mine\n${fenced(withoutHeader(wrong))}`,
];

const COMMENTS = [
  '# expect: rejected',
  '# expect: accepted',
  '# expect: pass',
  '# options: --claim similar --allow-gaps -r 0',
  '# options: --help',
  '% expect: sketch',
  '# n=2 f=0',
];

const damaged = fc
  .record({
    proof: fc.constantFrom(...PROOFS),
    damage: fc.constantFrom(...Object.keys(DAMAGES)),
    places: fc.tuple(fc.nat(), fc.nat()),
    // Only a short chain fits above the header, so most of the long ones would be syntax errors.
    length: fc.constantFrom(Infinity, Infinity, 2, 5),
  })
  .map(({ proof, damage, places, length }) => {
    const [from = 0, to = 0] = places.map((it) => it % proof.steps.length).sort((a, b) => a - b);
    const draft = DAMAGES[damage]!(proof, from, to);
    return { proof, draft: { ...draft, steps: draft.steps.slice(0, length) } };
  });

slowLaw(
  [
    damaged,
    fc.constantFrom(...COMBINATIONS),
    fc.array(fc.tuple(fc.constantFrom(...COMMENTS), fc.nat(3)), { maxLength: 2 }),
    fc.boolean(),
  ],
  { numRuns: draws(600) },
)(
  'a damaged proof fails with every reporter, whatever its comments say or is next to it',
  async ({ proof, draft }, combine, comments, statesSize) => {
    if (!premise(!isWholeProof(draft) && draft.steps.length > 1)) {
      return;
    }
    const lines = combine(textOf(draft), textOf(proof)).split('\n');
    for (const [comment, line] of comments) {
      lines.splice(line, 0, comment);
    }

    const stdin = lines.join('\n');
    const size = statesSize ? `-n ${proof.model.n} -f ${proof.model.f}` : '';
    for (const reporter of REPORTERS) {
      const line = `verify - ${size} --hints few --reporter ${reporter}`;
      const { exit, stdout } = await sameview(line, { stdin });
      expect([1, 2], stdin).toContain(exit);
      if (reporter === 'human') {
        expect(stdout).toMatch(/\nnot verified: 1 proof failed\n$/);
      }
    }
    const { stdout } = await sameview(`check - ${size} --hints few --json`, { stdin });
    expect(JSON.parse(stdout).verified, stdin).not.toBe(true);
  },
);

law([fc.constantFrom(...PROOFS), fc.subarray(COMMENTS), fc.constantFrom(...REPORTERS)], {
  numRuns: draws(100),
})('comments never make a whole proof fail', async (proof, comments, reporter) => {
  const stdin = [...comments, textOf(proof)].join('\n');
  const line = `verify - -n ${proof.model.n} -f ${proof.model.f} --reporter ${reporter}`;
  expect(isWholeProof(proof)).toBe(true);
  expect((await sameview(line, { stdin })).exit).toBe(0);
});

/** Finds the largest number of rounds for which `generate` has a proof, by trying them all. */
async function wholeProofs(options: string, f: number): Promise<readonly string[]> {
  const proofs: string[] = [];
  for (let rounds = 0; rounds <= f + 1; rounds++) {
    const line = `generate ${options} -r ${rounds}`;
    const built = await sameview(line);
    const needsSearch = built.stderr.includes('chain.strategy');
    const { exit, stdout } = needsSearch ? await sameview(`${line} --strategy shortest`) : built;
    if (exit === 0) {
      proofs[rounds] = stdout;
    }
  }
  return proofs;
}

const SIZES = [
  [2, 0],
  [2, 1],
  [3, 1],
  [3, 2],
  [4, 2],
] as const;

/** With message loss, the chain for the largest size could only come from a long search. */
const MODELS = FAILURES.flatMap((failures) => SIZES.map(([n, f]) => ({ failures, n, f }))).filter(
  ({ failures, n }) => failures !== 'message-loss' || n < 4,
);

const FORMATS = ['chain', 'json', 'ndjson', 'proof', 'proof-json'];

slowTest.each(MODELS)(
  'for $failures with n=$n and f=$f, exactly the proofs with all the rounds are verified',
  async ({ failures, n, f }) => {
    const size = `-n ${n} -f ${f} --failures ${failures}`;
    // The smaller sizes try every format.
    const formats = n < 4 ? FORMATS : rotated(FORMATS, FAILURES.indexOf(failures));
    for (const format of formats) {
      const proofs = await wholeProofs(`${size} --format ${format}`, f);
      const hasLemmas = format.startsWith('proof');
      const zeroRounds = hasLemmas ? '-r 0' : `${size} -r 0`;
      expect(proofs.length > 0 || hasLemmas).toBe(true);

      // If even f+1 rounds are not enough, no number is, and f rounds count as the whole bound.
      const required = Math.min(proofs.length - 1, f);
      for (const [rounds, stdin] of proofs.entries()) {
        // Even if it is the whole bound, a proof of 0 rounds has to be asked for.
        const input = rounds === 0 ? `- ${zeroRounds}` : '-';
        const verdicts = [(await sameview(`verify ${input}`, { stdin })).exit];
        // A proof with lemmas takes no --failures, and -f gives it the rounds of the whole bound.
        if (!hasLemmas) {
          verdicts.push((await sameview(`verify - ${size}`, { stdin })).exit);
        }
        const { verified } = JSON.parse(
          (await sameview(`check ${input} --json`, { stdin })).stdout,
        );
        const isWhole = rounds >= required;
        expect([verified, ...verdicts], `${format}, ${rounds} rounds`).toEqual([
          isWhole,
          ...verdicts.map(() => (isWhole ? 0 : 1)),
        ]);
      }
    }
  },
);

slowTest.each([
  ['-n 4 -f 2 --strategy short', '-n 4 -f 2'],
  ['-n 3 -f 1 --strategy shortest --first 1', '-n 3 -f 1 --first 1'],
  ['-n 3 -f 1 --values 3', '-n 3 -f 1 --values 3'],
  ['-n 3 -f 1 --problem commit', '-n 3 -f 1 --problem commit'],
  ['-n 3 -f 1 --problem broadcast', '-n 3 -f 1 --problem broadcast'],
  ['-n 4 -f 2 --format proof', '-n 3..6 -f 2'],
  ['-n 4 -f 2 --format proof', '-n 3..5'],
  ['-n 4 -f 2 --format proof-json', '-f 1..4'],
  ['-n 5 -f 2 --agreement 2', ''],
  ['-n 3 -f 1 --failures byzantine', '-n 3 -f 1 --failures byzantine'],
  ['-n 3 -f 1 --failures byzantine', ''],
  ['-n 4 -f 1 -r 1 --failures byzantine', '-n 4 -f 1 --failures byzantine'],
])('the output of generate %s passes verify %s', async (generated, asked) => {
  const { stdout: stdin } = await sameview(`generate ${generated}`);
  expect(await sameview(`verify - ${asked}`, { stdin })).toMatchObject({
    exit: 0,
    stdout: expect.stringMatching(/\nverified: 1 proof\n$/),
  });
});
