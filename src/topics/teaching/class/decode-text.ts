import { type Invalid, invalid } from '../../../support/input/diagnostic.js';
import { type Decoded, decode } from '../../../support/input/encoding/encoding.js';
import { openInput } from '../../../support/input/input.js';
import { read, WholeReader } from '../../../support/input/reader.js';
import type { Reading } from '../../../support/input/reading.js';

const START = { line: 1, column: 1 };

/** Signatures of formats that are often mistaken for plain text. */
const FILE_SIGNATURES: readonly (readonly [start: RegExp, what: string])[] = [
  [/^(?:\x89PNG|\xff\xd8\xff|GIF8|RIFF.{4}WEBP|.{4}ftyp)/s, 'an image'],
  [/^%PDF-/, 'a PDF'],
  [/^(?:PK\x03\x04|\xd0\xcf\x11\xe0)/, 'an office document or an archive'],
];

/** Returns an error that names the format if the file's signature shows it is not plain text. */
export function notText(bytes: Uint8Array, format: string): Invalid | undefined {
  const magicBytes = String.fromCharCode(...bytes.subarray(0, 12));
  const [, what] = FILE_SIGNATURES.find(([start]) => start.test(magicBytes)) ?? [];
  return what
    ? invalid('format.encoding', START, `this is ${what}`, `save it as ${format}`)
    : undefined;
}

/** The text of a whole file in UTF-8 or in UTF-16 with a mark, with line feeds as line endings. */
export async function decodeSavedText(
  bytes: Uint8Array,
  reading: Reading,
): Promise<Decoded | Invalid> {
  const reader = new WholeReader<Decoded>(Number.POSITIVE_INFINITY, (all) => decode(all, START));
  return read(await openInput([bytes], reading), () => reader);
}
