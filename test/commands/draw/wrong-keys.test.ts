import fc from 'fast-check';
import { expect } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';
import { formatExecution, textbook } from '../../../src/index.js';
import { draws, law, slowLaw } from '../../law.js';

const PROOF = [...textbook({ n: 4, f: 1, rounds: 1 })].map(({ execution }) =>
  formatExecution(execution),
);

/** Starts like the proof, and has one link that changes an input although nobody crashes. */
const anyWrongChain = fc
  .integer({ min: 1, max: 14 })
  .map((length) => ['0000', ...PROOF.slice(14, 14 + length)]);

async function drawn(executions: readonly string[], options: string): Promise<string> {
  const files = { 'a.chain': `sameview/chain 1\nn=4 f=1\n${executions.join('\n~ ')}\n` };
  const { stdout, exit, stderr } = await sameview(`draw a.chain ${options}`, { files });
  expect(exit, stderr).toBe(0);
  return stdout;
}

const anyMarks = fc.constantFrom('', ' --no-marks');
const anyFormat = fc.constantFrom('svg', 'tikz', 'text', 'beamer');
const anyBlanks = fc.constantFrom(
  '--blank-witnesses',
  '--blank-executions 1',
  '--blank-executions 1 --blank-witnesses',
);

slowLaw([anyWrongChain, anyBlanks, anyMarks, anyFormat], { numRuns: draws(160) })(
  'a key does not carry a decision past an invalid link',
  async (chain, blanks, marks, format) => {
    const key = await drawn(chain, `${blanks}${marks} --solution --format ${format}`);
    expect(key).toMatch(/link|witness|input/);
    expect(key).not.toMatch(/by the links|Beyond this task|contradicts validity/);
  },
);

law([anyWrongChain, anyMarks], { numRuns: draws(32) })(
  'a question says what to write for a link without a witness, whether it has one or not',
  async (chain, marks) => {
    for (const executions of [['0000', PROOF[1] ?? '', ...chain.slice(1)], PROOF.slice(0, 3)]) {
      const question = await drawn(executions, `--blank-witnesses${marks} --format svg`);
      expect(question).toContain('write “none”');
    }
  },
);
