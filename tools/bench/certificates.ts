import { fileURLToPath } from 'node:url';
import { length } from '../../src/similarity/chain/derivation.js';
import { textbook } from '../../src/similarity/generate/textbook.js';
import { measure } from './measure.js';

/** How long it takes to check the textbook's proof, and how that grows with n; f = n−2. */
const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const SIZES = [10, 30, 100, 300, 1000];

console.log('| n    | digits of the length | cases  | processor time | memory  |');
console.log('| ---- | -------------------- | ------ | -------------- | ------- |');
for (const n of SIZES) {
  const digits = String(length(textbook({ n, f: n - 2, rounds: n - 2 }).derivation)).length;
  const script =
    `exec ${process.execPath} ${PROGRAM} check - --why < <(${process.execPath} ${PROGRAM} ` +
    `generate -n ${n} -f ${n - 2} --format proof)`;
  const { seconds, mebibytes, output } = await measure('bash', ['-c', script], '.', 60);
  const cases = /uses ([\d,]+) lemma cases/.exec(output)?.[1];
  if (cases === undefined) throw new Error(output);
  const cells = [n, digits, cases, `${seconds.toFixed(1)} s`, `${mebibytes?.toFixed(0)} MiB`];
  console.log(`| ${cells.map((it, i) => String(it).padEnd([4, 20, 6, 14, 7][i]!)).join(' | ')} |`);
}
