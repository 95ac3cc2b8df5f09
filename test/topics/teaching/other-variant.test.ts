import { expect, test } from 'vitest';
import { graded } from './graded.js';

const SHEET = '-n 5 --edition 4 --exercises witness,witness:f=2 --roster class.csv';
const ROSTER = { 'class.csv': 'name,variant\nAda,1\nBob,2\nCem,3\n' };
const key = await graded(ROSTER, `worksheet --seed 7 ${SHEET} --solution`);
const [, ADA_2 = '', , BOB_2 = '', CEM_1 = ''] =
  key.stdout.match(/sameview\/chain 1\n[^`]*/g) ?? [];

function gradedWith(answer2: string) {
  const files = { ...ROSTER, 'in/Cem/answer1.chain': CEM_1, 'in/Cem/answer2.chain': answer2 };
  return graded(files, `grade 7 in ${SHEET} --feedback out`);
}

test.each([
  [1, 'Ada', ADA_2],
  [2, 'Bob', BOB_2],
])(
  'one answer to variant %i is named, and only the report says that %s has it',
  async (variant, owner, answer) => {
    const { points, stdout, text } = await gradedWith(answer);

    expect(points['Cem']).toEqual([1, null]);
    expect(stdout).toContain(`Cem's answer2 fits variant ${variant}, which belongs to ${owner}.`);
    expect(text('out/Cem.md')).toContain(`fits variant ${variant}`);
    expect(text('out/Cem.md')).not.toContain(owner);
  },
);

test('one answer that only starts like another variant raises no suspicion', async () => {
  const { points, stdout } = await gradedWith(ADA_2.replace(/~.*\s*$/, ''));

  expect(points['Cem']).toEqual([1, null]);
  expect(stdout).not.toContain('variant');
});
