import { expect, test } from 'vitest';
import { everyCommand } from '../../../commands/every-command.js';
import { sampled, slowTest } from '../../../law.js';
import { sameview } from '../../cli/sameview.js';

async function hintFor(line: string): Promise<string> {
  return /hint: (.*)/.exec((await sameview(line)).stderr)?.[1] ?? '';
}

test.each([
  ['draw -n 3 -f 1 --blanks 3,5', 'draw -n 3 -f 1 --blank-executions 3,5'],
  ['draw -n 3 -f 1 --blanks=3,5', 'draw -n 3 -f 1 --blank-executions 3,5'],
  ['draw --blanks 000', 'draw --blank 000'],
  ['help recover zigzg', 'recover zigzag --help'],
])('"%s" is corrected to a command that works', async (typed, fixed) => {
  expect((await hintFor(typed)).replaceAll("'", '')).toBe(`did you mean "sameview ${fixed}"?`);
  expect((await sameview(fixed)).exit).toBe(0);
});

test.each([
  ['prove', 'generate'],
  ['generate -n 3 --fauly one', '--faulty'],
  ['recover - --question --stepz', '--steps'],
  ['draw 000 --blanc -o a.jpg', '--blank'],
])('"%s" has a second mistake, so the hint names only %s', async (typed, word) => {
  expect(await hintFor(typed)).toBe(`did you mean ${word}?`);
});

test.each([
  ['check a.chain --fix --dry-run', 'omit --fix'],
  ['scenarios ./checks --update --dry-run', '--update'],
  ['verify class --reporter csv', '"sameview grade"'],
  ['verify class --reporter=csv', '"sameview grade"'],
  ['verify class --csv', '"sameview grade"'],
])('"%s" asks for something that is done another way', async (typed, advice) => {
  expect(await hintFor(typed)).toContain(advice);
});

test.each(['grade .', 'grade . -n 3 -f 1'])(
  '"%s" names both ways to grade a folder',
  async (typed) => {
    const { exit, stderr } = await sameview(typed);
    expect(exit).toBe(2);
    expect(stderr).toContain(': file.unreadable: ');
    expect(stderr).toMatch(/an assignment file.*seed.*sameview verify \. -n/s);
  },
);

slowTest('no hint offers an option with an invalid or missing value', async () => {
  expect(await hintFor('draw -n 3 -f 1 --lostx hide')).toContain('--lost hide"');
  const cases = [...(await everyCommand())].flatMap(([name, { options }]) =>
    options.map((option) => ({ name, option })),
  );
  for (const { name, option } of sampled(cases)) {
    const { long, required, optional, argChoices } = option;
    if (optional) continue;
    const value = required && !argChoices ? '' : ' nonsense';
    const hint = await hintFor(`${name} ${long}x${value}`);
    expect(hint, `${name} ${long}`).not.toContain(`${long}${value}"`);
  }
});
