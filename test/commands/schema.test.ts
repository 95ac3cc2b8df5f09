import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';

const ajv = new Ajv2020();
const { stdout: help } = await sameview('help schema');
const NAMES = Array.from(help.matchAll(/"([a-z-]+)"[,)]/g), ([, name]) => name);

test.each(NAMES)('prints the schema %s', async (name) => {
  const { exit, stdout } = await sameview(`schema ${name}`);
  expect(exit).toBe(0);
  const schema = JSON.parse(stdout);
  expect(schema.$schema).toBe('https://json-schema.org/draft/2020-12/schema');
  expect(ajv.validateSchema(schema)).toBe(true);
});
