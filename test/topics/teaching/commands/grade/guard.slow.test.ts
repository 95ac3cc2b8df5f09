import fc from 'fast-check';
import { expect } from 'vitest';
import { sameview } from '../../../../app/cli/sameview.js';
import { draws, law, premise } from '../../../../law.js';
import { graded } from '../../graded.js';

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const PARTS = [{ name: 'proof', points: 4, model: { n: 3, f: 1, rounds: 1 } }];
const COURSE = {
  'hw.json': JSON.stringify({
    format: 'sameview/assignment',
    version: 1,
    title: 'HW',
    parts: PARTS,
  }),
  'm.csv':
    'ID,Name,Status,Grade,Max,Open,Sent,Graded,Feedback comments\n' +
    'Participant 2,Bob,-,,100,Yes,-,-,\n',
  'in/Ada/proof.chain': PROOF,
};

const options = fc
  .tuple(
    fc.constantFrom(
      '',
      '-o g.csv',
      '-o g.json',
      '-o out/g.csv',
      '-o m-filled.csv',
      '-o out/Bob.md',
    ),
    fc.constantFrom('', '--overrides g.csv', '--format excel'),
    fc.constantFrom('', '--feedback out', '--feedback out.zip', '--feedback .'),
    fc.constantFrom('', '--gradebook m.csv'),
  )
  .map((words) => words.join(' '));

const change = fc.record({ file: fc.nat(), at: fc.nat(), cut: fc.nat(3), bytes: fc.uint8Array() });
const run = fc.record({
  changes: fc.array(change, { maxLength: 3 }),
  answer: fc.constantFrom(PROOF, PROOF.replace('~p1 000', '~p2 000')),
  options,
});

law([fc.array(run, { minLength: 2, maxLength: 5 })], { numRuns: draws(400) })(
  'after any runs and any changes to their outputs, whatever a run replaced is still in some file',
  async (runs) => {
    const outputs = new Map<string, Buffer>();

    for (const { changes, answer, options } of runs) {
      for (const { file, at, cut, bytes } of outputs.size > 0 ? changes : []) {
        const [path, old] = [...outputs][file % outputs.size]!;
        const start = at % (old.length + 1);
        outputs.set(
          path,
          Buffer.concat([old.subarray(0, start), bytes, old.subarray(start + cut)]),
        );
      }

      const before = new Map(outputs);
      const files = { ...COURSE, ...Object.fromEntries(outputs), 'in/Bob/proof.chain': answer };
      const { written } = await graded(files, `grade hw.json in ${options}`);
      for (const [path, bytes] of Object.entries(written)) {
        outputs.set(path, Buffer.from(bytes));
      }

      const replaced = [...before].filter(([path, old]) => !outputs.get(path)?.equals(old));
      premise(replaced.length > 0);
      for (const [path, old] of replaced.filter(([, { length }]) => length > 0)) {
        expect(
          [...outputs.values()].some((bytes) => bytes.equals(old)),
          path,
        ).toBe(true);
      }
    }
  },
);
