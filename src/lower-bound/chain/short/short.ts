import type { Model } from '../../../kernel/model/model.js';
import { allPropose } from '../../failures/omissions.js';
import { type IterableChain, iterable } from '../chain.js';
import type { Change, Lemma, Link } from '../derivation.js';
import { LEMMA_NAMES } from '../name.js';
import { notProvable, unbuilt } from '../provable.js';
import { Recursion } from './recursion.js';
import { bestSplit } from './split.js';

/**
 * A chain from α^0 to α^n that is much shorter than the textbook's, for any n, f and rounds ≤
 * min(f, n−2); for one round there is none that is shorter. A link changes as much as one correct
 * process does not notice, and all crashes are used (docs: short chains).
 * @throws RangeError where it builds no chain: ask `notBuilt` first
 */
export function short(model: Model): IterableChain {
  const refused = notProvable(model) ?? unbuilt('short', model);
  if (refused) throw new RangeError(refused.message);
  const { n, f, rounds } = model;
  const derivation =
    rounds === 0 ? withoutRounds(n) : new Recursion(bestSplit(n, f, rounds)).whole();
  return iterable({ model, start: allPropose(n, 0), derivation, ...LEMMA_NAMES });
}

/** Without any round, each process knows only its own input. */
function withoutRounds(n: number): Lemma {
  const all = Array.from(
    { length: n },
    (_, process): Change => ({ kind: 'input', process, from: 0, to: 1 }),
  );
  const links: readonly Link[] = [
    { kind: 'link', changes: all.slice(0, -1), witness: n - 1 },
    { kind: 'link', changes: all.slice(-1), witness: 0 },
  ];
  return { kind: 'lemma', title: 'α^0 to α^n', length: 2n, effect: all, parts: () => links };
}
