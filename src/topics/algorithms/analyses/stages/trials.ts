/*
 * Measures how often a randomised algorithm fails. A trial runs one execution with one value of the
 * common coin, a random number that all processes share.
 */

import type { Execution } from '../../../../kernel/model/execution.js';
import { at } from '../../../../similarity/chain/chain.js';
import { length } from '../../../../similarity/chain/derivation.js';
import { textbook } from '../../../../similarity/generate/textbook.js';
import { Random } from '../../../../support/random.js';
import { abbreviated, grouped } from '../../../../support/text/count.js';
import { AlgorithmFaultError } from '../../algorithm/fault.js';
import { CONSENSUS, counterexample, type Problem } from '../../algorithm/property.js';
import type { Unfit } from '../../engine/adversary/unfit.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { whyProofDoesNotApply } from './chain.js';
import type { ChainTrials, Trials } from './follow-up-results.js';

type Coins = Omit<Trials, 'failures'>;

/** Trials are run only along chains with at most this many links. */
const MAX_LINKS = 10_000;

/** The first numbers that the generator draws from a small seed are not well mixed. */
const WARM_UP = 16;

/**
 * Runs an execution once per coin. `coin` is the first coin that fails, or else the last coin.
 * @throws AlgorithmFaultError; RangeError unless `count` is a positive integer
 */
export function runTrials(
  given: Simulator,
  execution: Execution,
  problemIn: (simulator: Simulator) => Problem,
  { count, seed }: Coins,
): { readonly trials: Trials; readonly coin: number } {
  if (!Number.isInteger(count) || count < 1) throw new RangeError(`cannot run ${count} trials`);
  const random = new Random(seed);
  for (let i = 0; i < WARM_UP; i++) random.fraction();
  let [coin, failures] = [0, 0];
  let failing: number | undefined;
  const simulator = given.withCoin(() => coin);
  const problem = problemIn(simulator);
  for (let i = 0; i < count; i++) {
    coin = random.fraction();
    const outcome = simulator.run(execution);
    if (outcome.kind === 'faulty')
      throw new AlgorithmFaultError({
        ...(given.algorithm.usesCoin && { coin }),
        ...outcome.fault,
      });
    if (counterexample(outcome, problem) === undefined) continue;
    failures++;
    failing ??= coin;
  }
  return { trials: { count, seed, failures }, coin: failing ?? coin };
}

/**
 * Runs all executions of the chain with the same coins. Each coin fails in at least one of them, so
 * the worst failure rate is at least 1/(L+1) in every sample, not just on average.
 */
export function countTrials(
  simulator: Simulator,
  asked: Problem,
  { count, seed }: Coins,
): { readonly kind: 'passed'; readonly trials?: ChainTrials } | Unfit {
  const coins = { count, seed };
  const problem = { ...asked, properties: CONSENSUS.properties };
  if (whyProofDoesNotApply(simulator.algorithm.name, simulator.model, problem.agreement))
    return { kind: 'passed' };
  if (problem.agreement > 1) return { kind: 'unfit', reason: 'k-set agreement has no chain' };
  const chain = textbook(simulator.model);
  const links = length(chain.derivation);
  if (links > MAX_LINKS) {
    const reason =
      `the chain has ${abbreviated(links)} links and the limit for trials is ` +
      `${grouped(MAX_LINKS)} (use fewer rounds or processes)`;
    return { kind: 'unfit', reason };
  }
  const executionAt = (index: number) => at(chain, BigInt(index)).execution;
  const along = Array.from(
    { length: Number(links) + 1 },
    (_, index) => runTrials(simulator, executionAt(index), () => problem, coins).trials.failures,
  );
  const failures = Math.max(...along);
  const index = along.indexOf(failures);
  const worst = { index, execution: executionAt(index) };
  return { kind: 'passed', trials: { ...coins, failures, along, worst } };
}
