import { diagnosticOf } from '../../input/diagnostic.js';
import type { Model } from '../../kernel/model/model.js';
import type { Chain, Step } from '../../lower-bound/chain/chain.js';
import { chainFromSteps } from '../../lower-bound/chain/changes-between.js';
import { children, title } from '../../lower-bound/chain/derivation.js';
import { heading } from '../../lower-bound/chain/heading.js';
import { briefExecution } from '../../lower-bound/chain/notation.js';
import { textbookNameOf } from '../../lower-bound/chain/textbook-name.js';
import { describeModel } from '../../lower-bound/chain/variant.js';
import { hasMoreWitnesses } from '../../lower-bound/problem/deadline-witness.js';
import { shortestBetween } from '../../lower-bound/similarity-graph/between.js';
import type { Content } from '../../report/answer.js';
import { LimitReached } from '../../work.js';
import { chainText } from '../chain/chain-text.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import { performWithinLimit } from '../framework/perform.js';
import { modelOf, type OrByzantine } from '../options/model.js';
import { formatOf } from '../options/output.js';
import { withRequiredProblem } from '../options/problem.js';
import { parseEndpoint } from '../options/requirements.js';
import { FORMATS, type GenerateOptions } from './options.js';

/** The output of `generate --between`. */
export async function betweenText(
  context: Context,
  { failures, ...others }: OrByzantine<GenerateOptions>,
): Promise<Content> {
  if (failures === 'lying') throw usageError('--between does not support Byzantine failures');
  const options = { ...others, failures };
  const format = formatOf(FORMATS, options);
  if (format === 'coq' || format === 'proof' || format === 'proof-json')
    throw usageError(`--between cannot write the format ${format}`, 'use chain, json or ndjson');
  const model = withRequiredProblem(modelOf(options), options);
  return chainText(await chainBetween(context, model, options.between!), { ...options, format });
}

/** @throws CommandError if there is no chain, or the search reaches its limit */
async function chainBetween(
  context: Context,
  model: Model,
  texts: readonly string[],
): Promise<Chain> {
  if (texts.length !== 2)
    throw usageError(
      `--between takes two executions, but got ${texts.length}`,
      'quote an execution that contains spaces, as in --between "011 p0@1" 011',
    );
  if (hasMoreWitnesses(model))
    throw usageError(
      '--between does not search the links that uniform agreement and deadlines add',
      'leave out the problem; that chain is valid for every problem, but may be longer',
    );
  const [from, to] = texts.map((text) => parseEndpoint(text, '--between', 0, model)!);
  const search = shortestBetween(model, from!, to!);
  const steps = await performWithinLimit(context, { doing: 'searching' }, search);
  const size = describeModel(model);
  if (steps instanceof LimitReached) {
    const message = `too many executions to search for a chain for ${size}`;
    throw new CommandError(
      diagnosticOf('chain.too-large', undefined, message, 'use fewer processes or rounds'),
    );
  }
  if (steps) return namedChain(model, steps);
  const ends = `${briefExecution(from!)} to ${briefExecution(to!)}`;
  const message = `no chain connects ${ends} for ${size}`;
  throw new CommandError(
    diagnosticOf('chain.not-connected', undefined, message, 'allow more failures or fewer rounds'),
  );
}

/** A chain that calls each execution by its textbook name, or else by what its link changes. */
function namedChain(model: Model, steps: readonly Step[]): Chain {
  const chain = chainFromSteps(model, steps);
  const changes = ['start', ...children(chain.derivation).map(title)];
  const names = steps.map((it, i) => textbookNameOf(it.execution, model) ?? changes[i]!);
  return {
    ...chain,
    name: ([root]) => names[root!.index + 1]!,
    outline: ([root], link) => heading(names[link ? root!.index + 1 : 0]!),
  };
}
