import { isUtf8 } from 'node:buffer';
import type { Entry } from '@zip.js/zip.js/lib/zip-core-custom.js';

/** The path of an entry in a zip archive. */
export interface EntryName {
  readonly name: string;
  /** True if the name is not in UTF-8, so that its letters may have been misread. */
  readonly hasLegacyName: boolean;
}

/**
 * Decodes an entry's name as UTF-8, or else as code page 437, which is the format's default. A
 * Unicode path field comes first, unless the entry was renamed after that field was written.
 *
 * The UTF-8 flag is ignored, because archivers both omit it and set it wrongly. zip.js believes it
 * and replaces invalid bytes, which would give two students the same name.
 */
export function entryName({ rawFilename, extraFieldUnicodePath: field }: Entry): EntryName {
  // The field starts with a version and the checksum of the name that it replaces.
  const hasField = field?.valid && field.filename;
  const candidates = hasField ? [field.data.subarray(5), rawFilename] : [rawFilename];
  const utf8 = candidates.find((bytes) => isUtf8(bytes));
  return utf8
    ? { name: Buffer.from(utf8).toString(), hasLegacyName: false }
    : { name: legacyName(rawFilename), hasLegacyName: true };
}

/** Bytes 0x80 to 0xFF. The last is a no-break space, which must not be trimmed from a name. */
const CODE_PAGE_437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
  '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■␣';

/**
 * Decodes code page 437. In Chinese and Japanese code pages, the second byte of a character can be
 * that of `\` or `~`. These get their full-width forms there, so that they neither split a name nor
 * make it look like a backup's.
 */
function legacyName(bytes: Uint8Array): string {
  return Buffer.from(bytes)
    .toString('latin1')
    .replace(/(?<=[\x80-\xff])[\\~]/g, (character) => (character === '~' ? '～' : '＼'))
    .replace(/[\x80-\xff]/g, (character) => CODE_PAGE_437.charAt(character.charCodeAt(0) - 0x80));
}
