import type { ChunkedText, Content } from '../../../report/answer.js';
import { byteSize } from '../../../support/text/count.js';
import type { AsyncWork } from '../../../support/work.js';
import { type Sink, unwritable } from '../host/files.js';
import type { CommandHost } from '../host/host.js';
import { perform } from '../host/perform.js';
import { writeKeepingCopy } from './keep-replaced.js';

/**
 * Writes content to a file, or to standard output for `-`.
 * @param keep copies a file with other contents before it is replaced
 * @returns the path of that copy, if there is one
 * @throws CommandError if it cannot be written, or is known not to fit on the disk
 */
export async function writeOutput(
  host: CommandHost,
  path: string,
  content: Content | Uint8Array,
  keep?: () => Promise<string | undefined>,
): Promise<string | undefined> {
  if (isChunked(content) && content.size) {
    await assertFits(host, path, content.size);
  }

  const produce = (sink: Sink): Promise<void> => writeContent(host, sink, content);
  if (keep) {
    return writeKeepingCopy(host, path, produce, keep);
  }
  await (path === '-' ? produce(host.stdout) : host.files.write(path, produce));
  return undefined;
}

/** Writes content to a sink. A text in chunks shows its progress, and stops on Ctrl-C. */
export function writeContent(
  host: CommandHost,
  sink: Sink,
  content: Content | Uint8Array,
): Promise<void> {
  return isChunked(content)
    ? perform(host, content.task, writeChunks(sink, content))
    : sink.write(content);
}

function isChunked(content: Content | Uint8Array): content is ChunkedText {
  return typeof content !== 'string' && !(content instanceof Uint8Array);
}

async function assertFits(
  host: CommandHost,
  path: string,
  size: NonNullable<ChunkedText['size']>,
): Promise<void> {
  const free = path === '-' ? host.spaceForStdout?.() : await host.files.freeSpace?.(path);
  if (free === undefined) {
    return;
  }

  const needed = size.minBytes(free);
  if (needed > free) {
    throw unwritable(
      path === '-' ? 'standard output' : path,
      `it needs at least ${byteSize(needed)} for ${size.contents}, ` +
        `but the disk has only ${byteSize(free)} free`,
      `${size.remedy ?? 'use a smaller model'}, or write part of a chain with --from and --count`,
    );
  }
}

/** Short strings are batched into writes of at least this many characters. */
const MIN_WRITE_LENGTH = 1 << 16;

async function* writeChunks(target: Sink, { chunks, done }: ChunkedText): AsyncWork<void> {
  const writer = new BufferedWriter(target);
  let batch = '';
  let count = 0;

  for (const chunk of chunks) {
    count++;
    if (typeof chunk === 'string') {
      batch += chunk;
      if (batch.length < MIN_WRITE_LENGTH) {
        continue;
      }
    }
    await writer.write(typeof chunk === 'string' ? batch : chunk);
    batch = '';
    yield done?.() ?? count;
  }

  await writer.write(batch);
  await writer.end();
}

/**
 * Overlaps producing a chunk with writing the previous one: `write` resolves once the previous
 * chunk is written. The caller must not modify a chunk until the next call resolves.
 */
export class BufferedWriter {
  #pendingWrite: Promise<void> = Promise.resolve();

  constructor(readonly target: Sink) {}

  async write(chunk: string | Uint8Array): Promise<void> {
    await this.#pendingWrite;
    this.#pendingWrite = this.target.write(chunk);
    // The next call to `write` or `end` reports a failure. Until then the rejection has no handler,
    // which Node would treat as a bug.
    this.#pendingWrite.catch(() => undefined);
  }

  /** Waits for the last chunk. */
  async end(): Promise<void> {
    await this.#pendingWrite;
  }
}
