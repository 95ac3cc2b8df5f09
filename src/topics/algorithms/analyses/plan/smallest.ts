import { type Model, modelFault } from '../../../../kernel/model/model.js';
import type { Work } from '../../../../support/work.js';
import type { Refutation, Refuted } from './refutation.js';

/**
 * Finds the smallest n ≥ 2, and then the smallest f ≥ 1, for which `refuteAt` refutes an algorithm
 * that is already refuted in `model`.
 */
export function* smallestSize(
  model: Model,
  refuteAt: (n: number, f: number) => Work<Refutation>,
): Work<Pick<Refuted, 'smallest' | 'unsettled'>> {
  const unsettled: { n: number; f: number }[] = [];
  for (const { n, f } of sizesBelow(model)) {
    const result = yield* refuteAt(n, f);
    if (result.kind === 'refuted') return { smallest: result, unsettled };
    const isUnsupportedSize = result.kind === 'faulty' && result.fault.code === 'algorithm.size';
    const holds = result.kind === 'proven' || (result.kind === 'not-found' && result.isComplete);
    if (!holds && !isUnsupportedSize) unsettled.push({ n, f });
  }
  return { smallest: 'none', unsettled };
}

function* sizesBelow(model: Model): Generator<Model> {
  for (let n = 2; n <= model.n; n++)
    for (let f = Math.min(1, model.f); f <= (n === model.n ? model.f - 1 : model.f); f++) {
      if (modelFault({ ...model, n, f })) break;
      yield { ...model, n, f };
    }
}
