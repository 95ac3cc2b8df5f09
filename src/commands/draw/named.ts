import type { Chain } from '../../lower-bound/chain/chain.js';
import type { Excerpt } from '../../lower-bound/chain/excerpt.js';
import { namedExecution } from '../../lower-bound/chain/named-execution.js';
import { parseTextbookName } from '../../lower-bound/chain/textbook-name.js';
import { visible } from '../../text/escape.js';
import { usageError } from '../framework/command-error.js';
import { assertChainDrawable } from '../framework/drawable.js';
import { assertOneOrTwo } from './excerpt.js';
import type { SelectionOptions } from './options.js';

/**
 * The executions of a generated chain that have these names, such as α_1^2.
 * @throws CommandError for any other argument
 */
export function namedExcerpt(
  chain: Chain,
  names: readonly string[],
  options: SelectionOptions,
): Excerpt {
  const { model } = chain;
  const steps = names.map((text) => {
    const step = namedExecution(chain, parseTextbookName(text)!);
    if (step === undefined)
      throw usageError(`this chain has no execution ${visible(text)}`, namesIn(chain));
    return step;
  });
  assertOneOrTwo(names, options);
  assertChainDrawable(model, steps.length);
  return { model, steps };
}

function namesIn(chain: Chain): string {
  const { n } = chain.model;
  const has = (i: number, j: number): boolean => !!namedExecution(chain, { letter: 'α', i, j });
  if (has(0, 1)) return `use α^0 to α^${n}, or α_j^i or β_j^i with i and j up to ${n - 1}`;
  const ends = has(1, 0) ? `α^0 to α^${n}` : `α^0 or α^${n}`;
  return `use ${ends}, or --at with a position; only the one-round crash chain has α_j^i and β_j^i`;
}
