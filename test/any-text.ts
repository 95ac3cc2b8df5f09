import fc from 'fast-check';

const aCharacter = fc
  .oneof(fc.nat(0x7f), fc.nat(0xd7ff), fc.integer({ min: 0xe000, max: 0x10ffff }))
  .map((code) => String.fromCodePoint(code));

/** Any code points. With `unit: 'binary'`, fast-check first builds a map of a million entries. */
export function unicodeText(constraints: fc.ArrayConstraints = {}): fc.Arbitrary<string> {
  return fc.array(aCharacter, constraints).map((characters) => characters.join(''));
}
