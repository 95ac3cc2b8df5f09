import { isUtf8 } from 'node:buffer';
import { inflateRawSync } from 'node:zlib';
import { crc32 } from './crc32.js';

/*
 * fflate's `unzipSync` checks neither checksums nor the encryption flag, so a damaged submission
 * could be graded as a wrong answer. It also stops at the first entry that it cannot inflate, and
 * keeps only one of two entries with the same name. This reader handles each entry separately.
 */

/** A file in a zip archive. */
export interface ZipEntry {
  readonly name: string;
  /** The declared uncompressed size, in bytes. */
  readonly size: number;
  /** The modification time in seconds, by the archiver's clock; undefined if not recorded. */
  readonly time: number | undefined;
  /** @throws Error if the entry is damaged, encrypted or uses an unsupported compression method */
  readonly unpack: () => Uint8Array;
}

/**
 * Lists the entries in a zip archive's central directory. Entries are extracted on demand.
 * @throws Error if this is not a zip archive, or its directory is damaged
 */
export function zipEntries(archive: Buffer): readonly ZipEntry[] {
  const { start, count } = findCentralDirectory(archive);
  const entries: ZipEntry[] = [];
  let at = start;
  for (let i = 0; i < count; i++) {
    assertSignature(archive, at, 0x02014b50);
    const [nameLength, extraLength, commentLength] = [28, 30, 32].map((it) =>
      archive.readUInt16LE(at + it),
    ) as [number, number, number];
    const extra = at + 46 + nameLength;
    entries.push(entryAt(archive, at, extra, extraLength));
    at = extra + extraLength + commentLength;
  }
  return entries;
}

/** Locates the central directory. Large archives, and those from some servers, use Zip64. */
function findCentralDirectory(archive: Buffer): { readonly start: number; readonly count: number } {
  const end = archive.lastIndexOf('PK\u0005\u0006', undefined, 'latin1');
  if (end < 0) throw new Error('this is not a zip archive');
  const locator = end - 20;
  if (locator >= 0 && archive.readUInt32LE(locator) === 0x07064b50) {
    const at = readUint64(archive, locator + 8);
    assertSignature(archive, at, 0x06064b50);
    return { start: readUint64(archive, at + 48), count: readUint64(archive, at + 32) };
  }
  return { start: archive.readUInt32LE(end + 16), count: archive.readUInt16LE(end + 10) };
}

function entryAt(archive: Buffer, at: number, extra: number, extraLength: number): ZipEntry {
  const [flags, method] = [archive.readUInt16LE(at + 8), archive.readUInt16LE(at + 10)];
  const extras = archive.subarray(extra, extra + extraLength);
  const long = zip64Fields(extraField(extras, ZIP64_FIELD));
  const [size, packed, offset] = [24, 20, 42].map((field) => {
    const short = archive.readUInt32LE(at + field);
    return short === 0xffffffff ? (long.shift() ?? short) : short;
  }) as [number, number, number];
  return {
    name: nameOf(extraField(extras, UNICODE_NAME)?.subarray(5) ?? archive.subarray(at + 46, extra)),
    time: timeOf(archive.readUInt16LE(at + 14), archive.readUInt16LE(at + 12)),
    size,
    unpack: () => {
      if (flags % 2 === 1) throw new Error('the file is encrypted');
      assertSignature(archive, offset, 0x04034b50);
      const data =
        offset + 30 + archive.readUInt16LE(offset + 26) + archive.readUInt16LE(offset + 28);
      const content = archive.subarray(data, data + packed);
      if (method !== 0 && method !== 8) throw new Error('unsupported compression method');
      const bytes =
        method === 0 ? content : inflateRawSync(content, { maxOutputLength: Math.max(1, size) });
      if (bytes.length !== size || crc32(bytes) !== archive.readUInt32LE(at + 16))
        throw new Error('the file does not match its checksum');
      return bytes;
    },
  };
}

const [ZIP64_FIELD, UNICODE_NAME] = [0x0001, 0x7075];

function extraField(extras: Buffer, kind: number): Buffer | undefined {
  for (let at = 0; at + 4 <= extras.length; ) {
    const end = at + 4 + extras.readUInt16LE(at + 2);
    if (extras.readUInt16LE(at) === kind) return extras.subarray(at + 4, end);
    at = end;
  }
  return undefined;
}

/** An entry's Zip64 fields, in the order in which they are needed. */
function zip64Fields(field: Buffer | undefined): number[] {
  return field ? Array.from({ length: field.length >> 3 }, (_, i) => readUint64(field, 8 * i)) : [];
}

function readUint64(archive: Buffer, at: number): number {
  return Number(archive.readBigUInt64LE(at));
}

/** Archivers write the earliest year, 1980, when the time is unknown. */
function timeOf(date: number, time: number): number | undefined {
  if (date >> 9 === 0) return undefined;
  const day = Date.UTC(1980 + (date >> 9), ((date >> 5) & 15) - 1, date & 31) / 1000;
  return day + 3600 * (time >> 11) + 60 * ((time >> 5) & 63) + 2 * (time & 31);
}

function assertSignature(archive: Buffer, at: number, signature: number): void {
  if (archive.readUInt32LE(at) !== signature) throw new Error('the archive is damaged');
}

/** Bytes 0x80 to 0xFF in code page 850, which Windows uses for zip names in Western Europe. */
const CODE_PAGE =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
  '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0';

/** Decodes an entry name by guessing, because archives rarely declare the encoding correctly. */
function nameOf(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString('utf8');
  const latin = bytes.toString('latin1');
  const dos = latin.replace(/[\x80-\xff]/g, (it) => CODE_PAGE[it.charCodeAt(0) - 0x80]!);
  const difference = countUnlikelyCharacters(latin) - countUnlikelyCharacters(dos);
  return difference > 0 || (difference === 0 && /[aeiou]ß/.test(dos)) ? dos : latin;
}

/** Counts what is unlikely in a name: non-ASCII symbols, and capitals inside words. */
function countUnlikelyCharacters(name: string): number {
  return name.match(/[^\p{L} -~]|µ|\p{Ll}\p{Lu}/gu)?.length ?? 0;
}
