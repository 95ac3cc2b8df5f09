import { type DrawnStep, type Picture, single, strip } from '../../draw/model/picture.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Run } from '../../model/events/run.js';
import { unfold } from '../../model/events/unfold.js';
import { forgeriesIn } from '../../model/failures/adversary.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import { quotedNamed } from '../../model/notation/notation.js';
import { visible } from '../../support/text/escape.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { assertChainDrawable } from '../framework/output/drawable.js';
import { algorithmModelOf } from '../model/model-of.js';
import { parseArguments } from '../options/execution.js';
import { highlightedProcess } from '../options/highlight.js';
import { inferredModel } from '../options/inferred-model.js';
import { sourcesOf } from './excerpt.js';
import type { DrawOptions } from './options.js';
import { drawnNames } from './options.js';

/**
 * Draws one or two executions with Byzantine processes. Without an algorithm, it is unknown what a
 * correct process would have sent, so two executions are shown without a relation between them.
 */
export function byzantinePicture(
  context: Context,
  texts: readonly string[],
  options: Omit<DrawOptions, 'failures'>,
): Picture {
  context.assertApplicable('executions');
  if (texts.length > 2)
    throw usageError(`cannot draw ${texts.length} Byzantine executions`, 'pass at most two');
  if (options.ends) throw usageError('--ends requires a chain');
  const read = parseArguments(texts, sourcesOf(texts), { ...options, failures: 'byzantine' });
  const executions = read.map(({ execution }) => execution);
  const { faulty, rounds } = options;
  // The number of rounds does not follow from f, so it is inferred even if f is given.
  const size = inferredModel(executions, { rounds, failures: 'byzantine' });
  const processes = executions[0]!.inputs.length;
  if (executions.some(({ inputs }) => inputs.length !== processes))
    throw usageError('the two executions have different numbers of processes');
  const model = algorithmModelOf({ ...size, faulty: faulty ?? size.faulty, processes });
  for (const { execution, errorAt } of read) {
    const fault = executionFault(model, execution);
    if (fault) throw errorAt(fault, model);
  }
  assertChainDrawable(model, read.length);
  const names = drawnNames(model, options);
  const steps = executions.map(
    (execution, i): DrawnStep => ({
      run: withForgedTexts(unfold(execution, model.rounds), execution),
      name: names.processes ? `execution ${i}` : quotedNamed(execution, names),
      relation: undefined,
      blank: options.blank,
    }),
  );
  const style = { ...options, names, highlight: highlightedProcess(options, processes) };
  return steps.length === 1 ? single(steps[0]!, style) : strip(steps, { ...style, marks: false });
}

function withForgedTexts(run: Run, execution: Execution): Run {
  const forged = new Map(
    forgeriesIn(execution).map((it) => [`${it.process} ${it.round}`, it.forged]),
  );
  const messages = run.messages.map((message) => {
    const text = forged.get(`${message.from} ${message.round}`)?.[message.to];
    return text === undefined ? message : { ...message, label: visible(text) };
  });
  return { ...run, messages };
}
