import { textLine } from '../../input/lines.js';
import type { Failures } from '../../kernel/model/model.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { length } from '../../lower-bound/chain/derivation.js';
import { type Excerpt, excerpt, type NumberedStep } from '../../lower-bound/chain/excerpt.js';
import type { CheckedChain } from '../../lower-bound/check/checked-chain.js';
import type { ChainPlace } from '../../lower-bound/check/places.js';
import { type ExcerptRequest, readExcerpt } from '../../lower-bound/check/read-excerpt.js';
import { failureFields } from '../../model/failures/adversary.js';
import { FAILURES, failuresOf } from '../../model/failures/failure-kinds.js';
import { FAILURE_SIGN, OMISSION_KINDS, OMISSION_SIGNS } from '../../model/failures/omissions.js';
import { formatNamed } from '../../model/notation/notation.js';
import { normalizeLine } from '../../text/lookalike.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import { assertChainDrawable, MAX_EXECUTIONS, tooManyExecutions } from '../framework/drawable.js';
import type { InputFile } from '../framework/input.js';
import { assertApplicable } from '../framework/option-rules.js';
import { perform } from '../framework/perform.js';
import { executionArgument } from '../options/execution.js';
import type { AlgorithmModelOptions } from '../options/model.js';
import { assertSameProblem, withRequiredProblem } from '../options/problem.js';
import { modelRequirements } from '../options/requirements.js';
import { placeName } from './named.js';
import type { DrawOptions, GivenOptions } from './options.js';
import { drawnNames } from './options.js';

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
  { name, input }: InputFile,
  { from, to }: Omit<ExcerptRequest, 'limit'>,
  options: DrawOptions,
): Promise<FileExcerpt> {
  const read = await readExcerpt(
    input,
    { from, to, limit: MAX_EXECUTIONS },
    {
      requirements: modelRequirements({ ...options, values: options.valueCount }),
      perform: (task, work) => perform(context, task, work),
    },
  );
  switch (read.kind) {
    case 'invalid':
      throw new CommandError(read.diagnostic, name);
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

function outOfRangeError(asked: ChainPlace, last: bigint): CommandError {
  if (typeof asked !== 'bigint')
    return usageError(
      `the chain has no execution ${placeName(asked)}`,
      `its executions have the indices 0 to ${last}`,
    );
  return usageError(`there is no execution ${asked}, because the chain ends at execution ${last}`);
}

/** Longer notation is too hard to read as a title. */
const MAX_NOTATION_LENGTH = 40;

/**
 * The executions on the command line, in the smallest model that contains them unless the
 * options specify another. An execution's comment is used as its name.
 */
export function givenExecutions(lines: readonly string[], options: GivenOptions): Excerpt {
  const parsed = lines.map((line) => textLine(line, 1));
  const texts = parsed.map((it) => it?.text ?? '');
  assertApplicable(options, 'executions');
  const size = smallestModel(
    texts.map((text) => normalizeLine(text, () => undefined)),
    options,
  );
  const read = texts.map((text, i) => {
    const source = texts.length === 1 ? 'the execution' : `execution ${i + 1}`;
    return { text, ...executionArgument(text, source, { ...size, first: options.first }) };
  });
  const model = withRequiredProblem(read[0]!.model, options);
  assertChainDrawable(model, read.length);
  if (read.some((it) => it.model.n !== model.n))
    throw usageError('the executions have different numbers of processes');
  const names = drawnNames(model, options);
  const isAsTyped = !options.first && !names.first;
  const notations = read.map((it) => (isAsTyped ? it.text : formatNamed(it.execution, names)));
  // Notation titles all executions or none, and has no place for the names of processes.
  const showsNotation =
    !names.processes && notations.every((it) => it.length <= MAX_NOTATION_LENGTH);
  const steps = read.map(({ execution }, i): NumberedStep => {
    const comment = parsed[i]?.comment?.trim();
    const name = comment || (showsNotation ? notations[i] : undefined);
    return { index: BigInt(i), execution, witness: undefined, name, isNotation: !comment };
  });
  return { model, steps };
}

/** Matches the start of a failure, such as `p0@1`, and captures its process and its round. */
const FAILURE = new RegExp(`p(\\d{1,4})${FAILURE_SIGN}(\\d{1,4})`, 'g');

/**
 * Fills in missing options with the smallest model that contains the executions. But if f counts
 * lost messages, it allows losing all of them, since diagrams do not show f.
 */
function smallestModel(
  texts: readonly string[],
  { faulty, rounds, valueCount, failures = weakestFailures(texts) }: GivenOptions,
): Omit<AlgorithmModelOptions, 'processes'> {
  const failureMatches = texts.map((text) => [...text.matchAll(FAILURE)]);
  const faultyCounts = failureMatches.map((matches) => new Set(matches.map((it) => it[1])).size);
  const failureRounds = failureMatches.flat().map((it) => Number(it[2]));
  const n = Math.min(...texts.map((text) => /\d+/.exec(text)?.[0].length ?? 1));
  const f = failuresOf(failureFields(failures)).blamesProcesses
    ? Math.max(...faultyCounts)
    : n * (n - 1);
  return {
    faulty: faulty ?? f,
    rounds: rounds ?? faulty ?? Math.max(1, ...failureRounds),
    failures,
    values: valueCount ?? Math.max(2, ...texts.map(valuesIn)),
  };
}

/** The weakest failure type that allows the message losses in all of these executions. */
function weakestFailures(texts: readonly string[]): Failures {
  const omitted = OMISSION_KINDS.filter((kind) =>
    texts.some((text) => text.includes(OMISSION_SIGNS[kind])),
  );
  const isEnough = (failures: Failures): boolean =>
    omitted.every((kind) => failuresOf({ failures }).omits.includes(kind));
  return omitted.length === 0 ? 'crash' : (FAILURES.find(isEnough) ?? FAILURES.at(-1)!);
}

/** The number of values that a model needs for these inputs. */
function valuesIn(text: string): number {
  return 1 + Math.max(...Array.from(/^\d*/.exec(text)?.[0] ?? '', Number));
}
