import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { crashRound, lossAt, type MessageSlot } from '../../model/failures/delivery.js';
import { withCrash, withMessageToggled } from '../../model/failures/edits.js';
import { executionKey } from '../../model/notation/same-execution.js';
import type { Work } from '../../support/work.js';
import { compare } from '../link/comparison.js';
import { linkReason } from '../link/link-reason.js';
import { LinkTest } from '../link/link-test.js';

/** The executions from one end of the search to some execution, by that execution's key. */
type Paths = Map<string, readonly Execution[]>;

/** The number of executions that are tried. */
const MAX_TRIED = 12_000;

/**
 * A shortest chain in which each link changes one input, one message or one crash that loses
 * nothing. Returns its executions, or undefined if it finds none with at most `maxLinks` links.
 * The search starts from both ends, and pauses for each execution that it tries. As in the
 * lecture, it removes the message to the highest receiver first, and restores that one last.
 * @param mayVisit restricts the executions in between
 */
export function* smallLinks(
  model: Model,
  ends: readonly [Execution, Execution],
  maxLinks: number,
  mayVisit: (execution: Execution) => boolean = () => true,
): Work<readonly Execution[] | undefined> {
  const search = new SmallLinkSearch(model, mayVisit);
  const sides = ends.map((it): Paths => new Map([[search.keyOf(it), [it]]]));
  const [forwards, backwards] = sides as [Paths, Paths];
  for (let links = 0; links < maxLinks; links++) {
    yield* search.extend(sides[links % 2]!, Math.floor(links / 2));
    const middle = [...forwards.keys()].find((it) => backwards.has(it));
    if (middle)
      return [...forwards.get(middle)!.slice(0, -1), ...backwards.get(middle)!.toReversed()];
  }
  return undefined;
}

class SmallLinkSearch {
  readonly #test: LinkTest;
  #tried = 0;

  constructor(
    readonly model: Model,
    readonly mayVisit: (execution: Execution) => boolean,
  ) {
    this.#test = new LinkTest(model);
  }

  keyOf(execution: Execution): string {
    return executionKey(execution, this.model.rounds);
  }

  /** Adds one link to each path that has this many. */
  *extend(paths: Paths, links: number): Work<void> {
    for (const path of [...paths.values()].filter((it) => it.length === links + 1))
      for (const next of this.#neighbours(path.at(-1)!)) {
        if (++this.#tried > MAX_TRIED) return;
        yield 0;
        if (this.#test.isLink(path.at(-1)!, next, undefined) !== true) continue;
        const key = this.keyOf(next);
        if (!paths.has(key) && this.mayVisit(next) && this.#isOneChange(path.at(-1)!, next))
          paths.set(key, [...path, next]);
      }
  }

  #isOneChange(before: Execution, after: Execution): boolean {
    const { changes } = linkReason(compare(this.model, before, after));
    return changes.reduce((sum, it) => sum + ('messages' in it ? it.messages.length : 1), 0) <= 1;
  }

  *#neighbours(execution: Execution): Generator<Execution> {
    const { rounds, values = 2 } = this.model;
    for (const [from, input] of execution.inputs.entries()) {
      for (let step = 1; step < values; step++)
        yield { ...execution, inputs: execution.inputs.with(from, (input + step) % values) };
      const crash = crashRound(execution, from);
      if (crash === rounds) yield withCrash(execution, from);
      for (let round = 1; round <= Math.min(rounds, crash); round++)
        for (const slot of slotsInOrder(execution, from, round))
          yield this.#toggled(execution, slot);
    }
  }

  /** A crash is spelled as in the textbook: it reaches only running processes, and not all. */
  #toggled(execution: Execution, slot: MessageSlot): Execution {
    const { from, round } = slot;
    const toggled = withMessageToggled(execution, slot, this.model);
    if (![execution, toggled].some((it) => crashRound(it, from) === round)) return toggled;
    const running = receivers(toggled, from, round);
    const reached = running.filter((to) => lossAt(toggled, { from, to, round }) !== 'crash');
    if (reached.length < running.length) return withCrash(toggled, from, round, reached);
    return withCrash(toggled, from, round < this.model.rounds ? round + 1 : undefined);
  }
}

function slotsInOrder(execution: Execution, from: number, round: number): readonly MessageSlot[] {
  const slots = receivers(execution, from, round).map((to) => ({ from, to, round }));
  const lost = slots.filter((slot) => lossAt(execution, slot));
  return [...slots.filter((slot) => !lossAt(execution, slot)).reverse(), ...lost];
}

function receivers(execution: Execution, from: number, round: number): readonly number[] {
  return [...execution.inputs.keys()].filter(
    (to) => to !== from && crashRound(execution, to) > round,
  );
}
