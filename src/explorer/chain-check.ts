import { Checker } from '../kernel/chain/checker.js';
import type { Model } from '../kernel/model/model.js';
import { type Chain, type Step, stepsFrom } from '../similarity/chain/chain.js';
import { length } from '../similarity/chain/derivation.js';

/** The progress of a check. Potentially huge numbers are decimal strings. */
export interface CheckProgress {
  /** How many links were checked. */
  readonly checked: number;
  /** How many links the chain has. */
  readonly of: string;
  /** Whether every link is checked, rather than samples along the chain. */
  readonly isWhole: boolean;
  readonly isDone: boolean;
  /** The invalid link, if any. */
  readonly fault: string | undefined;
}

/** Chains with at most this many links are checked in full. */
const MAX_FULL_CHECK = 1_000_000n;

/** For longer chains, the number of samples to check and the number of links in each. */
const [SAMPLES, SAMPLE_LENGTH] = [200n, 50n];

/** The number of links between progress reports. */
const PROGRESS_INTERVAL = 2000;

/** Checks a chain with the kernel, either in full or in evenly spaced samples. */
export function* checkEveryLink(chain: Chain): Generator<CheckProgress> {
  const links = length(chain.derivation);
  if (links <= MAX_FULL_CHECK) return yield* checkSteps(chain.model, stepsFrom(chain), links);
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

/** Checks `links` links with the kernel. The first execution's witness is ignored. */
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
    if (checker.count % PROGRESS_INTERVAL === 0) yield progress(false);
  }
  yield progress(true);
}
