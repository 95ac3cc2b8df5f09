import fc from 'fast-check';
import { expect } from 'vitest';
import { fromBase85, toBase85 } from '../../../src/explorer/editor/base85.js';
import { law } from '../../law.js';

const byte = fc.oneof(fc.constantFrom(0, 255), fc.nat(255));

law([fc.array(byte)], { numRuns: 500 })(
  'base 85 keeps all bytes, and has no character that could end an element',
  (numbers) => {
    const bytes = Uint8Array.from(numbers);
    expect(fromBase85(toBase85(bytes))).toEqual(bytes);
    expect(toBase85(bytes)).toMatch(/^[(-;=-}]*$/);
  },
);
