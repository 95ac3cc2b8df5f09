import type { CheckedChain } from '../../../proof/check/checked-chain.js';
import { type ReadExcerpt, readExcerpt } from '../../../proof/check/read-excerpt.js';
import { falseStepOf } from '../../../proof/faults/false-step.js';
import { figureStatusNote, placeOf } from '../../../report/chain/status.js';
import { chainDecisions } from '../../../report/figure-content/chain-decisions.js';
import { brokenLink } from '../../../report/figure-content/chain-links.js';
import { hides } from '../../../report/figure-content/hidden-parts.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { GrowingBuffer } from '../../../support/input/bytes.js';
import { type Input, openInput } from '../../../support/input/input.js';
import { MAX_LINE_BYTES } from '../../../support/input/lines.js';
import type { MissingChain } from '../../chain/described-chain.js';
import { usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { perform } from '../../framework/host/perform.js';
import {
  assertChainDrawable,
  MAX_EXECUTIONS,
  tooManyExecutions,
} from '../../framework/output/drawable.js';
import { assertSameProblem } from '../../model/question.js';
import { modelRequirements } from '../../options/requirements.js';
import { renumberingOf } from '../../proof/renumbering.js';
import {
  type ChainExtent,
  extentUpTo,
  noteAmbiguousPlaces,
  outOfRangeError,
  resolvePlace,
} from '../places.js';
import type { DrawRequest } from '../request.js';
import { isAmbiguous } from '../selection.js';
import type { FaultySubject, FileSubject, OpenProof } from './subject.js';

/**
 * Checks a chain file, and keeps the selected executions as they are written.
 * @throws CommandError if they are out of range, or do not fit in one figure
 */
export async function readChainFile(
  context: Context,
  proof: OpenProof,
  request: DrawRequest,
): Promise<FileSubject | FaultySubject> {
  const read = await readSelection(context, proof, request);
  switch (read.kind) {
    case 'invalid':
      return { kind: 'faulty', file: proof.file, ...(await explainError(read)) };
    case 'too-long':
      throw tooManyExecutions();
    case 'beyond-end':
      throw outOfRangeError(read.missing, read.last);
    case 'reversed':
      throw usageError('--strip ends before it starts');
  }

  const { excerpt, checked } = read;
  const { model, steps } = excerpt;
  assertSameProblem(model, request.input.question);
  assertChainDrawable(model, steps.length);
  await noteAmbiguousPlaces(context, request, extentUpTo(steps.at(-1)?.index ?? 0n, model));

  // The decision before the excerpt would appear out of nowhere in a single execution or link.
  const isRow = (request.selection?.arrangement ?? 'strip') === 'strip';
  return {
    kind: 'file',
    model,
    first: checked.first,
    excerpt: isRow ? excerpt : { ...excerpt, forced: undefined },
    checked,
    status: { name: checked.status, note: statusNoteFor(excerpt, checked, request) },
  };
}

async function readSelection(
  context: Context,
  { file, options }: OpenProof,
  { selection }: DrawRequest,
): Promise<ReadExcerpt> {
  const { from = 0n, to } = selection ?? {};
  const readFrom = (input: Input, extent?: ChainExtent): Promise<ReadExcerpt> =>
    readExcerpt(
      input,
      {
        from: resolvePlace(from, extent),
        to: to && resolvePlace(to, extent),
        limit: MAX_EXECUTIONS,
      },
      {
        requirements: modelRequirements(options),
        perform: (task, work) => perform(context, task, work),
      },
    );

  if (!isAmbiguous(from) && !isAmbiguous(to)) {
    return readFrom(file.input);
  }

  // Only the end of the file shows whether 100 is an index, so it may have to be read twice.
  const { reading } = file.input;
  const copy = new GrowingBuffer();
  const asIndices = await readFrom(await openInput(copyInto(copy, file.input), reading));
  if (asIndices.kind === 'beyond-end' && copy.length <= MAX_LINE_BYTES) {
    const extent = extentUpTo(asIndices.last, asIndices.model);
    return readFrom(await openInput(copy.bytes, reading), extent);
  }
  return asIndices;
}

/** Passes an input on, and copies it unless it is too long. */
async function* copyInto(copy: GrowingBuffer, input: Input): AsyncGenerator<Uint8Array> {
  for await (const chunk of input) {
    if (copy.length <= MAX_LINE_BYTES) {
      copy.add(chunk);
    }
    yield chunk;
  }
}

/** Explains a file's first error as `check` does. */
async function explainError({
  diagnostic,
  checked,
}: Extract<ReadExcerpt, { kind: 'invalid' }>): Promise<MissingChain> {
  if (checked?.status !== 'rejected') {
    return { diagnostic };
  }

  const { firstErrorOf } = await import('../../../proof/advice/advise.js');
  return {
    diagnostic: await firstErrorOf(checked, renumberingOf(checked)),
    falseStep: falseStepOf(checked.faulty),
  };
}

/** Says that a file is no finished proof, unless an invalid link in the figure shows that. */
function statusNoteFor(excerpt: Excerpt, checked: CheckedChain, { style }: DrawRequest): string {
  const isEvident =
    checked.status === 'rejected' && !hides(style, 'contents') && brokenLink(excerpt) !== undefined;
  if (isEvident) {
    return '';
  }

  const hasContradiction = chainDecisions(excerpt, {}).contradiction !== undefined;
  return figureStatusNote(checked.status, { hasContradiction, at: placeOf(checked) });
}
