import type { CheckedChain } from '../../../proof/check/checked-chain.js';
import { evidenceOf } from '../../../proof/check/evidence.js';
import { type ReadExcerpt, readExcerpt } from '../../../proof/check/read-excerpt.js';
import { falseStepOf } from '../../../proof/faults/false-step.js';
import { fileVerdict } from '../../../proof/verdict/file-verdict.js';
import { nounOf, type TextNoun } from '../../../proof/verdict/goal.js';
import type { FinalVerdict } from '../../../proof/verdict/judge.js';
import { type ProofStatus, placeOf, proofStatus } from '../../../report/chain/status.js';
import { chainDecisions } from '../../../report/figure-content/chain-decisions.js';
import { brokenLink } from '../../../report/figure-content/chain-links.js';
import { hides } from '../../../report/figure-content/hidden-parts.js';
import type { Chain } from '../../../similarity/chain/chain.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { GrowingBuffer } from '../../../support/input/bytes.js';
import { type Input, openInput } from '../../../support/input/input.js';
import { MAX_LINE_BYTES } from '../../../support/input/lines.js';
import type { MissingChain } from '../../chain/described-chain.js';
import { fileGoal } from '../../check/goal.js';
import { usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { perform } from '../../framework/host/perform.js';
import { MAX_EXECUTIONS } from '../../framework/output/figure-limits.js';
import { assertSameProblem } from '../../model/question.js';
import { modelRequirements } from '../../options/requirements.js';
import { renumberingOf } from '../../proof/renumbering.js';
import { maySummarise, readingLimit, tooLongError } from '../file-limits.js';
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
 * @throws CommandError if they are out of range, or too many to keep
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
      throw tooLongError(read, request);
    case 'beyond-end':
      throw outOfRangeError(read.missing, read.last, read.labels);
    case 'reversed':
      throw usageError('--strip ends before it starts');
  }

  const { excerpt, checked } = read;
  const { model, steps } = excerpt;
  assertSameProblem(model, request.input.question);
  await noteAmbiguousPlaces(context, request, extentUpTo(steps.at(-1)?.index ?? 0n, model));

  const { reading } = proof.file.input;
  const verdict = await fileVerdict(await evidenceOf(checked), reading, fileGoal(proof.options));

  // The decision before the excerpt would appear out of nowhere in a single execution or link.
  const isRow = (request.selection?.arrangement ?? 'strip') === 'strip';
  return {
    kind: 'file',
    model,
    first: checked.first,
    excerpt: isRow ? excerpt : { ...excerpt, forced: undefined },
    checked,
    generated: maySummarise(request) ? await generatedOriginal(context, checked) : undefined,
    status: statusOf(excerpt, checked, verdict, request, nounOf(proof.options)),
  };
}

async function readSelection(
  context: Context,
  { file, options }: OpenProof,
  request: DrawRequest,
): Promise<ReadExcerpt> {
  const { from = 0n, to } = request.selection ?? {};
  const readFrom = (input: Input, extent?: ChainExtent): Promise<ReadExcerpt> =>
    readExcerpt(
      input,
      {
        from: resolvePlace(from, extent),
        to: to && resolvePlace(to, extent),
        ...readingLimit(request),
      },
      {
        requirements: modelRequirements(options),
        goal: fileGoal(options),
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

/** Recognises a saved proof that is too long to find its plan from its links. */
async function generatedOriginal(
  context: Context,
  checked: CheckedChain,
): Promise<Chain | undefined> {
  const { steps } = checked;
  if (checked.status !== 'proof' || steps.length <= MAX_EXECUTIONS) {
    return undefined;
  }

  const { matchGenerated } = await import('./match-generated.js');
  const task = { doing: 'compared', unit: 'executions', total: steps.length };
  return perform(context, task, matchGenerated(checked.model, steps));
}

/** Explains a file's first error as `check` does. */
async function explainError({
  diagnostic,
  checked,
}: Extract<ReadExcerpt, { kind: 'invalid' }>): Promise<MissingChain> {
  if (checked?.status !== 'rejected') {
    return { diagnostic };
  }

  const { firstErrorOf } = await import('../../../proof/advice/diagnosis.js');
  return {
    diagnostic: await firstErrorOf(checked, renumberingOf(checked)),
    falseStep: falseStepOf(checked.faulty),
  };
}

/** Says that a file is no finished proof, unless an invalid link in the figure shows that. */
function statusOf(
  excerpt: Excerpt,
  checked: CheckedChain,
  verdict: FinalVerdict,
  { style }: DrawRequest,
  noun: TextNoun,
): ProofStatus {
  const { status } = checked;
  const isEvident =
    status === 'rejected' && !hides(style, 'contents') && brokenLink(excerpt) !== undefined;
  if (isEvident) {
    return { name: status, note: '' };
  }

  const hasContradiction =
    status === 'unfinished' && chainDecisions(excerpt, {}).contradiction !== undefined;
  return proofStatus({ status, verdict }, { hasContradiction, at: placeOf(checked), noun });
}
