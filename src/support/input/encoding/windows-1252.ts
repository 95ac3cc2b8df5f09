/** The characters for bytes 0x80 to 0x9F. Unassigned bytes remain control characters. */
const BEYOND_LATIN_1 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

const CHARACTERS = Array.from(
  { length: 0x100 },
  (_, byte) => BEYOND_LATIN_1[byte - 0x80] ?? String.fromCharCode(byte),
);

export function windows1252Text(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => CHARACTERS[byte]).join('');
}

/** Encodes a text, with a question mark for each character that Windows-1252 lacks. */
export function windows1252Bytes(text: string): Uint8Array {
  return Uint8Array.from(text, (character) =>
    CHARACTERS.indexOf(CHARACTERS.includes(character) ? character : '?'),
  );
}
