import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { expect } from 'vitest';
import { TextDigest } from '../../../../src/app/cli/scenarios/worker/text-digest.js';
import { law } from '../../../law.js';

const chunks = fc.array(fc.string({ unit: fc.constantFrom('\r', '\n', 'α'), maxLength: 3 }));

function digestOf(parts: readonly string[]): string {
  const digest = new TextDigest();
  for (const part of parts) {
    digest.add(part);
  }
  return digest.finish();
}

law([chunks])(
  'a digest is the hash of the text with LF line ends, however it is split',
  (parts) => {
    const text = parts.join('').replaceAll('\r\n', '\n');
    expect(digestOf(parts)).toBe(createHash('sha256').update(text).digest('hex'));
  },
);
