import { InvalidArgumentError } from '@commander-js/extra-typings';
import { parseSizeRange, type SizeRange, sizeRangeFault } from '../../model/size-range.js';
import { GrowingBuffer } from '../../support/input/bytes.js';
import { openInput } from '../../support/input/input.js';
import { MAX_LINE_BYTES, tooLong } from '../../support/input/lines.js';
import { capitalize } from '../../support/text/capitalize.js';
import { CommandError } from '../framework/command-error.js';
import type { InputFile } from '../framework/input/input.js';
import type { OrByzantine } from '../model/model-of.js';
import { processCount } from '../options/number.js';
import type { FoundProof } from '../proof/find-proof.js';
import type { CheckOptions } from './options.js';

/* `check -n 3..20`, which checks a file once for each number of processes. */

/** Parses a number of processes, or a range of them such as `3..20`. */
export function processCountOrRange(text: string): number | SizeRange {
  const range = parseSizeRange(text);
  if (range === undefined) return processCount(text);
  const fault = sizeRangeFault(range);
  if (fault) throw new InvalidArgumentError(`${capitalize(fault)}.`);
  return range;
}

/** The options for one size. For a chain in text, the size asks nothing of the other fields. */
export function withSize(
  { processes: _, ...options }: OrByzantine<CheckOptions>,
  size: number,
  found: FoundProof<unknown>,
): OrByzantine<CheckOptions> {
  const isText = found.kind === 'chain' && !found.file.input.isJson;
  const isRequired = !isText || options.faulty !== undefined;
  return { ...options, size, ...(isRequired && { processes: size }) };
}

/**
 * Reads a whole file, and returns a function that opens it again, because standard input can be
 * read only once.
 * @throws CommandError if it is far too long to hold for several sizes
 */
export async function rereadable(file: InputFile): Promise<() => Promise<InputFile>> {
  const { input, name } = file;
  if (input.fault) return async () => file;
  const text = new GrowingBuffer();
  for await (const chunk of input) {
    text.add(chunk);
    if (text.length > MAX_LINE_BYTES) throw new CommandError(tooLong({ line: 1, column: 1 }), name);
  }
  return async () => ({ ...file, input: await openInput(text.bytes, input.reading) });
}
