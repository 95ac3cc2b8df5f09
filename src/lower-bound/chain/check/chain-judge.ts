import type { Diagnostic, Position } from '../../../input/diagnostic.js';
import { openInput, type TextSource } from '../../../input/input.js';
import { Checker } from '../../../kernel/chain/checker.js';
import { forcedValue } from '../../../kernel/chain/problem.js';
import type { Accepted, Rejected, Verdict } from '../../../kernel/chain/verdict.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { AgreementProblem, Model, Path } from '../../../kernel/model/model.js';
import { hasSameMessages, isSame } from '../../../model/notation/same-execution.js';
import { readChain } from '../format/read.js';
import type { ChainSink, InvalidExecution, Leap, ReadResult } from '../format/result.js';
import {
  type ChainDemands,
  claimOf,
  type DemandFault,
  knownModel,
  modelMismatch,
} from './demands.js';

/** An error in a chain: the kernel rejects it, it misses a requirement, or it cannot be parsed. */
export type ChainFault =
  | {
      readonly kind: 'rejected';
      readonly at: Position;
      readonly rejected: Rejected;
      /** Whether the step is a ≈ that takes more than one link. */
      readonly isGap?: true;
    }
  | { readonly kind: 'demand'; readonly at: Position; readonly fault: DemandFault }
  | {
      readonly kind: 'unreadable';
      readonly diagnostic: Diagnostic;
      readonly cause?: InvalidExecution;
    };

/** The result of checking a chain. */
export type ChainJudgement =
  | { readonly kind: 'accepted'; readonly verdict: Accepted; readonly first?: number }
  | FaultyChain;

export interface FaultyChain {
  readonly kind: 'faulty';
  /** The number of the first process in the text, if that is not 0. */
  readonly first?: number;
  /** Undefined if the error is in or before the model line. */
  readonly model: Model | undefined;
  /** The first faults. */
  readonly faults: readonly [ChainFault, ...ChainFault[]];
  /** The number of further faults. */
  readonly more: number;
  /** The number of links read, and the number of valid ones. */
  readonly links: number;
  readonly right: number;
}

/**
 * Whether the first fault makes the text no chain at all. An execution that does not fit the model
 * is only rejected.
 */
export function isUnparsed({ faults: [fault] }: FaultyChain): boolean {
  return fault.kind === 'unreadable' && !fault.diagnostic.code.startsWith('execution.');
}

/** A step of a sketch whose links are left out. */
export interface Gap extends Leap {
  readonly from: Execution;
  readonly to: Execution;
  /** The index of `to` among the author's executions. */
  readonly index: number;
}

/** Maximum number of faults to keep. More would not help the reader. */
export const MAX_KEPT = 100;

/**
 * Checks a chain while reading it. The kernel checks the links, and this function checks the other
 * requirements. It stops at the first fault, unless `all` is set: then it continues as if a new
 * chain started there. A gap is a fault; see `judgeSketch`.
 */
export async function judgeChain(
  chunks: TextSource,
  demands: ChainDemands,
  all = false,
): Promise<ChainJudgement> {
  return new ChainJudge(demands, all).read(chunks);
}

/**
 * Passes the executions that a reader finds to the kernel's `Checker`, and checks the demands: the
 * caller's other requirements. The claim `bound` requires a proof of the lower bound, so validity
 * must force opposite decisions at the two ends.
 *
 * The reader calls `model` once, and then `execution` for each execution. If that returns the path
 * of a faulty field, or if the text cannot be parsed, the reader calls `continueAfterError` with
 * the position in the file. Call `conclude` last. With `all`, a fault does not end the check.
 *
 * If `gaps` is given, the judge lists the gaps there and assumes that they hold. Its judgement is
 * then no verdict until `fillGaps` has checked them.
 */
export class ChainJudge implements ChainSink {
  readonly ignoresNames: boolean = true;
  readonly #faults: ChainFault[] = [];
  #omittedFaults = 0;
  /** If the model is not the required one, nothing else is worth checking. */
  #isOtherModel = false;
  #checker: Checker | undefined;
  /** The number of executions so far, including invalid ones. */
  #count = 0;
  #validLinks = 0;
  /** The number of links between distinct executions. */
  #distinctLinks = 0;
  #last: Execution | undefined;
  #start: Execution | undefined;
  /** Whether `append` or a gap has replaced the checker that knew the first execution. */
  #isAppended = false;
  /** The fault in the last execution, held until its position is known. */
  #pendingFault: ((at: Position) => ChainFault) | undefined;

  constructor(
    readonly demands: ChainDemands,
    readonly all: boolean,
    readonly gaps?: Gap[],
  ) {}

  async read(chunks: TextSource): Promise<ChainJudgement> {
    const input = await openInput(chunks);
    return this.conclude(await readChain(input, this, this.knownModel), input.reading.first);
  }

  /** The model that the chain must be for, if the demands specify all of it. */
  get knownModel(): Model | undefined {
    return knownModel(this.demands);
  }

  get defaultProblem(): AgreementProblem | undefined {
    return this.demands.problem ?? this.demands.model?.problem;
  }

  model(model: Model, at: (path: Path) => Position): void {
    this.#checker = new Checker(model, this.demands.claim);
    const fault = modelMismatch(model, this.demands);
    if (fault === undefined) return;
    this.#add({ kind: 'demand', at: at(fault.path), fault });
    this.#isOtherModel = true;
  }

  execution(
    execution: Execution,
    witness: number | undefined,
    _name?: string,
    leap?: Leap,
  ): Path | undefined {
    if (this.isOver) return [];
    const before = this.#last;
    const index = this.#count++;
    this.#last = execution;
    // The checker is empty at the start, and after an invalid or unreadable execution.
    const isLinked = this.checker.count > 0;
    // A link that follows an invalid execution cannot be checked.
    const named = isLinked || index === 0 ? witness : undefined;
    const rejected = this.checker.push(execution, named);
    if (leap && isLinked && isGap(leap, rejected))
      return this.#gap({ ...leap, from: before!, to: execution, index }, rejected);
    if (rejected) return this.#reject({ ...rejected, index }, execution);
    if (index === 0) this.#start = execution;
    const fault = this.#demandFault(execution, witness, index);
    if (fault) return this.#miss(fault);
    if (isLinked) this.#validLinks++;
    if (this.demands.links !== undefined && before && !this.#isSame(before, execution))
      this.#distinctLinks++;
    return undefined;
  }

  #miss(fault: DemandFault): Path {
    this.#pendingFault = (at) => ({ kind: 'demand', at, fault });
    return fault.path;
  }

  /** @param rejected why the gap is not a single link, unless it is one */
  #gap(gap: Gap, rejected: Rejected | undefined): Path | undefined {
    const { from, to, index } = gap;
    this.#continueFrom(to);
    if (this.gaps) {
      this.gaps.push(gap);
      if (!this.#isSame(from, to)) this.#distinctLinks++;
      const fault = this.#demandFault(to, undefined, index);
      return fault && fault.code !== 'claim.witness' ? this.#miss(fault) : undefined;
    }
    if (gap.isEllipsis) return this.#miss({ code: 'claim.gap', path: [] });
    this.#pendingFault = (at) => ({
      kind: 'rejected',
      at,
      rejected: { ...rejected!, index },
      isGap: true,
    });
    return [];
  }

  /** Replaces the checker with one that starts at this valid execution. */
  #continueFrom(execution: Execution): void {
    this.#isAppended = true;
    this.#checker = new Checker(this.checker.model);
    this.#checker.push(execution);
  }

  /**
   * Continues the chain with links that another checker has accepted. Returns false, and does
   * nothing, if they do not begin at the last execution or if a demand needs to see each of them.
   */
  append({ start, end, links }: Accepted): boolean {
    const { demands, checker } = this;
    if (demands.executions || this.#distinctLinks < (demands.links ?? 0)) return false;
    if (checker.count === 0 || !this.#last || !this.#isSame(this.#last, start)) return false;
    this.#continueFrom(end);
    this.#last = end;
    this.#count += links;
    this.#validLinks += links;
    return true;
  }

  /** The result, given how the reading ended and the number of the text's first process. */
  conclude(read: ReadResult, first: number): ChainJudgement {
    if (read.kind === 'complete') this.#end(read.at);
    if (read.kind === 'invalid' && !this.isOver) this.#skip(read.diagnostic, read.cause);
    return first === 0 ? this.#judgement() : { ...this.#judgement(), first };
  }

  continueAfterError(
    at: Position,
    unreadable: Diagnostic | undefined,
    cause?: InvalidExecution,
  ): boolean {
    if (unreadable && this.all && !this.isOver) this.#skip(unreadable, cause);
    if (this.#pendingFault) this.#add(this.#pendingFault(at));
    this.#pendingFault = undefined;
    return this.all && !this.isOver;
  }

  /** Continues after text that is not an execution. */
  #skip(diagnostic: Diagnostic, cause: InvalidExecution | undefined): void {
    this.#add({ kind: 'unreadable', diagnostic, ...(cause && { cause }) });
    this.#last = undefined;
    if (this.#checker === undefined) return;
    this.#count++;
    this.#checker = new Checker(this.#checker.model);
  }

  /** `at` is the position of the last execution. */
  #end(at: Position): void {
    if (this.isOver) return;
    const rejected = this.#endRejection();
    const fault = this.#endDemandFault();
    if (rejected) this.#add({ kind: 'rejected', at, rejected });
    else if (fault) this.#add({ kind: 'demand', at, fault });
  }

  #judgement(): ChainJudgement {
    const [first, ...others] = this.#faults;
    if (first === undefined) return { kind: 'accepted', verdict: this.#accepted() };
    return {
      kind: 'faulty',
      model: this.#checker?.model,
      faults: [first, ...others],
      more: this.#omittedFaults,
      links: Math.max(0, this.#count - 1),
      right: this.#validLinks,
    };
  }

  #accepted(): Accepted {
    const verdict = this.#verdict();
    if (verdict.kind === 'rejected') throw new Error('a chain was rejected without a fault');
    return verdict;
  }

  /** The verdict on the whole chain, if it has no fault so far. */
  #verdict(): Verdict {
    const verdict = this.checker.verdict();
    const start = this.#isAppended ? this.#start : undefined;
    if (start === undefined || verdict.kind === 'rejected') return verdict;
    // The checker knows only the tail, so recompute the claim from the real start.
    const [links, proven] = [this.#count - 1, claimOf(verdict.model, start, verdict.end)];
    const { claim = proven } = this.demands;
    return claim === 'bound' && proven !== 'bound'
      ? wrongEnd(links, verdict.end)
      : { ...verdict, claim, links, start };
  }

  get checker(): Checker {
    if (this.#checker === undefined) throw new Error('a chain was read without its model');
    return this.#checker;
  }

  /** Whether checking can stop. */
  get isOver(): boolean {
    return this.#isOtherModel || (!this.all && this.#faults.length > 0);
  }

  #add(fault: ChainFault): void {
    if (this.#faults.length < MAX_KEPT) this.#faults.push(fault);
    else this.#omittedFaults++;
  }

  /** Restarts checking at this execution, if it is valid in the model. */
  #reject(rejected: Rejected, execution: Execution): Path {
    const { model } = this.checker;
    this.#checker = new Checker(model);
    if (this.#checker.push(execution) !== undefined) this.#checker = new Checker(model);
    this.#pendingFault = (at) => ({ kind: 'rejected', at, rejected });
    return rejected.fault.path;
  }

  #demandFault(
    found: Execution,
    witness: number | undefined,
    index: number,
  ): DemandFault | undefined {
    const { from, witnesses, executions } = this.demands;
    if (index === 0)
      return from && !this.#isSame(found, from)
        ? { code: 'claim.start', path: [], wanted: from, found }
        : undefined;
    const wanted = executions?.[index];
    if (wanted && !this.#isSame(found, wanted))
      return { code: 'claim.execution', path: [], index, wanted, found };
    return witnesses && witness === undefined
      ? { code: 'claim.witness', path: [], link: index }
      : undefined;
  }

  /** A checker that started after a fault makes no claim, so the end is checked here. */
  #endRejection(): Rejected | undefined {
    if (this.#faults.length === 0) {
      const verdict = this.#verdict();
      return verdict.kind === 'rejected' ? verdict : undefined;
    }
    const execution = this.#last;
    if (this.demands.claim !== 'bound' || !execution) return undefined;
    const { model } = this.checker;
    const startValue = (this.#start && forcedValue(model, this.#start)) ?? 0;
    const forcesOpposite = forcedValue(model, execution) === 1 - startValue;
    return forcesOpposite ? undefined : wrongEnd(this.#count - 1, execution);
  }

  #endDemandFault(): DemandFault | undefined {
    const { to, lastMessages, links, mostLinks } = this.demands;
    const found = this.#last;
    if (to && found && !this.#isSame(found, to))
      return { code: 'claim.end', path: [], wanted: to, found };
    const { rounds } = this.checker.model;
    const index = this.#count - 1;
    if (lastMessages && found && !hasSameMessages(found, lastMessages, rounds))
      return { code: 'claim.execution', path: [], index, wanted: undefined, found };
    if (links !== undefined && this.#distinctLinks < links)
      return { code: 'claim.links', path: [], found: this.#distinctLinks };
    return mostLinks !== undefined && index > mostLinks
      ? { code: 'claim.links', path: [], found: index }
      : undefined;
  }

  #isSame(one: Execution, other: Execution): boolean {
    return isSame(one, other, this.checker.model.rounds);
  }
}

/** Whether a leap is a gap, given the kernel's answer when it is taken for a single link. */
function isGap({ isEllipsis }: Leap, rejected: Rejected | undefined): boolean {
  return rejected ? rejected.fault.code === 'link.no-witness' : isEllipsis;
}

function wrongEnd(index: number, execution: Execution): Rejected {
  const fault = { code: 'claim.end', path: [] } as const;
  return { kind: 'rejected', fault, index, before: undefined, execution };
}
