import type { Execution } from '../../kernel/model/execution.js';
import { failureFields } from '../../model/failures/adversary.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { formatNamed } from '../../model/notation/notation.js';
import { textbookNameIn } from '../../model/notation/parse.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { CheckedChain } from '../../proof/check/checked-chain.js';
import type { ChainPlace } from '../../proof/check/places.js';
import {
  type ExcerptRequest,
  type ReadExcerpt,
  readExcerpt,
} from '../../proof/check/read-excerpt.js';
import { falseStepOf } from '../../proof/faults/false-step.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { length } from '../../similarity/chain/derivation.js';
import { type Excerpt, excerpt, type NumberedStep } from '../../similarity/chain/excerpt.js';
import { GrowingBuffer } from '../../support/input/bytes.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { type Input, openInput } from '../../support/input/input.js';
import { MAX_LINE_BYTES, textLine } from '../../support/input/lines.js';
import { count } from '../../support/text/count.js';
import type { MissingChain } from '../chain/described-chain.js';
import { type CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import type { InputFile } from '../framework/input/input.js';
import {
  assertChainDrawable,
  MAX_EXECUTIONS,
  tooManyExecutions,
} from '../framework/output/drawable.js';
import type { AlgorithmModelOptions } from '../model/model-of.js';
import { assertSameProblem, withRequiredProblem } from '../model/question.js';
import { modelFor, parseArguments } from '../options/execution.js';
import { inferredModel } from '../options/inferred-model.js';
import { modelRequirements } from '../options/requirements.js';
import { placeName } from './named.js';
import type { DrawOptions, GivenOptions } from './options.js';
import { drawnNames, placeIn } from './options.js';

/*
 * Gets the executions that `draw` shows from a generated chain, a file or the command line. An
 * excerpt is a sequence of consecutive executions of a chain.
 */

/**
 * The executions `from` to `to` of a generated chain.
 * @throws CommandError if they do not fit in one diagram
 */
export function generatedExcerpt(chain: Chain, from: bigint, to: bigint): Excerpt {
  const last = length(chain.derivation);
  if (to > last) throw outOfRangeError(to, last);
  assertChainDrawable(chain.model, Number(to - from) + 1);
  return excerpt(chain, from, to);
}

/** Executions from a file, and the result of checking the file. */
export interface FileExcerpt {
  readonly excerpt: Excerpt;
  readonly checked: CheckedChain;
}

/**
 * The executions `from` to `to` of a chain file.
 * @throws CommandError if the executions are out of range or do not fit in one diagram
 */
export async function fileExcerpt(
  context: Context,
  { input }: InputFile,
  { from, to }: Omit<ExcerptRequest, 'limit'>,
  options: DrawOptions,
): Promise<FileExcerpt | MissingChain> {
  const readFrom = (source: Input, chain?: Parameters<typeof placeIn>[1]): Promise<ReadExcerpt> =>
    readExcerpt(
      source,
      { from: placeIn(from, chain), to: to && placeIn(to, chain), limit: MAX_EXECUTIONS },
      {
        requirements: modelRequirements({ ...options, values: options.valueCount }),
        perform: (task, work) => perform(context, task, work),
      },
    );
  // Only the end of the file shows whether 100 is an index, so it may have to be read twice.
  const isAmbiguous = [from, to].some((place) => place && placeIn(place) !== place);
  const copy = new GrowingBuffer();
  let read = await readFrom(
    isAmbiguous ? await openInput(copied(input, copy), input.reading) : input,
  );
  if (read.kind === 'beyond-end' && isAmbiguous && copy.length <= MAX_LINE_BYTES)
    read = await readFrom(await openInput(copy.bytes, input.reading), read);
  switch (read.kind) {
    case 'invalid':
      return withCause(read.diagnostic, read.checked);
    case 'too-long':
      throw tooManyExecutions();
    case 'beyond-end':
      throw outOfRangeError(read.missing, read.last);
    case 'reversed':
      throw usageError('--strip ends before it starts');
    case 'excerpt':
      assertSameProblem(read.excerpt.model, options.question);
      assertChainDrawable(read.excerpt.model, read.excerpt.steps.length);
      return read;
  }
}

/** Passes an input on, and copies it unless it is too long. */
async function* copied(input: Input, copy: GrowingBuffer): AsyncGenerator<Uint8Array> {
  for await (const chunk of input) {
    if (copy.length <= MAX_LINE_BYTES) copy.add(chunk);
    yield chunk;
  }
}

/** Explains a file's first error as `check` does. */
async function withCause(
  diagnostic: Diagnostic,
  checked: CheckedChain | undefined,
): Promise<MissingChain> {
  if (checked?.status !== 'rejected') return { diagnostic };
  const { firstErrorOf } = await import('../../proof/advice/advise.js');
  return { diagnostic: await firstErrorOf(checked), falseStep: falseStepOf(checked.faulty) };
}

function outOfRangeError(asked: ChainPlace, last: bigint): CommandError {
  if (typeof asked !== 'bigint')
    return usageError(
      `the chain has no execution ${placeName(asked)}`,
      `its executions have the indices 0 to ${last}`,
    );
  return usageError(
    `there is no execution ${asked}, because the chain ends at execution ${last}`,
    `the chain has ${count(last, 'link')}, and link k leads to execution k`,
  );
}

/** Longer notation is too hard to read as a title. */
const MAX_NOTATION_LENGTH = 40;

/**
 * The executions on the command line, in the smallest model that contains them unless the
 * options specify another. An execution's comment is used as its name.
 */
export function givenExecutions(
  context: Context,
  lines: readonly string[],
  options: GivenOptions,
): Excerpt {
  const parsed = lines.map((line) => textLine(line, 1));
  const texts = parsed.map((it) => it?.text ?? '');
  context.assertApplicable('executions');
  const { rounds = options.faulty } = options;
  const read = parseArguments(texts, sourcesOf(texts), { ...options, rounds });
  const size = smallestModel(
    read.map((it) => it.execution),
    options,
  );
  const models = read.map((it) => modelFor(it, size));
  const model = withRequiredProblem(models[0]!, options);
  assertChainDrawable(model, read.length);
  if (models.some((it) => it.n !== model.n))
    throw usageError('the executions have different numbers of processes');
  const names = drawnNames(model, options);
  const isAsTyped = !options.first && !names.first;
  const notations = read.map((it) => (isAsTyped ? it.notation : formatNamed(it.execution, names)));
  // Notation titles all executions or none, and has no place for the names of processes.
  const showsNotation =
    !names.processes && notations.every((it) => it.length <= MAX_NOTATION_LENGTH);
  const steps = read.map(({ execution }, i): NumberedStep => {
    const own = textbookNameIn(texts[i]!) && textbookNameOf(execution);
    const comment = parsed[i]?.comment?.trim() || own;
    const name = comment || (showsNotation ? notations[i] : undefined);
    return { index: BigInt(i), execution, witness: undefined, name, isNotation: !comment };
  });
  return { model, steps, isList: true };
}

/** What diagnostics call the executions on the command line. */
export function sourcesOf(texts: readonly string[]): readonly string[] {
  return texts.map((_, i) => (texts.length === 1 ? 'the execution' : `execution ${i + 1}`));
}

/**
 * Fills in missing options with the smallest model that contains the executions. But if f counts
 * lost messages, it allows losing all of them, since diagrams do not show f.
 */
function smallestModel(
  executions: readonly Execution[],
  { faulty, rounds = faulty, valueCount: values, failures }: GivenOptions,
): Omit<AlgorithmModelOptions, 'processes'> {
  const smallest = inferredModel(executions, { rounds, values, failures });
  const n = Math.min(...executions.map((it) => it.inputs.length));
  const { blamesProcesses } = failuresOf(failureFields(smallest.failures!));
  return { ...smallest, faulty: faulty ?? (blamesProcesses ? smallest.faulty : n * (n - 1)) };
}
