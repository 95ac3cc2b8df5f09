import { type Diagnostic, diagnosticOf } from '../../../input/diagnostic.js';
import { provableRounds } from '../../../lower-bound/chain/provable.js';
import { ordinaryExecution } from '../../../lower-bound/refute/overview.js';
import type { TooSlow } from '../../../lower-bound/refute/refutation.js';
import type { Method } from '../../../lower-bound/refute/refute.js';
import { runCommand } from '../../../present/refute/again.js';
import type { ProblemOptions } from '../../options/algorithm.js';
import { anySeed } from '../../options/random.js';
import { usageError } from '../../refusal.js';

export interface MethodOptions extends ProblemOptions {
  readonly exhaustive?: true | undefined;
  readonly random?: true | undefined;
  readonly seed?: number | undefined;
  readonly limit?: number | undefined;
  readonly trials?: number | undefined;
  readonly plot?: string | undefined;
}

/**
 * How to look for a counterexample; undefined if no option says it.
 * @throws Refusal for options that do not go together
 */
export function methodOf(options: MethodOptions): Method | undefined {
  const { exhaustive, random, seed = anySeed(), limit, trials, plot } = options;
  if (plot !== undefined && trials === undefined) throw usageError('--plot is for --trials');
  if (plot !== undefined && !/\.svg$/i.test(plot))
    throw usageError('--plot writes SVG', 'name a file such as plot.svg');
  if (trials !== undefined) return { kind: 'proof', trials, seed };
  if (options.seed !== undefined && !random)
    throw usageError('--seed is for --random and --trials');
  if (random) return { kind: 'random', limit: limit ?? 10_000, seed };
  if (exhaustive) return { kind: 'exhaustive', limit };
  if (limit !== undefined)
    throw usageError(
      '--limit is for --exhaustive and --random',
      'the proof leads to a counterexample in a few executions',
    );
  return undefined;
}

/** Why `--trials` has no chain to follow, and what to do instead. */
export function withoutChain(
  reference: string,
  { because, model, problem }: TooSlow,
  { trials }: MethodOptions,
): Diagnostic {
  const most = provableRounds(model);
  const cut = most > 0 && most < model.rounds && problem.agreement === 1;
  const run = runCommand(reference, {
    ...problem,
    properties: [],
    model,
    execution: ordinaryExecution(model),
  });
  return diagnosticOf(
    'bound.not-provable',
    undefined,
    `--trials counts failures along the chain of the proof, and cannot do so here: ${because}`,
    `leave out --trials to search for a counterexample${cut ? `, take -r ${most}` : ''}, or ` +
      `count in one execution: ${run} --trials ${trials}`,
  );
}
