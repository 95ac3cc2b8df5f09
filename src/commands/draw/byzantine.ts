import { type DrawnStep, single, strip } from '../../draw/model/picture.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Run } from '../../model/events/run.js';
import { unfold } from '../../model/events/unfold.js';
import { type AlgorithmModel, forgeriesIn } from '../../model/failures/adversary.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import { quotedNamed } from '../../model/notation/notation.js';
import { renderDiagnostic } from '../../report/diagnostic.js';
import { ringFacts } from '../../report/figure-content/facts.js';
import { hasBlanks } from '../../report/figure-content/hidden-parts.js';
import { visible } from '../../support/text/escape.js';
import { judgedWindowsOf, ringOf } from '../byzantine.js';
import { usageError } from '../framework/command-error.js';
import { SUBJECTS } from '../framework/declare/subjects.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import { assertChainDrawable } from '../framework/output/figure-limits.js';
import { algorithmModelOf, impliedProcesses } from '../model/model-of.js';
import { assertTextbookAnswers } from '../model/question.js';
import { type ExecutionArgument, parseArguments } from '../options/execution.js';
import { figureNames } from '../options/figure-names.js';
import { inferredModel } from '../options/inferred-model.js';
import type { DrawRequest } from './request.js';
import { blanksError, type Composition } from './stages.js';
import { namesIn, styleFor } from './style.js';
import { sourcesOf } from './subjects/written-executions.js';

/** Byzantine executions in the operands, or the Byzantine proof, which may be in a file. */
export type ByzantineInput =
  | { readonly kind: 'byzantine'; readonly form: 'executions' }
  | { readonly kind: 'byzantine'; readonly form: 'proof'; readonly file: InputFile | undefined };

/**
 * The branch of `draw` for Byzantine failures, which reads, checks and draws its input by itself.
 * Such input has no chain, so there is no part to select and no figure to choose.
 * @throws CommandError
 */
export async function composeByzantine(
  context: Context,
  input: ByzantineInput,
  request: DrawRequest,
): Promise<Composition> {
  const drawn =
    input.form === 'proof'
      ? await composeRing(context, input.file, request)
      : composeForgeries(context, request);
  if (request.figure === 'animation') {
    throw usageError('--animate requires a chain');
  }
  if (hasBlanks(request.style)) {
    throw blanksError();
  }
  return drawn;
}

/** Composes the proof that Byzantine agreement needs n > 3f, even from an invalid file. */
async function composeRing(
  context: Context,
  file: InputFile | undefined,
  { input, highlight, style }: DrawRequest,
): Promise<Composition> {
  const processes = input.processes ?? (file ? undefined : impliedProcesses(input.faulty));
  const checked = await judgedWindowsOf(context, { ...input, processes }, file);

  // The option itself has been rejected by now, but a suffix such as |p1 also sets a highlight.
  if (highlight !== undefined) {
    const [problem, hint] = SUBJECTS.windows;
    throw usageError(`--highlight ${problem}`, hint);
  }

  const picture = ringOf(checked, file?.name, figureNames({ ...style, first: input.first }));
  const { fault } = checked;
  if (fault) {
    await context.note((colours) => `${renderDiagnostic(fault, file?.name, colours)}\n`);
  }
  return { drawable: picture, facts: () => ringFacts(picture, fault === undefined) };
}

/**
 * Composes one or two executions with Byzantine processes. Without an algorithm, it is unknown
 * what a correct process would have sent, so two executions are shown without a relation.
 */
function composeForgeries(context: Context, request: DrawRequest): Composition {
  const { operands, input } = request;
  assertTextbookAnswers(input.question, 'an execution with Byzantine failures');
  context.assertApplicable('executions');
  if (operands.length > 2) {
    throw usageError(`cannot draw ${operands.length} Byzantine executions`, 'pass at most two');
  }
  if (request.figure === 'ends') {
    throw usageError('--ends requires a chain');
  }

  const parsed = parseArguments(operands, sourcesOf(operands), { ...input, failures: 'byzantine' });
  const model = byzantineModelOf(parsed, request);
  assertChainDrawable(model, parsed.length);

  const subject = { model, first: input.first };
  const names = namesIn(subject, request);
  const style = styleFor(subject, request);
  const steps = parsed.map(
    ({ execution }, i): DrawnStep => ({
      run: withForgedTexts(unfold(execution, model.rounds), execution),
      name: names.processes ? `execution ${i}` : quotedNamed(execution, names),
      relation: undefined,
      blank: style.blank,
    }),
  );

  const [only, second] = steps;
  const picture = only && !second ? single(only, style) : strip(steps, { ...style, marks: false });
  return { drawable: picture, facts: () => ({ executions: operands }) };
}

/** Returns a model that contains the executions. @throws CommandError if the options allow none */
function byzantineModelOf(
  parsed: readonly ExecutionArgument[],
  { input }: DrawRequest,
): AlgorithmModel {
  const executions = parsed.map(({ execution }) => execution);
  const [processes = 0, ...otherSizes] = executions.map(({ inputs }) => inputs.length);
  if (otherSizes.some((size) => size !== processes)) {
    throw usageError('the two executions have different numbers of processes');
  }

  // The number of rounds does not follow from f, so it is inferred even if f is given.
  const smallest = inferredModel(executions, { rounds: input.rounds, failures: 'byzantine' });
  const faulty = input.faulty ?? smallest.faulty;
  const model = algorithmModelOf({ ...smallest, faulty, processes });

  for (const { execution, errorAt } of parsed) {
    const fault = executionFault(model, execution);
    if (fault) {
      throw errorAt(fault, model);
    }
  }
  return model;
}

/** Labels each forged message with its text. */
function withForgedTexts(run: Run, execution: Execution): Run {
  const forgeries = new Map(
    forgeriesIn(execution).map(({ process, round, forged }) => [`${process} ${round}`, forged]),
  );
  const messages = run.messages.map((message) => {
    const text = forgeries.get(`${message.from} ${message.round}`)?.[message.to];
    return text === undefined ? message : { ...message, label: visible(text) };
  });
  return { ...run, messages };
}
