import { inflateRawSync } from 'node:zlib';
import { type Entry, Uint8ArrayReader, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';
import crc32 from 'crc-32';
import { type EntryName, entryName } from './zip-names.js';

/*
 * zip.js reads the archive's directory, and zlib inflates the entries. zip.js could do both, but it
 * sets up several web streams for each entry, which takes seconds for a large class.
 */

/** A file, folder or symbolic link in a zip archive. */
export interface ZipEntry extends EntryName {
  readonly isLink: boolean;
  /** The declared uncompressed size, in bytes. */
  readonly size: number;
  /** The modification time in seconds, by the archiver's clock; undefined if not recorded. */
  readonly time: number | undefined;
  /** @throws Error if the entry is damaged, encrypted or uses an unsupported compression method */
  readonly unpack: () => Uint8Array;
}

/**
 * Lists the entries in a zip archive's central directory, including those with the same name.
 * Entries are extracted on demand, and a damaged one does not affect the others.
 * @throws Error if this is not a zip archive, or its directory is damaged
 */
export async function zipEntries(bytes: Uint8Array): Promise<readonly ZipEntry[]> {
  const archive = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  // By default, one name such as `../a` would make zip.js reject the whole archive.
  const reader = new ZipReader(new Uint8ArrayReader(archive), { strictness: 'tolerant' });
  const entries: ZipEntry[] = [];
  const offsets: number[] = [];
  let listedLength = 0;
  for await (const entry of reader.getEntriesGenerator()) {
    entries.push(entryOf(archive, entry));
    offsets.push(entry.offset);
    listedLength += directoryRecordLength(entry);
  }

  // zip.js lists what it can find, so without these checks, students could vanish from the class.
  if (hasSignature(archive, (reader.directoryOffset ?? 0) + listedLength, DIRECTORY_RECORD)) {
    throw new Error('the directory has more entries than it declares');
  }
  if (isInnerArchive(archive, offsets)) throw new Error('the archive is truncated');
  return entries;
}

const LOCAL_HEADER = 0x04034b50;
const DIRECTORY_RECORD = 0x02014b50;

function hasSignature(archive: Buffer, offset: number, signature: number): boolean {
  return offset >= 0 && offset + 4 <= archive.length && archive.readUInt32LE(offset) === signature;
}

function directoryRecordLength({ rawFilename, rawExtraField, rawComment }: Entry): number {
  return 46 + rawFilename.length + rawExtraField.length + rawComment.length;
}

/**
 * True if the entries at these offsets are intact, but omit the one with which the file starts. If
 * a download was cut short, the last directory in it may be that of a student's own archive.
 */
function isInnerArchive(archive: Buffer, offsets: readonly number[]): boolean {
  const isEntry = (offset: number): boolean => hasSignature(archive, offset, LOCAL_HEADER);
  return isEntry(0) && offsets.every((offset) => offset > 0 && isEntry(offset));
}

function entryOf(archive: Buffer, entry: Entry): ZipEntry {
  return {
    ...entryName(entry),
    isLink: entry.symlink,
    size: entry.uncompressedSize,
    time: timeOf(Number(entry.rawLastModDate)),
    unpack: unpackerOf(archive, entry),
  };
}

const STORED = 0;
const DEFLATED = 8;

/** The result keeps only a few fields, because an entry of zip.js takes several kilobytes. */
function unpackerOf(archive: Buffer, entry: Entry): ZipEntry['unpack'] {
  const { offset, encrypted, compressionMethod: method, crc32: checksum } = entry;
  const { compressedSize, uncompressedSize: size } = entry;
  return () => {
    if (encrypted) throw new Error('the file is encrypted');
    if (method !== STORED && method !== DEFLATED) throw new Error('unsupported compression method');
    if (!hasSignature(archive, offset, LOCAL_HEADER)) throw new Error('the file has no header');

    // The header ends with the lengths of the name and the extra fields, which precede the content.
    const start =
      offset + 30 + archive.readUInt16LE(offset + 26) + archive.readUInt16LE(offset + 28);
    const packed = archive.subarray(start, start + compressedSize);
    const bytes =
      method === STORED ? packed : inflateRawSync(packed, { maxOutputLength: Math.max(1, size) });
    if (bytes.length !== size || crc32.buf(bytes) >>> 0 !== checksum) {
      throw new Error('the file does not match its checksum');
    }
    return bytes;
  };
}

/**
 * Converts an MS-DOS timestamp to seconds, whatever this machine's time zone is. Archivers write
 * the earliest year, 1980, when the time is unknown.
 */
function timeOf(timestamp: number): number | undefined {
  const date = timestamp >>> 16;
  const time = timestamp & 0xffff;
  if (date >> 9 === 0) return undefined;
  const day = Date.UTC(1980 + (date >> 9), ((date >> 5) & 15) - 1, date & 31) / 1000;
  return day + 3600 * (time >> 11) + 60 * ((time >> 5) & 63) + 2 * (time & 31);
}
