import type { Command, OptionValues } from '@commander-js/extra-typings';
import type { Model } from '../../kernel/model/model.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { notBuilt, STRATEGIES, type Strategy } from '../../similarity/generate/strategy.js';
import { CommandError } from '../framework/command-error.js';
import { option } from '../framework/declare/option.js';
import { ALWAYS_WHOLE } from '../framework/declare/subjects.js';
import { modelArguments } from './model.js';
import { parseBigInt } from './number.js';

/** Which executions of a chain to write, and whether to include their names. */
export interface ExecutionOptions {
  readonly from?: bigint | undefined;
  readonly count?: bigint | undefined;
  readonly names?: boolean | undefined;
}

/** Adds the options that choose some executions of a chain, and whether they have names. */
export function withExecutions<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  return command
    .addOption(
      option('--from <index>', 'start at this execution (0 is the first)', {
        group: 'chain',
        notFor: ALWAYS_WHOLE,
      }).argParser(parseBigInt),
    )
    .addOption(
      option('--count <executions>', 'number of executions to write (default: all)', {
        group: 'chain',
        notFor: ALWAYS_WHOLE,
      }).argParser(parseBigInt),
    )
    .addOption(
      option('--names', 'name every execution (default, except for ndjson)', {
        group: 'chain',
        notFor: ['simplices', 'windows'],
      }),
    )
    .addOption(option('--no-names', 'omit execution names', { group: 'chain' }));
}

/** Builds a strategy's chain. @throws CommandError if the strategy has no chain in this model */
export function chainFor(strategy: Strategy, model: Model): Chain {
  assertBuilt(strategy, model);
  return STRATEGIES[strategy](model);
}

/** @throws CommandError if the strategy builds no chain in this model */
export function assertBuilt(strategy: Strategy | 'shortest', model: Model): void {
  const whyNotBuilt = notBuilt(strategy, model);
  if (whyNotBuilt === undefined) return;
  const needsSearch = notBuilt('textbook', model) && !notBuilt('shortest', model);
  const hint = `search with "sameview generate ${modelArguments(model)} --strategy shortest"`;
  throw new CommandError(needsSearch ? { ...whyNotBuilt, hint } : whyNotBuilt);
}
