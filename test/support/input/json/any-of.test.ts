import { expect, test } from 'vitest';
import { documentReader } from '../../../../src/support/input/json/document.js';

const text = { type: 'string' };
const texts = { type: 'array', items: text, minItems: 1 };
const nothing = { type: 'null' };

/** The unions that the project's schemas have. */
const UNIONS = {
  selector: [
    { const: 'all' },
    {
      type: 'object',
      properties: { kind: { enum: ['prepare', 'accept'] } },
      additionalProperties: false,
      minProperties: 1,
    },
  ],
  time: [
    { type: 'string', pattern: '^\\d+$' },
    { type: 'integer', minimum: 0 },
  ],
  parser: [text, texts],
  voters: [texts, { type: 'array', items: texts, maxItems: 2 }],
  nested: [{ anyOf: [text, texts] }, nothing],
};

function messageFor(field: string, branches: readonly object[], value: unknown) {
  const schema = { type: 'object', properties: { [field]: { anyOf: branches } } };
  const result = documentReader('run', schema)(Buffer.from(JSON.stringify({ [field]: value })));
  return result.kind === 'invalid' ? result.diagnostic.message : undefined;
}

test.each<[keyof typeof UNIONS, unknown, string]>([
  ['selector', { kind: 'learn' }, 'kind must be "prepare" or "accept"'],
  ['selector', { type: 'accept' }, 'unknown field "type"'],
  ['selector', {}, 'selector must not be empty'],
  ['time', -1, 'time must be at least 0'],
  ['time', 'noon', 'time has an invalid format'],
  ['parser', [], 'parser must not be empty'],
  ['parser', [1], 'parser[0] must be a string'],
  ['voters', ['a', 1], 'voters[1] must be a string'],
  ['voters', [['a'], 'b'], 'voters[1] must be an array'],
  ['voters', [['a'], [1]], 'voters[1][0] must be a string'],
  ['voters', [['a'], ['b'], ['c']], 'voters must have at most 2 entries'],
  ['voters', ['a', 'b', 1], 'voters[2] must be a string'],
  ['nested', ['a', 1], 'nested[1] must be a string'],
])('%s %j gets the message of the closest branch, in either order', (field, value, message) => {
  expect(messageFor(field, UNIONS[field], value)).toBe(message);
  expect(messageFor(field, UNIONS[field].toReversed(), value)).toBe(message);
});

test.each<[keyof typeof UNIONS, unknown, string]>([
  ['selector', 'any', 'selector must be "all" or an object'],
  ['time', true, 'time must be a string or an integer'],
  ['voters', 'a', 'voters must be an array'],
  ['nested', 1, 'nested must be a string, an array or null'],
])('%s %j resembles no branch, so the message lists them all', (field, value, message) => {
  expect(messageFor(field, UNIONS[field], value)).toBe(message);
});
