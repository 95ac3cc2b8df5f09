import { MAX_PROCESSES } from '../../kernel/model/model.js';
import {
  type CheckedSize,
  parseSizeRange,
  type SizeRange,
  sizeRangeFault,
  sizesIn,
} from '../../model/size-range.js';
import type { CheckReport } from '../../report/chain/check-report.js';
import { GrowingBuffer } from '../../support/input/bytes.js';
import { openInput } from '../../support/input/input.js';
import { MAX_LINE_BYTES, tooLong } from '../../support/input/lines.js';
import { capitalize } from '../../support/text/capitalize.js';
import { CommandError, usageError } from '../framework/command-error.js';
import { InvalidValue } from '../framework/declare/option-spec.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import type { OrByzantine } from '../model/model-of.js';
import { parseWholeNumber, processCount } from '../options/number.js';
import type { FoundProof } from '../proof/find-proof.js';
import type { CheckOptions } from './options.js';

/* `check -n 3..20` and `check -f 1..8`, which check a file once for each size. */

/** Two ranges may select at most as many sizes as one can. */
const MAX_SIZES = MAX_PROCESSES;

export interface RangeOptions {
  readonly processes?: number | SizeRange | undefined;
  readonly faulty?: number | SizeRange | undefined;
}

/**
 * The sizes to check, or undefined if neither option is a range. For a range of f, only n ≥ f+2 is
 * checked, because the bound is false for fewer processes.
 * @throws CommandError if there are none, or too many
 */
export function sizesOf({ processes, faulty }: RangeOptions): readonly CheckedSize[] | undefined {
  if (typeof faulty !== 'object')
    return typeof processes === 'object' ? sizesIn(processes).map((n) => ({ n })) : undefined;
  const sizes = sizesIn(faulty).flatMap((f) =>
    (typeof processes === 'object' ? sizesIn(processes) : [processes ?? f + 2])
      .filter((n) => n >= f + 2)
      .map((n) => ({ n, f })),
  );
  if (sizes.length === 0)
    throw usageError(
      'no size in this range has n ≥ f+2',
      'check each f by itself, or leave out -n to check n=f+2',
    );
  if (sizes.length > MAX_SIZES)
    throw usageError(
      `these ranges have ${sizes.length} sizes, but the limit is ${MAX_SIZES}`,
      'use a shorter range, or leave out -n to check n=f+2',
    );
  return sizes;
}

/** Says so if -n is too small for the end of the range of f, and returns that sentence. */
export async function noteOmittedSizes(
  context: Context,
  { faulty }: RangeOptions,
  sizes: readonly CheckedSize[] | undefined,
): Promise<string | undefined> {
  const largest = sizes?.at(-1)?.f;
  if (typeof faulty !== 'object' || largest === faulty.to) return undefined;
  const omission = `f > ${largest} is not checked, because a range of -f covers only n ≥ f+2`;
  await context.note(`note: ${omission}\n`);
  return omission;
}

/** A chain is usually written for one n, so it may fail for an n that nobody has typed. */
export async function noteImpliedProcesses(
  context: Context,
  { processes, faulty }: RangeOptions,
  { kind }: FoundProof<unknown>,
  reports: readonly CheckReport[],
): Promise<void> {
  const isImplied = kind === 'chain' && typeof faulty === 'object' && processes === undefined;
  if (isImplied && reports.some((it) => it.verdict === 'rejected'))
    await context.note('note: a range of -f implies n=f+2; add -n to check another size\n');
}

/** Parses a number of failures, or a range of them such as `1..8`. */
export function faultCountOrRange(text: string): number | SizeRange {
  const range = parseSizeRange(text);
  if (range === undefined && text.includes('..'))
    throw new InvalidValue('A range has a whole number at each end, as in 1..8.');
  if (range === undefined) return parseWholeNumber(text);
  const fault = sizeRangeFault(range, { from: 0, to: MAX_PROCESSES - 2 });
  if (fault) throw new InvalidValue(`${capitalize(fault)}.`);
  return range;
}

/** Parses a number of processes, or a range of them such as `3..20`. */
export function processCountOrRange(text: string): number | SizeRange {
  const range = parseSizeRange(text);
  if (range === undefined) return processCount(text);
  const fault = sizeRangeFault(range);
  if (fault) throw new InvalidValue(`${capitalize(fault)}.`);
  return range;
}

/** The options for one size. For a chain in text, the size asks nothing of the other fields. */
export function withSize(
  { processes: _, ...options }: OrByzantine<CheckOptions>,
  { n, f }: CheckedSize,
  found: FoundProof<unknown>,
): OrByzantine<CheckOptions> {
  const isText = found.kind === 'chain' && !found.file.input.isJson;
  const isRequired = !isText || options.faulty !== undefined;
  return {
    ...options,
    size: n,
    ...(isRequired && { processes: n }),
    ...(f !== undefined && { faulty: f }),
  };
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
