import { Checker } from '../../kernel/chain/checker.js';
import { forcedValue } from '../../kernel/chain/problem.js';
import type { Claim, Rejected, Verdict } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { WrittenGap } from '../../similarity/connect/written-gap.js';
import { LinkTest } from '../../similarity/link/link-test.js';
import { once } from '../../support/collections/lazy.js';
import type { ReadStep } from '../read/step.js';
import { claimOf } from '../requirements/requirements.js';

/**
 * What leads to a valid execution. Nothing leads to a `start`, which is the first execution or the
 * one after an invalid execution.
 */
export type Joint = 'start' | 'link' | 'gap';

/**
 * Passes the steps of a chain to the kernel's `Checker`. That stops at the first step which is no
 * link, so a new checker takes over after an error, or after links that other threads have checked.
 * A chain with a gap is at most a sketch, and `LinkTest` is enough for its later links.
 */
export class LinkCheck {
  #checker: Checker;
  /** Whether the checker has seen the whole chain, has seen its end, or is still before a gap. */
  #progress: 'whole' | 'end' | 'behind' = 'whole';
  /** The first and the latest execution, if they are valid. */
  #start: Execution | undefined;
  #last: Execution | undefined;
  #claim: Claim | undefined;
  readonly #test = once(() => new LinkTest(this.model));

  constructor(
    readonly model: Model,
    claim: Claim | undefined,
  ) {
    this.#claim = claim;
    this.#checker = new Checker(model, claim);
  }

  /** The execution at which the next link starts. */
  get last(): Execution | undefined {
    return this.#last;
  }

  /** Leaves the required claim to the caller. This must happen before the first step. */
  dropClaim(): void {
    this.#claim = undefined;
    this.#checker = new Checker(this.model);
  }

  /** @param index the number of executions before this one */
  check(step: ReadStep, index: number): Joint | Rejected {
    const { execution, witness } = step;
    // A link that follows an invalid execution cannot be checked.
    const found = this.#last
      ? this.#checkLink(this.#last, step)
      : (this.#checker.push(execution, index === 0 ? witness : undefined) ?? 'start');
    if (typeof found !== 'string') {
      this.restart(execution);
      return { ...found, index };
    }
    if (found === 'gap') this.#progress = 'behind';
    if (index === 0) this.#start = execution;
    this.#last = execution;
    return found;
  }

  #checkLink(before: Execution, step: ReadStep): Joint | Rejected {
    const { execution, witness, gap } = step;
    const isBehind = this.#progress === 'behind';
    const quickly = gap || isBehind ? this.#withoutChecker(before, step) : undefined;
    if (quickly) return quickly;
    if (isBehind) this.restart(before);
    const rejected = this.#checker.push(execution, witness);
    return gap && isGap(gap, rejected) ? 'gap' : (rejected ?? 'link');
  }

  /**
   * Recognises a gap, or a link after a gap. Starting a checker after each of a thousand gaps would
   * take much longer than the rest. Returns undefined if the checker is needed after all.
   */
  #withoutChecker(before: Execution, { execution, witness, gap }: ReadStep): Joint | undefined {
    const isLink = this.#test().isLink(before, execution, witness);
    if (gap && isLink === false) return 'gap';
    if (!isLink || this.#progress !== 'behind') return undefined;
    return gap && isGap(gap, undefined) ? 'gap' : 'link';
  }

  /** Continues with a new checker, from this execution if there is one and it is valid. */
  restart(execution: Execution | undefined): void {
    const checker = new Checker(this.model);
    const isInvalid = execution !== undefined && checker.push(execution) !== undefined;
    this.#checker = isInvalid ? new Checker(this.model) : checker;
    this.#last = isInvalid ? undefined : execution;
    this.#progress = 'end';
  }

  /**
   * What a chain of this many steps proves, if none was rejected. With gaps, that is only what it
   * would prove if they were filled, and `statusOf` makes it a sketch.
   */
  verdict(links: number): Verdict {
    if (this.#progress === 'behind') this.restart(this.#last);
    const verdict = this.#checker.verdict();
    if (this.#progress === 'whole' || verdict.kind === 'rejected') return verdict;
    const start = this.#start!;
    const claim = this.#claim ?? claimOf(this.model, start, verdict.end);
    return this.wrongEnd(verdict.end, links) ?? { ...verdict, claim, links, start };
  }

  /** Why a chain that must prove the bound cannot end here, even if it has other errors. */
  wrongEnd(execution: Execution, index: number): Rejected | undefined {
    if (this.#claim !== 'bound') return undefined;
    const atStart = (this.#start && forcedValue(this.model, this.#start)) ?? 0;
    if (forcedValue(this.model, execution) === 1 - atStart) return undefined;
    const fault = { code: 'claim.end', path: [] } as const;
    return { kind: 'rejected', fault, index, before: undefined, execution };
  }
}

/** A ≈ is no gap if the kernel accepts it as a single link, but an ellipsis always is. */
function isGap({ isEllipsis, isStatement }: WrittenGap, rejected: Rejected | undefined): boolean {
  return rejected ? rejected.fault.code === 'link.no-witness' : isEllipsis || isStatement === true;
}
