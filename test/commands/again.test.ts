import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';
import { sharedFolder } from '../folder.js';
import { algorithmFile } from './algorithm-files.js';

/** A folder whose name a shell would take apart. */
const folder = join(sharedFolder(), "it's a $(test) ");
algorithmFile(folder, 'own', "properties: { 'p0 decides\\n0': (it) => it.decisions[0] !== 1 }");

/** The words of a command line, as a shell takes them apart. */
function wordsOf(line: string): readonly string[] {
  const words = execFileSync('bash', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' });
  return words.split('\0').slice(0, -1);
}

test.each([
  ['floodset', '-n 4 -f 2 -r 2'],
  ['floodset', '-n 4 -f 2 -r 2 --failures general-omission'],
  ['early-floodset', '-n 3 -f 2 --exhaustive --property agreement --property uniform'],
  ['floodset', '-n 5 -f 2 -r 1 --agreement 2'],
  ['own-value', '-n 3 -f 1 --values 4 --random --seed 1'],
  ['floodset', '-n 3 -f 1 --validity commit --exhaustive'],
  ['own.mjs', '-n 3 -f 1'],
  ['own.mjs', '-n 3 -f 1 --exhaustive --property "p0 decides\n0"'],
])('the Reproduce line of refute %s %s violates the same property', async (name, options) => {
  const algorithm = name.endsWith('.mjs') ? join(folder, name) : name;
  const refuted = await sameview(['refute', algorithm, ...wordsOf(options)]);
  expect(refuted.exit).toBe(1);
  const [, line = ''] = /^Reproduce: sameview (.*)$/m.exec(refuted.stdout) ?? [];
  const again = await sameview(wordsOf(line));
  expect(again.exit).toBe(1);
  expect(brokenIn(again.stdout)).toEqual(brokenIn(refuted.stdout));
});

/** The last line that says how a property breaks. */
function brokenIn(text: string): string | undefined {
  return text
    .split('\n')
    .findLast((line) => /^ *(agreement|validity|termination|uniform agreement|"p0.*"): /.test(line))
    ?.trim();
}

test('a command that is too long for a line is in the JSON document', async () => {
  const line = 'refute floodset -n 21 -f 19 -r 19 --shrink 0';
  expect((await sameview(line)).stdout).toMatch(
    /^Reproduce: .*"shrunk.execution" field to\n {2}sameview run floodset - -f 19 -r 19$/m,
  );
  const { again } = JSON.parse((await sameview(`${line} --json`)).stdout);
  expect((await sameview(wordsOf(again.replace(/^sameview /, '')))).exit).toBe(1);
});
