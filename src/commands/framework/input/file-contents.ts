import { type Encoding, encodingOf } from '../../../support/input/encoding/encoding.js';
import type { Chunks } from '../../../support/input/input.js';
import {
  type Declaration,
  findDeclaration,
  indexOfJsonProof,
  mayDeclareFormat,
} from '../../../support/input/recognition/declaration.js';

/** What reading a file once reveals. */
export interface FileContents {
  /** The first bytes, which are all bytes of a small file. */
  readonly start: Uint8Array;
  readonly startText: string;
  /** Whether the start has a NUL, which is how Git recognises binary data. */
  readonly hasNul: boolean;
  /** The format that the file states for itself, in a header or in a JSON field. */
  readonly declaration: Declaration | undefined;
  /** Whether a JSON proof occurs in it, if only among other text. */
  readonly hasJsonProof: boolean;
}

/** How much of a file is searched for a proof. A gate must search all of it. */
export type SearchDepth = 'whole file' | 'start';

/** As many bytes as Git inspects to tell text from binary data. */
const START_BYTES = 8000;

/** Enough characters to hold a JSON field that a chunk has cut in two. */
const OVERLAP = 100;

/** Reads a file once, and keeps only its first chunk in memory. The chunks may share a buffer. */
export async function scanContents(chunks: Chunks, depth: SearchDepth): Promise<FileContents> {
  const reader =
    Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  try {
    const first: Uint8Array = (await reader.next()).value ?? new Uint8Array();
    const start = new Uint8Array(depth === 'start' ? first.subarray(0, START_BYTES) : first);
    const encoding = encodingOf(start);
    const decoder = new TextDecoder(encoding);
    const searchableStart = searchable(start, encoding);
    const startText = decoder.decode(searchableStart);
    const hasNul = searchableStart.length < start.length || startText.includes('\0');
    let hasJsonProof = indexOfJsonProof(startText) >= 0;

    let next = depth === 'start' ? undefined : await reader.next();
    async function* fromStart(): AsyncGenerator<Uint8Array> {
      yield searchableStart;
      let text = startText;
      for (; next && !next.done; next = await reader.next()) {
        const chunk = searchable(next.value, encoding);
        text = text.slice(-OVERLAP) + decoder.decode(chunk);
        hasJsonProof ||= indexOfJsonProof(text) >= 0;
        yield chunk;
      }
    }

    // The search for a declaration costs more than reading the file, and most files have none.
    const hasMore = next !== undefined && !next.done;
    const needsSearch = hasMore || mayDeclareFormat(startText);
    const declaration = needsSearch ? await findDeclaration(fromStart()) : undefined;
    return { start, startText, hasNul, declaration, hasJsonProof };
  } finally {
    await reader.return?.();
  }
}

const UTF_8 = new TextDecoder();

/**
 * Does the work of `scanContents` at once for a whole file that cannot declare a format, as most
 * files cannot. Returns undefined for any other file.
 */
export function scanPlainContents(bytes: Uint8Array): FileContents | undefined {
  if (encodingOf(bytes) !== 'utf-8') {
    return undefined;
  }

  const searchableBytes = withoutSingleNuls(bytes);
  const startText = UTF_8.decode(searchableBytes);
  // A text with as many characters as bytes has no look-alikes.
  const isAscii = startText.length === searchableBytes.length;
  if (mayDeclareFormat(startText, isAscii)) {
    return undefined;
  }
  const hasNul = searchableBytes.length < bytes.length;
  return { start: bytes, startText, hasNul, declaration: undefined, hasJsonProof: false };
}

function searchable(bytes: Uint8Array, encoding: Encoding): Uint8Array {
  return encoding === 'utf-8' ? withoutSingleNuls(bytes) : bytes;
}

/**
 * Removes the last NUL of each run. A proof with a stray NUL, or in UTF-16 without a mark, is then
 * still found, so that its reader can reject it. A longer run still ends the search.
 */
function withoutSingleNuls(bytes: Uint8Array): Uint8Array {
  if (!bytes.includes(0)) {
    return bytes;
  }

  // Every binary file in a folder comes here, and `filter` is several times slower than a loop.
  const kept = new Uint8Array(bytes.length);
  let length = 0;
  for (let index = 0; index < bytes.length; index++) {
    const byte = bytes[index] ?? 0;
    if (byte !== 0 || bytes[index + 1] === 0) {
      kept[length++] = byte;
    }
  }
  return kept.subarray(0, length);
}
