import { betweenChain } from '../../commands/chain/between-chain.js';
import { problemChain } from '../../commands/chain/problem-chain.js';
import { shortestChain } from '../../commands/chain/shortest-chain.js';
import { chainWithoutSearch } from '../../commands/chain/strategy-chain.js';
import { usageError } from '../../commands/framework/command-error.js';
import { modelOf } from '../../commands/model/model-of.js';
import { withRequiredProblem } from '../../commands/model/question.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Failures } from '../../kernel/model/model.js';
import { type Chain, type NamedChain, withNamedSteps } from '../../similarity/chain/chain.js';
import { wrongCallMessage } from '../../support/input/wrong-call.js';
import { runToEnd } from '../../support/work.js';
import { withText } from './chain-string.js';
import { asConstructed } from './given-proof.js';
import { rethrow } from './options/program-words.js';
import { ownOptions, parsedOptions } from './options/read.js';
import { assertKnownOptions } from './options/unknown.js';
import type { ModelSettings, SharedSettings } from './settings.js';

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
 * demand, as in `for (const { execution, witness, name } of chain)`, so it may have any length.
 * `countLinks(chain.derivation)` gives that length, and `String(chain)` the text of its `.chain`
 * file.
 * @throws CommandError if the options are invalid, or there is no such chain
 */
export function generate(options: SharedSettings<GenerateSettings>): NamedChain {
  try {
    if (typeof options !== 'object' || options === null) {
      throw usageError(wrongCallMessage('generate'));
    }
    assertKnownOptions('generate', options);
    return chainFor(options);
  } catch (error) {
    return rethrow(error);
  }
}

function chainFor(options: SharedSettings<GenerateSettings>): NamedChain {
  const { between } = options;
  const own = ownOptions('generate', options);
  const parsed = parsedOptions('generate', own);
  const { processes = options.n, faulty = options.f, strategy, first } = parsed;
  const model = withRequiredProblem(modelOf({ ...parsed, processes, faulty }), parsed);

  if (between) {
    return printable(runToEnd(betweenChain(model, between, { strategy, first })).chain);
  }
  const constructed = chainWithoutSearch(model, parsed);
  if (constructed) {
    return asConstructed(printable(constructed), own);
  }
  return printable(runToEnd(model.problem ? problemChain(model, strategy) : shortestChain(model)));
}

function printable(chain: Chain): NamedChain {
  return withText(withNamedSteps(chain));
}
