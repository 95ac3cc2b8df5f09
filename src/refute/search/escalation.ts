/*
 * The searches that lead to a verdict about Byzantine processes, from cheap to expensive. Any
 * forged message gives a real counterexample, but a proof only covers the messages that its search
 * has tried. So each search that succeeds widens the scope, and the last one is reported.
 */

import type { Execution } from '../../kernel/model/execution.js';
import { forgeOf, hasSignatures } from '../../lower-bound/failures/adversary.js';
import type { Work } from '../../work.js';
import { SECOND_OF_WORK } from '../runtime/work-meter.js';
import type { Exhausted } from './extent.js';
import type { Menus } from './forgeries/menus.js';
import { OWN_MESSAGES, type Repertoire } from './forgeries/repertoire.js';
import { damagedMessages } from './forgeries/scope.js';
import type { TableContext } from './tables/step-tables.js';

type Search = (repertoire: Repertoire) => Work<Exhausted>;

/** Shares of the limit: up to which mixtures are added, and for a search that can only refute. */
const SHARE = { mixtures: 0.25, attack: 0.5 };

/** A search without a limit takes its shares from this much work. */
const MOST_SHARED = 80 * SECOND_OF_WORK;

const WHOLE_MESSAGES: Repertoire = { sources: 'whole', mostGrowth: 1 };

/** An adversary that only replayed whole messages could not sign for its own processes. */
const SIGNED_MESSAGES: Repertoire = { sources: 'whole', mostGrowth: Number.POSITIVE_INFINITY };

/** Searches with the messages that the model's `forge` selects. All searches share their steps. */
export function* withForgeries(search: Search, context: TableContext): Work<Exhausted> {
  const { model } = context;
  if (forgeOf(model) === 'own' || model.f === 0 || model.rounds === 0)
    return yield* search(OWN_MESSAGES);
  const escalation = new Escalation(search, context);
  const result = yield* hasSignatures(model) ? escalation.signed() : escalation.unsigned();
  if (result.kind !== 'passed' || forgeOf(model) !== 'malformed') return result;
  const { menus } = result;
  return yield* search({ ...menus[0]!.space.repertoire, damaged: damagedMessages(menus) });
}

class Escalation {
  /** An execution in which the algorithm throws, once it is known that own messages cause none. */
  #leftOut: Execution | undefined;

  constructor(
    readonly search: Search,
    readonly context: TableContext,
  ) {}

  *unsigned(): Work<Exhausted> {
    const { meter } = this.context;
    const whole = yield* this.#tolerating(WHOLE_MESSAGES);
    if (whole.kind === 'limit' && whole.menus.some(exceedsOwn)) {
      // A bug that an equivocation exposes should be found even if a proof is out of reach.
      meter.limit = meter.spent + this.#share('attack');
      const own = yield* this.search(OWN_MESSAGES);
      return isFinding(own) ? own : whole;
    }
    if (whole.kind !== 'passed') return whole;
    const allowed = this.#share('mixtures') - meter.spent;
    const mostGrowth = 1 + allowed / meter.spent;
    if (!whole.menus.some((it) => it.growth() > 1 && it.growth() <= mostGrowth)) return whole;
    const mixed = yield* meter.within(allowed, this.#tolerating({ sources: 'whole', mostGrowth }));
    return mixed === undefined || mixed.kind === 'limit' ? whole : mixed;
  }

  *signed(): Work<Exhausted> {
    const { meter, model } = this.context;
    const sparse = { ...SIGNED_MESSAGES, isSparse: true, skipsExceptions: true };
    const attack = model.f > 1 && (yield* meter.within(this.#share('attack'), this.search(sparse)));
    return attack && isFinding(attack) ? attack : yield* this.#tolerating(SIGNED_MESSAGES);
  }

  #share(purpose: keyof typeof SHARE): number {
    return SHARE[purpose] * Math.min(this.context.meter.limit, MOST_SHARED);
  }

  /** Leaves out the executions with an exception, unless a process's own messages can cause one. */
  *#tolerating(repertoire: Repertoire): Work<Exhausted> {
    if (this.#leftOut === undefined) {
      const strict = yield* this.search(repertoire);
      const mayLeaveOut = forgeOf(this.context.model) !== 'malformed';
      if (strict.kind !== 'unfit' || !strict.isThrown || !mayLeaveOut) return strict;
      const own = yield* this.search(OWN_MESSAGES);
      if (own.kind !== 'passed') return own;
      this.#leftOut = strict.execution;
    }
    const result = yield* this.search({ ...repertoire, skipsExceptions: true });
    return result.kind === 'passed' ? { ...result, leftOut: this.#leftOut } : result;
  }
}

function isFinding(result: Exhausted): boolean {
  return result.kind === 'broken' || (result.kind === 'unfit' && result.execution !== undefined);
}

/** Whether no process has all whole messages among its own. */
function exceedsOwn(menus: Menus): boolean {
  return menus.own().every((it) => it.length < menus.whole().length);
}
