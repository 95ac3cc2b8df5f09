/*
 * Base 85 is a sixteenth shorter than base 64, which matters for the editor's script. The digits
 * are the characters from ( to }, except <, so the text cannot end the element that holds it.
 */

const FIRST_DIGIT = 0x28;
const LESS_THAN = 0x3c;

/** Writes four bytes as five digits. A shorter last group has one digit more than it has bytes. */
export function toBase85(bytes: Uint8Array): string {
  let text = '';
  for (let start = 0; start < bytes.length; start += 4) {
    const value = [0, 1, 2, 3].reduce((sum, i) => sum * 256 + (bytes[start + i] ?? 0), 0);
    const codes = [4, 3, 2, 1, 0]
      .slice(0, bytes.length - start + 1)
      .map((power) => FIRST_DIGIT + (Math.floor(value / 85 ** power) % 85));
    text += String.fromCharCode(...codes.map((code) => (code < LESS_THAN ? code : code + 1)));
  }
  return text;
}

/** Reverses `toBase85`. */
export function fromBase85(text: string): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(text.length - Math.ceil(text.length / 5));
  for (let group = 0; 5 * group < text.length; group++) {
    let value = 0;
    for (const digit of text.slice(5 * group, 5 * group + 5).padEnd(5, '}')) {
      const code = digit.charCodeAt(0);
      value = value * 85 + code - FIRST_DIGIT - Number(code > LESS_THAN);
    }
    // A typed array keeps the lowest byte of a number, and ignores an index beyond its end.
    for (let i = 0; i < 4; i++) {
      bytes[4 * group + i] = value >>> (24 - 8 * i);
    }
  }
  return bytes;
}
