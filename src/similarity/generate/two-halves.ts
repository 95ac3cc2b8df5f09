import type { Omission } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { allPropose } from '../../model/failures/omissions.js';
import type { Chain } from '../chain/chain.js';
import { flips } from '../chain/change.js';
import { type Change, type Lemma, type Link, reverse } from '../chain/derivation.js';
import { LEMMA_NAMES } from '../chain/name.js';
import { titled } from '../chain/step-titles.js';

/**
 * The chain of 4r+2 links that rules out uniform agreement in r rounds with general omissions and
 * n ≤ 2f. The messages between two halves of the processes can be blamed on either half, and
 * uniform agreement binds the blamed half too, so the halves are the two generals. The chain drops
 * those messages from the last round to the first, changes the inputs of each half, and restores
 * them.
 */
export function twoHalvesChain(model: Model): Chain {
  const { n, rounds } = model;
  const all = Array.from({ length: n }, (_, p) => p);
  const halves = [all.filter((p) => 2 * p < n), all.filter((p) => 2 * p >= n)] as const;
  const last = 2 * rounds;

  /** Cut i drops the messages that half i mod 2 sends in its round. */
  const roundOf = (cut: number): number => rounds - Math.floor(cut / 2);
  /** By default, the half that is blamed is the witness of the last cut. */
  const omissions = (cuts: number, blamed = (cuts + 1) % 2): readonly Omission[] =>
    Array.from({ length: cuts }, (_, cut) => cut).flatMap((cut) => {
      const kind = cut % 2 === blamed ? 'send' : 'receive';
      const [round, peers] = [roundOf(cut), halves[1 - blamed]!];
      return halves[blamed]!.map((process): Omission => ({ process, round, kind, peers }));
    });
  const change = (from: readonly Omission[], to: readonly Omission[]): readonly Change[] =>
    from.length + to.length === 0 ? [] : [{ kind: 'omissions', from, to }];

  const cut = (i: number): Link => ({
    kind: 'link',
    changes: change(omissions(i), omissions(i + 1)),
    witness: halves[i % 2]![0]!,
    ...titled({
      kind: 'lose',
      senders: halves[i % 2]!,
      receivers: halves[(i + 1) % 2]!,
      round: roundOf(i),
    }),
  });
  const partition: Lemma = {
    kind: 'lemma',
    title: 'separate the two halves',
    length: BigInt(last),
    effect: change([], omissions(last)),
    until: (i) => change([], omissions(i)),
    parts: () => ({ length: last, at: cut, links: () => 1n }),
  };
  /** The half whose inputs change is blamed before the link, so the other half is correct. */
  const flip = (half: number): Link => ({
    kind: 'link',
    changes: [...flips(halves[half]!), ...change(omissions(last, half), omissions(last, 1 - half))],
    witness: halves[1 - half]![0]!,
    ...titled({ kind: 'propose', processes: halves[half]!, value: 1 }),
  });

  const bothFlips = [flip(1), flip(0)];
  const derivation: Lemma = {
    kind: 'lemma',
    title: 'α^0 to α^n: two halves',
    length: BigInt(2 * last + 2),
    effect: flips(all),
    parts: () => (rounds === 0 ? bothFlips : [partition, ...bothFlips, reverse(partition)]),
  };
  return { model, start: allPropose(n, 0), derivation, ...LEMMA_NAMES };
}
