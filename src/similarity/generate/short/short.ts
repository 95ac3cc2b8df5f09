import type { Model } from '../../../kernel/model/model.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { withRounds } from '../../../model/variant.js';
import { assertCall } from '../../../support/input/wrong-call.js';
import { type IterableChain, iterable } from '../../chain/chain.js';
import { flips } from '../../chain/change.js';
import type { Lemma, Link } from '../../chain/derivation.js';
import { LEMMA_NAMES } from '../../chain/name.js';
import { notProvable, whyNotBuildable } from '../provable.js';
import { Recursion } from './recursion.js';
import { bestSplit } from './split.js';

/**
 * Builds a chain from α^0 to α^n that is much shorter than the textbook chain, for rounds ≤ min(f,
 * n−2). For one round it is a shortest chain. Each link changes as much as it can without its
 * witness noticing, and all f crashes are used (see this folder's README).
 * @throws RangeError if there is no such chain; call `notBuilt` first
 */
export function short(given: Omit<Model, 'rounds'> & Partial<Model>): IterableChain {
  assertCall('shortChain', given?.n !== undefined);
  const model = withRounds(given);
  const refused = notProvable(model) ?? whyNotBuildable('short', model);
  if (refused) throw new RangeError(refused.message);
  const { n, f, rounds } = model;
  const derivation =
    rounds === 0 ? withoutRounds(n) : new Recursion(bestSplit(n, f, rounds)).whole();
  return iterable({ model, start: allPropose(n, 0), derivation, ...LEMMA_NAMES });
}

/** With zero rounds, each process knows only its own input. */
function withoutRounds(n: number): Lemma {
  const all = flips([...Array(n).keys()]);
  const links: readonly Link[] = [
    { kind: 'link', changes: all.slice(0, -1), witness: n - 1 },
    { kind: 'link', changes: all.slice(-1), witness: 0 },
  ];
  return { kind: 'lemma', title: 'α^0 to α^n', length: 2n, effect: all, parts: () => links };
}
