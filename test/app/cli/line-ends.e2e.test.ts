import { isUtf8 } from 'node:buffer';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { FORMATS } from '../../../src/support/input/format.js';
import { openInput } from '../../../src/support/input/input.js';
import { ROOT } from '../../folder.js';
import { rotated } from '../../law.js';
import { CASES } from '../../rejects/cases.js';
import { SAMPLES } from '../../topics/rollback-recovery/format/log/samples.js';
import { sameview } from './sameview.js';

const INPUT = /\.(chain|proof|simplices|windows|run|json|ndjson|log)$/;

const isManifest = (file: string) => /scenario\.json$|^[^/]+\/[^/]+\.json$/.test(file);

/** Every input that comes with the project and is text in UTF-8. */
const inputs = ['scenarios', 'examples/lemmas'].map((folder) => ({
  folder,
  files: readdirSync(`${ROOT}${folder}`, { recursive: true, encoding: 'utf8' })
    .filter((file) => INPUT.test(file) && isUtf8(readFileSync(`${ROOT}${folder}/${file}`)))
    .sort()
    // The manifests are all alike, so the first one stands for them.
    .filter((file, _, all) => !isManifest(file) || file === all.find(isManifest)),
}));

/** The same text as other systems and editors write it. */
const VARIANTS: Readonly<Record<string, (text: string) => string>> = {
  'CR LF': (text) => text.replaceAll('\n', '\r\n'),
  CR: (text) => text.replaceAll('\n', '\r'),
  'a byte-order mark': (text) => `\ufeff${text}`,
  'no last line end': (text) => text.replace(/\n$/, ''),
};

/** All that the command says that reads such a file; a scenario is not replayed. */
async function answer(text: string, file: string) {
  const stdin = Buffer.from(text);
  if (file.endsWith('.log')) return sameview('recover --log --incomplete -', { stdin });
  const { format } = await openInput([stdin]);
  const command = format && format.name !== 'scenario' ? FORMATS[format.name].readBy[0] : 'check';
  return sameview(`${command} -`, { stdin });
}

async function expectSameAnswers(original: string, file: string, index: number): Promise<void> {
  const text = original.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
  const expected = await answer(text, file);
  for (const [name, variant] of rotated(Object.entries(VARIANTS), index))
    expect({ name, ...(await answer(variant(text), file)) }).toEqual({ name, ...expected });
}

describe.each(inputs)('every file in $folder', ({ folder, files }) => {
  test.each(files)('%s gives the same output with any line endings', async (file) => {
    await expectSameAnswers(
      readFileSync(`${ROOT}${folder}/${file}`, 'utf8'),
      file,
      files.indexOf(file),
    );
  });
});

/** With a NUL, a text is in UTF-16, where a line ends with two bytes. */
const isPlain = ({ bytes }: (typeof CASES)[number]) => isUtf8(bytes) && !bytes.includes(0);

const CHAINS = CASES.filter(isPlain);

test.each(CHAINS)('a chain gives the same output with any line endings: $title', async (chain) => {
  await expectSameAnswers(chain.bytes.toString(), 'a.chain', CHAINS.indexOf(chain));
});

test.each(SAMPLES)('a log gives the same output with any line endings: $name', async (sample) => {
  await expectSameAnswers(sample.log, 'a.log', SAMPLES.indexOf(sample));
});

test('checkpoints in a vector-clock log are found with LF, CR LF and CR endings', async () => {
  const log = 'put\nbank {"bank":1}\ncheckpoint\nbank {"bank":2}\ngot\nshop {"shop":1, "bank":1}\n';
  const runs = [log, log.replaceAll('\n', '\r\n'), log.replaceAll('\n', '\r')].map((stdin) =>
    sameview('recover - --log --format run', { stdin }),
  );
  for (const run of await Promise.all(runs))
    expect(run).toMatchObject({
      exit: 0,
      stdout: 'sameview/run 1\np0 bank: m1! []\np1 shop: m1?\n',
    });
});
