import type { Model } from '../../kernel/model/model.js';
import type { Chain } from '../chain/chain.js';
import { crashChange, type Lemma, type Link, type Parts, reverse } from '../chain/derivation.js';
import { PATH_NAMES } from '../chain/name.js';
import { named } from '../chain/step-action.js';
import { titled } from '../chain/step-titles.js';
import { chainOfTurns, TextbookLemmas } from './crash-chain.js';
import { TextbookLengths } from './textbook-lengths.js';

/**
 * Keidar and Rajsbaum's chain from α^0 to α^n: with uniform agreement and f ≥ e+2, the executions
 * with up to e crashes cannot all decide by round e+1. It is the textbook chain for e+1 rounds,
 * except where that would silence a process in round e+1.
 */
export function earlyUniformChain(model: Model, e: number): Chain {
  const recursion = new EarlyUniformLemmas(model.n, e + 1);
  const chain = chainOfTurns(model, (i) => recursion.turn(i), PATH_NAMES);
  const title = `α^0 to α^n: uniform agreement needs e+2 rounds (e=${e})`;
  return {
    ...chain,
    derivation: { ...(chain.derivation as Lemma), ...titled(named(() => title)) },
  };
}

/**
 * If the deadline is the last round, one link hides what p knows before it: p reaches only q, which
 * must decide and then crashes. Uniform agreement makes the others follow q's decision.
 * Silencing p instead would take one crash more than the deadline covers, whereas q sees at most e.
 */
class EarlyUniformLemmas extends TextbookLemmas {
  constructor(n: number, rounds: number) {
    super(n, rounds, new EarlyUniformLengths(rounds));
  }

  protected override unnoticed(
    link: Link,
    p: number,
    round: number,
    alive: readonly number[],
  ): Parts {
    if (round !== this.rounds) return super.unnoticed(link, p, round, alive);
    const [q, witness = 1] = alive.filter((it) => it !== p);
    const hiding = hide(p, q!, round);
    return [hiding, { ...link, witness }, reverse(hiding)];
  }
}

class EarlyUniformLengths extends TextbookLengths {
  override unnoticed(round: number, alive: number): bigint {
    return round === this.rounds ? 3n : super.unnoticed(round, alive);
  }
}

function hide(p: number, q: number, round: number): Lemma {
  const changes = [
    crashChange(p, undefined, { process: p, round, reaches: [q] }),
    crashChange(q, undefined, { process: q, round: round + 1, reaches: [] }),
  ];
  const title = titled({ kind: 'hide', process: p, behind: q });
  const link: Link = {
    kind: 'link',
    changes,
    witness: q,
    ...titled({ kind: 'leave', process: q }),
  };
  return { kind: 'lemma', ...title, length: 1n, effect: changes, parts: () => [link] };
}
