import type { Execution, Value } from '../../../../../kernel/model/execution.js';
import { statusesIn } from '../../../../../model/failures/fate.js';
import { forgeryTo } from '../../../../../model/failures/forgery.js';
import { faultyIn, withFailures } from '../../../../../model/failures/omissions.js';
import { summaryOf } from '../../../algorithm/property.js';
import { adversaryState } from '../forgeries/adversary-state.js';
import { follow, type Inboxes } from '../tables/follow.js';
import type { Product } from './layer.js';
import { isFaulty, type Member, memberOf, statusOf } from './members.js';
import { inputsAt, type PropertyChecker } from './property-checker.js';
import type { SearchSpace } from './space.js';

/**
 * Where an exhaustive search begins: at the initial configurations, or partway through a given
 * execution. See `product-search.ts` for products, members and tallies.
 */
export interface SearchOrigin {
  /** The number of rounds that are already over. */
  readonly round: number;
  /** @throws Misbehaviour */
  products(): readonly Product[];
  /** The execution up to `round` that reaches a configuration of the product with this tally. */
  executionTo(members: readonly Member[], tally: number): Execution;
}

/** Before the first round, with any inputs and any set of Byzantine processes. */
export function initialOrigin(space: SearchSpace, checker: PropertyChecker): SearchOrigin {
  const { tables, sets, adversary } = space;
  const { n, rounds } = tables.model;
  const membersOf = (p: number, input: Value): Member[] => {
    const kept = checker.keepsInputs ? input : 0;
    const correct = memberOf(tables.begin(p, input), 'correct', kept);
    // As with crashes, a process can only be faulty in a round.
    const mayForge = adversary.forging !== undefined && rounds > 0;
    return mayForge ? [correct, memberOf(tables.stopped(0), 'byzantine', kept)] : [correct];
  };
  return {
    round: 0,
    products: () =>
      checker.initialProducts.map((start) => ({
        sets: new Int32Array(n).map((_, p) =>
          sets.numberOf(inputsAt(start, p).flatMap((it) => membersOf(p, it))),
        ),
        tally: start.tally,
        messages: 0,
      })),
    executionTo(members, tally) {
      const start = checker.initialProducts.find((it) => it.tally === tally)!;
      const inputs = members.map(
        (member, p) => inputsAt(start, p).find((it) => membersOf(p, it).includes(member))!,
      );
      return withByzantine({ inputs, crashes: [] }, members);
    },
  };
}

/**
 * After `round` rounds of one execution. A process that has been correct so far may still turn out
 * to be Byzantine. This needs tables without symmetry.
 */
export function originAfter(
  { tables, sets, adversary, signatures }: SearchSpace,
  checker: PropertyChecker,
  {
    past,
    round,
    inboxes,
  }: { readonly past: Execution; readonly round: number; readonly inboxes: readonly Inboxes[] },
): SearchOrigin {
  const { inputs } = past;
  const mayForge = adversary.forging !== undefined;
  const statuses = statusesIn(past, mayForge ? 'byzantine' : 'omitting');
  const membersOf = (p: number): Member[] => {
    const [status, kept] = [statuses[p]!, checker.keepsInputs ? inputs[p]! : 0];
    if (mayForge && status !== 'correct') return [memberOf(tables.stopped(0), status, kept)];
    const byzantine = memberOf(tables.stopped(0), 'byzantine', kept);
    const local = follow(tables, p, inputs[p]!, inboxes[p]!.slice(0, round));
    return [memberOf(local, status, kept), ...(mayForge ? [byzantine] : [])];
  };
  const sentByCorrect = () =>
    inboxes
      .flatMap((it) => it.slice(0, round).flat())
      .filter(({ from }) => statuses[from] === 'correct')
      .map(({ message }) => tables.numberOfMessage(message));
  // A product's tally must cover the inputs that count, which depend on who is Byzantine.
  const products = () =>
    checker.initialProducts.flatMap((start) => {
      const lists = inputs.map((input, p) =>
        membersOf(p).filter(
          (it) => inputsAt(start, p).includes(input) || (mayForge && isFaulty(it)),
        ),
      );
      if (lists.some((it) => it.length === 0)) return [];
      const { isMessageLost } = summaryOf({ execution: past, decisions: [] });
      const tally = isMessageLost ? checker.tallyAfterLoss(start.tally) : start.tally;
      const known = adversaryState(signatures?.with(0, sentByCorrect()) ?? 0, false);
      return { sets: Int32Array.from(lists, (it) => sets.numberOf(it)), tally, messages: 0, known };
    });
  return { round, products, executionTo: (members) => withByzantine(past, members) };
}

/** Marks the Byzantine members, in case the execution ends before they forge anything. */
function withByzantine(execution: Execution, members: readonly Member[]): Execution {
  const faulty = faultyIn(execution);
  const marks = members.flatMap((it, p) =>
    statusOf(it) === 'byzantine' && !faulty.has(p) ? [forgeryTo(p, 1, [], () => undefined)] : [],
  );
  return withFailures(execution.inputs, execution.crashes, [
    ...(execution.omissions ?? []),
    ...marks,
  ]);
}
