import type { Shard } from '../../proof/check/shard/shard.js';
import type { Strategy } from '../../similarity/generate/strategy.js';
import type { ModelOptions } from '../model/model-of.js';
import type { QuestionOptions } from '../model/question.js';
import type { ExecutionOptions } from '../options/chain.js';

/** Everything that `generate` can write, the default first. */
export const FORMATS = ['chain', 'json', 'ndjson', 'coq', 'proof', 'proof-json'] as const;

export interface GenerateOptions extends ModelOptions, ExecutionOptions, QuestionOptions {
  readonly agreement?: number | undefined;
  readonly strategy: Strategy | 'shortest';
  readonly between?: readonly string[] | undefined;
  readonly first?: number | undefined;
  readonly firstProcess?: number | undefined;
  readonly shard?: Shard | undefined;
  readonly format?: (typeof FORMATS)[number] | undefined;
  readonly output: string;
}
