import { betweenChain } from '../../commands/chain/between-chain.js';
import { problemChain } from '../../commands/chain/problem-chain.js';
import { shortestChain } from '../../commands/chain/shortest-chain.js';
import { chainWithoutSearch } from '../../commands/chain/strategy-chain.js';
import { modelOf } from '../../commands/model/model-of.js';
import { withRequiredProblem } from '../../commands/model/question.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Failures } from '../../kernel/model/model.js';
import { FAILURES } from '../../model/failures/failure-kinds.js';
import { type IterableChain, iterable } from '../../similarity/chain/chain.js';
import { STRATEGY_NAMES } from '../../similarity/generate/strategy.js';
import { runToEnd } from '../../support/work.js';
import { assertOneOf, parsedOptions } from './command-options.js';
import { asConstructed } from './run-command.js';
import type { ModelSettings } from './settings.js';

export interface GenerateSettings extends ModelSettings {
  readonly n: number;
  readonly f: number;
  readonly failures?: Failures | undefined;
  /** The default is `textbook`. With `between`, it is `shortest` if the model is small enough. */
  readonly strategy?: 'textbook' | 'short' | 'shortest' | undefined;
  /** The ends of the chain, in place of α^0 and α^n. */
  readonly between?: readonly [from: string | Execution, to: string | Execution] | undefined;
}

/**
 * The chain that proves the lower bound, or one `between` two executions. Its steps are computed on
 * demand, as in `for (const { execution, witness } of chain)`, so it may have any length.
 * `countLinks(chain.derivation)` gives that length.
 * @throws CommandError if the options are invalid, or there is no such chain
 */
export function generate(options: GenerateSettings): IterableChain {
  const { n, f, failures, strategy, between, first } = options;
  assertOneOf('failures', failures, FAILURES);
  assertOneOf('strategy', strategy, [...STRATEGY_NAMES, 'shortest']);
  const parsed = parsedOptions(options);
  const model = withRequiredProblem(modelOf({ ...parsed, processes: n, faulty: f }), parsed);
  if (between) return iterable(runToEnd(betweenChain(model, between, { strategy, first })).chain);
  const constructed = chainWithoutSearch(model, parsed);
  if (constructed) return asConstructed(iterable(constructed), options);
  return iterable(runToEnd(model.problem ? problemChain(model, strategy) : shortestChain(model)));
}
