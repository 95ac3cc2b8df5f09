import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { sameview } from '../../cli/sameview.js';

const ajv = new Ajv2020();
const { stdout: help } = await sameview('help schema');
const NAMES = Array.from(
  help.split('Formats:')[1]!.matchAll(/^ {2}([a-z-]+) {2}/gm),
  ([, name]) => name!,
);

test('only the schemas of results allow unknown fields everywhere', async () => {
  const open: string[] = [];
  for (const name of NAMES) {
    const { stdout } = await sameview(`schema ${name}`);
    if (!/"additionalProperties": ?false/.test(stdout)) open.push(name);
  }
  expect(open).toEqual(['refutation', 'run-result', 'valence']);
});

test.each(NAMES)('prints the schema %s', async (name) => {
  const { exit, stdout } = await sameview(`schema ${name}`);
  expect(exit).toBe(0);
  const schema = JSON.parse(stdout);
  expect(schema.$schema).toBe('https://json-schema.org/draft/2020-12/schema');
  expect(ajv.validateSchema(schema)).toBe(true);
});
