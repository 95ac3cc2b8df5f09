import { Checker } from '../kernel/chain/checker.js';
import type { Model } from '../kernel/model/model.js';
import { type Chain, type Step, stepsFrom } from '../lower-bound/chain/chain.js';
import { length } from '../lower-bound/chain/derivation.js';

/** How far a check is. Numbers that can be long are their digits. */
export interface CheckProgress {
  /** How many links were checked. */
  readonly checked: number;
  /** How many links the chain has. */
  readonly of: string;
  /** Every link is checked, not only samples all along the chain. */
  readonly isWhole: boolean;
  readonly isDone: boolean;
  /** The link that does not hold. */
  readonly fault: string | undefined;
}

/** Chains of at most this many links are checked as a whole. */
const WHOLE = 1_000_000n;

/** Of a longer chain, this many samples of this many links are checked. */
const [SAMPLES, SAMPLE_LENGTH] = [200n, 50n];

/** The progress is told after this many links. */
const BATCH = 2000;

/** Lets the kernel check a chain: all of it, or samples that are spread evenly over it. */
export function* checkChain(chain: Chain): Generator<CheckProgress> {
  const links = length(chain.derivation);
  if (links <= WHOLE) return yield* checkSteps(chain.model, stepsFrom(chain), links);
  const state = { of: String(links), isWhole: false, isDone: false, fault: undefined };
  let checked = 0;
  for (let i = 0n; i < SAMPLES; i++) {
    const from = ((links - SAMPLE_LENGTH) * i) / (SAMPLES - 1n);
    const sample = [...checkSteps(chain.model, stepsFrom(chain, from), SAMPLE_LENGTH)].at(-1)!;
    checked += sample.checked;
    if (sample.fault !== undefined) {
      const fault = String(from + BigInt(sample.fault));
      return yield { ...state, checked, isDone: true, fault };
    }
    yield { ...state, checked, isDone: i === SAMPLES - 1n };
  }
}

/** Lets the kernel check this many links. The witness of the first execution does not matter. */
export function* checkSteps(
  model: Model,
  steps: Iterable<Step>,
  links: bigint,
): Generator<CheckProgress> {
  const checker = new Checker(model);
  const progress = (isDone: boolean, fault?: string): CheckProgress => {
    const checked = Math.max(0, checker.count - 1);
    return { checked, of: String(links), isWhole: true, isDone, fault };
  };
  for (const { execution, witness } of steps) {
    const rejection = checker.push(execution, checker.count === 0 ? undefined : witness);
    if (rejection !== undefined) return yield progress(true, String(checker.count));
    if (checker.count > links) break;
    if (checker.count % BATCH === 0) yield progress(false);
  }
  yield progress(true);
}
