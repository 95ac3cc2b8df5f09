import { type Model, modelFault } from '../../../../kernel/model/model.js';
import type { Work } from '../../../../support/work.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import type { Refutation, SystemSize } from './refutation.js';

/** Each try also runs a sample and checks the module, so their number is limited as well. */
const MAX_TRIES = 10;

/** Each try has this many times the processes of the last, and at least one more. */
const GROWTH = 1.15;

/**
 * A smaller size for which a short search is complete, to suggest when `model` is out of reach. It
 * raises f first, with few processes, because more failures expose more bugs. Then it raises n.
 * @param refuteAt runs a short search
 * @param minValues the number of input values to fall back on if no size is small enough
 */
export function* provableSize(
  model: Model,
  refuteAt: (size: SystemSize) => Work<Refutation>,
  minValues = 2,
): Work<SystemSize | undefined> {
  const prober = new Prober(model, refuteAt);
  let best: SystemSize | undefined;
  for (let f = Math.min(1, model.f); f <= model.f; f++) {
    const found = yield* prober.firstProven(Math.max(f + 2, best?.n ?? 0), f);
    if (!found) break;
    best = found;
  }
  for (
    let found = best;
    found;
    found = yield* prober.firstProven(Math.ceil(found.n * GROWTH), found.f)
  )
    best = found;
  if (best || (model.values ?? 2) <= minValues) return best;
  const fewer = { values: minValues };
  const refuteWithFewer = (size: SystemSize) => refuteAt({ ...size, ...fewer });
  // With fewer values, the requested n is worth a try too.
  const found = yield* provableSize(
    { ...model, ...fewer, n: model.n + 1 },
    refuteWithFewer,
    minValues,
  );
  return found && { ...found, ...fewer };
}

class Prober {
  #tries = 0;

  constructor(
    readonly model: Model,
    readonly refuteAt: (size: SystemSize) => Work<Refutation>,
  ) {}

  /** The first size from `minN` on at which the algorithm holds. It may not be meant for fewer. */
  *firstProven(minN: number, f: number): Work<SystemSize | undefined> {
    const maxN = f < this.model.f ? this.model.n : this.model.n - 1;
    for (let n = minN; n <= maxN && this.#tries < MAX_TRIES; n++) {
      const model = { ...this.model, n, f };
      if (modelFault(model) || adversaryOf(model).impossibility) continue;
      const result = yield* this.refuteAt({ n, f });
      if (result.kind === 'faulty' && result.fault.code === 'algorithm.size') continue;
      this.#tries++;
      if (result.kind !== 'refuted') return isComplete(result) ? { n, f } : undefined;
    }
    return undefined;
  }
}

function isComplete(result: Refutation): boolean {
  if (result.kind !== 'not-found') return result.kind === 'proven';
  return result.isComplete === true || result.isCompleteForCoins === true;
}
