import { unpackDecision } from '../tables/packed-decision.js';
import type { Product } from './layer.js';
import { isFaulty, localOf, type Member } from './members.js';
import type { CheckContext } from './property-checker.js';

/**
 * A configuration of the product (see `product-search.ts`) in which a correct process decides after
 * its deadline. More failures never mean an earlier deadline, so it is enough to try the
 * configuration with the fewest failures in which every correct process decides as late as it can.
 * @param deadline the round by which to decide with 0, 1, … faulty processes
 */
export function findMissedDeadline(
  product: Product,
  deadline: readonly number[],
  { maxFaulty, tables, sets }: CheckContext,
): readonly Member[] | undefined {
  const roundOf = (member: Member): number =>
    isFaulty(member) ? -1 : (unpackDecision(tables.decisionOf(localOf(member)))?.round ?? 0);
  const latest = Array.from(product.sets, (set) =>
    sets.members(set).reduce((a, b) => (roundOf(b) > roundOf(a) ? b : a)),
  );
  const faulty = latest.filter(isFaulty).length;
  const due = faulty <= maxFaulty ? deadline[faulty] : undefined;
  return due !== undefined && latest.some((member) => roundOf(member) > due) ? latest : undefined;
}
