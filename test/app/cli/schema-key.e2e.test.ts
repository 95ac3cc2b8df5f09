import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, test } from 'vitest';
import { FORMATS, type FormatName } from '../../../src/support/input/format.js';
import { minimalDocument } from '../../../src/support/input/json/minimal-documents.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { sameview } from './sameview.js';

const $schema = './sameview/schema.json';
const folder = sharedFolder();
const write = writerIn(folder);
const jsonAt = (path: string) => JSON.parse(readFileSync(path, 'utf8'));

const { stdout: help } = await sameview('help schema');
const JSON_FORMATS = (Object.keys(FORMATS) as FormatName[]).filter((format) =>
  help.includes(`\n  ${format}  `),
);

async function sampleOf(format: FormatName): Promise<object | undefined> {
  if (format !== 'shard') return minimalDocument(format);
  const path = join(folder, 'result.json');
  await sameview(['check', '-n', '3', '-f', '1', '--shard', '1/1', '--result', path]);
  return jsonAt(path);
}

/** What the usual command for a format says about a file, without positions and timings. */
async function answerFor(format: FormatName, content: object): Promise<string> {
  const path = write(`${format}/file.json`, `${JSON.stringify(content, null, 2)}\n`);
  const operands = format === 'assignment' ? [path, join(folder, 'class')] : [path];
  const command = FORMATS[format].readBy[0].split(' ');
  const { exit, stdout, stderr } = await sameview([...command, ...operands]);
  return `${stdout}${stderr}exit ${exit}`.replace(/(?<=json):\d+|\d+ │|[\d.]+ ?m?s\b/g, '');
}

write('class/ada/proof.chain', (await sameview('generate -n 3 -f 1')).stdout);

describe.each(JSON_FORMATS)('"$schema" in the format %s', (format) => {
  test('is allowed by the printed schema, if it is a string', async () => {
    const { stdout } = await sameview(`schema ${format}`);
    const validate = new Ajv2020({ strict: false }).compile(JSON.parse(stdout));
    const sample = await sampleOf(format);
    expect(validate({ $schema, ...sample })).toBe(true);
    expect(validate({ $schema: 1, ...sample })).toBe(false);
  });

  test('does not change the result', async () => {
    const sample = await sampleOf(format);
    const plain = await answerFor(format, { ...sample });
    expect(plain).not.toContain('format.');
    expect(await answerFor(format, { $schema, ...sample })).toBe(plain);
  });
});

test('the headers of several logs may differ in "$schema"', async () => {
  const header = minimalDocument('replication-trace');
  const checkWith = (secondHeader: object) => {
    const logs = [header, secondHeader].map((fields, i) =>
      write(`logs/${i}.ndjson`, `${JSON.stringify(fields)}\n`),
    );
    return sameview(['replicate', 'trace', ...logs]);
  };
  const plain = await checkWith({ ...header });
  expect(await checkWith({ $schema, ...header })).toEqual(plain);
});

test('scenarios --update keeps "$schema" as the first key', async () => {
  const path = write('update/scenario.json', { $schema, run: '--version', expect: { exit: 1 } });
  await sameview(['scenarios', '--update', path]);
  expect(jsonAt(path).expect.exit).toBe(0);
  expect(Object.entries(jsonAt(path))[0]).toEqual(['$schema', $schema]);
});

test('worksheet keeps "$schema" as the first key, and prints the same exercises', async () => {
  const sheet = join(folder, 'sheet.md');
  const path = join(folder, 'sheet.assignment.json');
  const print = async (title: string): Promise<string> => {
    await sameview(['worksheet', '-n', '3', '-f', '1', '--title', title, '-o', sheet, '--force']);
    return readFileSync(sheet, 'utf8');
  };
  const before = await print('First');
  write('sheet.assignment.json', { $schema, ...jsonAt(path) });

  expect(await print('First')).toBe(before);
  await print('Second');
  expect(jsonAt(path).title).toBe('Second');
  expect(Object.entries(jsonAt(path))[0]).toEqual(['$schema', $schema]);
});
