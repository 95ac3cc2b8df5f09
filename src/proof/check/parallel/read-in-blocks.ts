import type { Input } from '../../../support/input/input.js';
import type { ChainReader, LinkSyntax, StepsRequest } from '../../read/chain-reader.js';
import { chainReader, readSteps, type StepsRead } from '../../read/read.js';
import type { ReadResult } from '../../read/step.js';
import type { StepCheck } from '../step-check.js';
import type { CheckedBlock } from './check-block.js';
import type { CheckPool } from './task.js';

/** How many blocks each thread may be ahead of the reader. */
const BLOCKS_PER_THREAD = 4;

/**
 * Like `readSteps`, with the same result, but the pool checks blocks of the input ahead of the
 * reader. The reader skips only lines whose links the kernel has accepted. It reads everything else
 * itself, in order: the links between blocks, unusual lines, and any block with an error.
 */
export async function readInBlocks(
  input: Input,
  request: StepsRequest<StepCheck>,
  pool: CheckPool,
  blockSize = 1 << 19,
): Promise<StepsRead<StepCheck>> {
  if (input.fault) return readSteps(input, request);
  const reader = await chainReader(input, request);
  let blocks: BlockReader | undefined;
  let result: ReadResult | undefined;
  for await (const chunk of input) {
    const syntax = reader.linkSyntax;
    if (syntax) blocks ??= new BlockReader(reader, pool, syntax, blockSize);
    result = blocks ? await blocks.write(chunk) : reader.write(chunk);
    if (result) break;
  }
  const end = result ?? (await blocks?.flush()) ?? reader.end();
  return { consumer: reader.consumer, end };
}

interface Block {
  readonly bytes: Uint8Array;
  readonly checked: Promise<CheckedBlock | undefined>;
}

/** Collects chunks into blocks of shared memory, which it reuses once the reader is done. */
class BlockReader {
  readonly #queue: Block[] = [];
  #bytes: Uint8Array;
  #length = 0;

  constructor(
    readonly reader: ChainReader<StepCheck>,
    readonly pool: CheckPool,
    readonly syntax: LinkSyntax,
    readonly blockSize: number,
  ) {
    this.#bytes = this.#allocate();
  }

  async write(chunk: Uint8Array): Promise<ReadResult | undefined> {
    for (let start = 0; start < chunk.length; ) {
      const slice = chunk.subarray(start, start + this.blockSize - this.#length);
      this.#bytes.set(slice, this.#length);
      this.#length += slice.length;
      start += slice.length;
      if (this.#length < this.blockSize) break;
      this.#submit();
      const isFull = this.#queue.length >= BLOCKS_PER_THREAD * this.pool.size;
      const oldest = isFull ? this.#queue.shift() : undefined;
      const result = oldest && this.#read(oldest.bytes, await oldest.checked);
      if (result) return result;
      this.#bytes = oldest?.bytes ?? this.#allocate();
    }
    return undefined;
  }

  /** Reads all remaining blocks. */
  async flush(): Promise<ReadResult | undefined> {
    this.#submit();
    for (const { bytes, checked } of this.#queue) {
      const result = this.#read(bytes, await checked);
      if (result) return result;
    }
    return undefined;
  }

  #allocate(): Uint8Array {
    return new Uint8Array(new SharedArrayBuffer(this.blockSize));
  }

  #submit(): void {
    const bytes = this.#bytes.subarray(0, this.#length);
    const { syntax, reader } = this;
    const needsWitnesses = reader.consumer!.requirements.witnesses === true;
    const checked = this.pool.run({ kind: 'block', bytes, syntax, needsWitnesses });
    this.#queue.push({ bytes, checked });
    this.#length = 0;
  }

  #read(bytes: Uint8Array, checked: CheckedBlock | undefined): ReadResult | undefined {
    if (checked === undefined) return this.reader.write(bytes);
    const { from, to, lines, verdict } = checked;
    const result = this.reader.write(bytes.subarray(0, from)) ?? this.reader.flush?.();
    if (result) return result;
    if (!this.reader.consumer!.append(verdict)) return this.reader.write(bytes.subarray(from));
    this.reader.skip(lines, verdict.links);
    return this.reader.write(bytes.subarray(to));
  }
}
