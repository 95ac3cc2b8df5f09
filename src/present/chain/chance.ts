import type { Model } from '../../kernel/model/model.js';
import { count } from '../../words/count.js';
import { exactNumber } from '../../words/json.js';

/*
 * What the length L of a chain from α^0 to α^n says (docs: the similarity graph, what a length
 * means). Any chain gives the bounds. The shortest one gives the best bounds, but they are reached
 * only if validity is demanded in α^0 and α^n alone: a chain between other executions in which all
 * propose the same can be shorter.
 */

/** What any chain of this length says about randomised algorithms. */
export function chanceWords({ rounds }: Model, links: number | bigint): string {
  const share = links < 1e12 ? `1/${BigInt(links) + 1n}` : '1/(links+1)';
  return (
    `Every randomised algorithm of ${count(rounds, 'round')} fails in some execution with ` +
    `probability at least ${share}, if the failures are fixed before the coins are thrown.`
  );
}

export function chanceData(links: number | bigint): { readonly failsOneIn: number | string } {
  return { failsOneIn: exactNumber(BigInt(links) + 1n) };
}

/** What the length of a shortest chain says: a sentence per line. */
export function shortestWords(model: Model, links: number): readonly string[] {
  const apart = links === 2 ? '1' : `1/${links - 1}`;
  return [
    chanceWords(model, links),
    `In approximate agreement on [0, 1], two correct processes sometimes decide ${apart} apart ` +
      'or more.',
    ...(isExact(model)
      ? ['Both are exact with a common coin, if validity is demanded only where nothing fails.']
      : []),
  ];
}

export function shortestData(model: Model, links: number): object {
  const exactForWeakValidity = isExact(model);
  return {
    chance: { ...chanceData(links), exactForWeakValidity },
    approximateAgreement: { apartOneIn: links - 1, exactForWeakValidity },
  };
}

/** The algorithms that reach the bounds know only the inputs 0 and 1. */
function isExact({ values = 2 }: Model): boolean {
  return values === 2;
}
