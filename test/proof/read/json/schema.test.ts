import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { chainSchema } from '../../../../src/proof/read/json/schema.js';
import type { KnownCode } from '../../../known-code.js';
import { testMessages } from '../../../refusals.js';
import { CASES } from '../../../rejects/cases.js';
import type { Case } from '../../../rejects/table.js';

const WRONG_FIELD: readonly KnownCode[] = ['format.schema', 'format.version', 'format.other'];

const NOT_JSON: readonly KnownCode[] = ['format.syntax', 'format.encoding', 'format.too-deep'];

/** The document, if the fault is not in its text. */
function documentOf(it: Case): unknown {
  if (it.kind !== 'accepted' && NOT_JSON.includes(it.code)) return undefined;
  try {
    return JSON.parse(it.bytes.toString().replace(/^\ufeff/, ''));
  } catch {
    return undefined;
  }
}

test('the JSON schema and the chain reader agree on which documents have an invalid field', () => {
  const isChain = new Ajv2020({ strict: true }).compile(chainSchema);
  const documents = CASES.flatMap((it) => {
    const document = documentOf(it);
    return document === undefined ? [] : [{ it, document }];
  });
  expect(documents.length).toBeGreaterThan(70);
  for (const { it, document } of documents) {
    const isRight = it.kind === 'accepted' || !WRONG_FIELD.includes(it.code);
    expect([it.title, isChain(document)]).toEqual([it.title, isRight]);
  }
});

/** What a schema says besides its constraints, by the path to it. */
function wordsIn(schema: object, path = 'a chain'): readonly (readonly [string, string])[] {
  return Object.entries(schema).flatMap(([key, part]) => {
    if (typeof part === 'object') return wordsIn(part, `${path}, ${key}`);
    return ['$schema', 'title', 'description'].includes(key)
      ? [[`${path}, ${key}`, String(part)]]
      : [];
  });
}

testMessages(
  'the schema of chains',
  wordsIn(chainSchema).map(([path, words]) => [path, async () => words]),
);
