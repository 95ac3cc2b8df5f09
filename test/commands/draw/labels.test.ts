import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { draws, slowLaw } from '../../law.js';

/* An author's label is drawn as it is, and a comment that `generate` has written is not a label. */

/** Labels that begin or end like a generated comment. Their first word is never the generator's. */
const labels = fc
  .tuple(
    fc.constantFrom('loss', 'nobody', 'now p0', 'here · it', 'we lose p0→p2', 'then p1 crashes'),
    fc.constantFrom('in round 1', 'in round 12', 'is correct', 'proposes 1', 'proposes abort'),
  )
  .map((words) => words.join(' '));

const looks = fc.constantFrom(
  '',
  '--caption x --no-legend',
  '--process-names Ann,Bob,Eve',
  '--value-names no,yes',
  '--first-process 1',
  '--blank-executions 1',
  '--blank-executions 0',
  '--link 1',
  '--levels',
);

/** Draws in Mermaid, which does not wrap a title. */
async function drawWithLabel(label: string, look: string): Promise<string> {
  const stdin = `n=3 f=1\n000\n~ 000 p0@1-p2 # ${label}\n~ 000 p0@1\n`;
  const { stdout, exit } = await sameview(`draw - --format mermaid ${look}`, { stdin });
  expect(exit).toBe(0);
  return stdout;
}

slowLaw([labels, looks], { numRuns: draws(400) })(
  'a figure treats an author’s label like any other, even if it resembles a generated comment',
  async (label, look) => {
    // The length stays the same, because a short label also serves as a name.
    const neutral = label.replace(/round|correct|proposes/, (word) => word.toUpperCase());
    const expected = await drawWithLabel(neutral, look);
    expect(expected).toContain(neutral);
    expect(await drawWithLabel(label, look)).toBe(expected.replaceAll(neutral, label));
  },
);

test('a comment on the command line is a label, even in the words of the generator', async () => {
  const executions = "000 '000 p0@1-p2 # p1 is correct' '000 p0@1'";
  const { stdout } = await sameview(`draw ${executions} --format mermaid --caption x --no-legend`);
  expect(stdout).toContain('p1 is correct');
});

slowLaw(
  [
    fc.constantFrom('-n 4 -f 2', '-n 5 -f 3', '-n 4 -f 2 --failures send-omission'),
    fc.constantFrom('chain', 'json'),
    fc.nat(30),
    fc.constantFrom('', '--caption x --no-legend', '--first-process 1', '--value-names no,yes'),
  ],
  { numRuns: draws(120) },
)('a saved chain has the same figure as the generated one', async (model, format, from, look) => {
  const { stdout: stdin } = await sameview(`generate ${model} --count 40 --format ${format}`);
  const options = `--strip ${from}..${from + 5} ${look}`;
  const saved = await sameview(`draw - ${options}`, { stdin });
  const generated = await sameview(`draw ${model} ${options}`);
  expect([saved.exit, saved.stdout]).toEqual([0, generated.stdout]);
});
