import type { Diagnostic, Position } from '../../input/diagnostic.js';
import { Checker } from '../../kernel/chain/checker.js';
import { forcedValue } from '../../kernel/chain/problem.js';
import type { Accepted, Rejected, Verdict } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { AgreementProblem, Model, Path } from '../../kernel/model/model.js';
import { Definitions } from '../../model/notation/definitions.js';
import { hasSameMessages, isSame } from '../../model/notation/same-execution.js';
import { type ChainFault, FaultList, type FaultyChain } from '../faults/faults.js';
import { LinkTest } from '../link/link-test.js';
import type { ChainSink, InvalidExecution, Leap, ReadResult } from '../read/result.js';
import type { WrittenStep } from '../read/written-step.js';
import {
  type ChainRequest,
  type ChainRequirements,
  claimOf,
  modelMismatch,
  type RequirementFault,
  settleQuestion,
} from '../requirements/requirements.js';
import type { ChainStep, StepKeeper } from './step-keeper.js';

/** The result of checking a chain. */
export type ChainJudgement =
  | { readonly kind: 'accepted'; readonly verdict: Accepted; readonly first?: number }
  | FaultyChain;

/** A step of a sketch whose links are left out. */
export interface Gap extends Leap {
  readonly from: Execution;
  readonly to: Execution;
  /** The index of `to` among the author's executions. */
  readonly index: number;
}

export interface JudgeOptions extends ChainRequest {
  /** Whether to go on after a fault, as if a new chain started there. */
  readonly all?: boolean | undefined;
  /** Whether to list the gaps and assume that they hold. Otherwise, a gap is a fault. */
  readonly assumesGaps?: boolean | undefined;
  /** Chooses the steps to keep. The definitions are complete once the first step arrives. */
  readonly keep?: ((model: Model, definitions: () => Definitions) => StepKeeper) | undefined;
}

/**
 * Passes the executions that a reader finds to the kernel's `Checker`, and checks the requirements:
 * the caller's other requirements. The claim `bound` requires a proof of the lower bound, so
 * validity must force opposite decisions at the two ends.
 *
 * The reader calls `model` once, and then `execution` for each execution. If that returns the path
 * of a faulty field, or if the text cannot be parsed, the reader calls `continueAfterError` with
 * the position in the file. Call `finish` next, then `rejectGap` for each false gap, and take the
 * `judgement` last. Only `checkChain` does all that, so use it instead of this class.
 */
export class ChainJudge implements ChainSink {
  requirements: ChainRequirements;
  readonly gaps: Gap[] = [];
  keeper: StepKeeper | undefined;
  /** The names that the text can use. */
  definitions: Definitions | undefined;
  /** Whether the keeper has stopped the reading. */
  isCut = false;
  readonly #faults = new FaultList();
  /** If the model is not the required one, nothing else is worth checking. */
  #isOtherModel = false;
  #checker: Checker | undefined;
  /** The number of executions so far, including invalid ones. */
  #count = 0;
  #validLinks = 0;
  /** The number of links between distinct executions. */
  #distinctLinks = 0;
  #last: Execution | undefined;
  #lastWritten: WrittenStep | undefined;
  #announced: WrittenStep | undefined;
  #start: Execution | undefined;
  /** Whether `append` or a gap has replaced the checker that knew the first execution. */
  #isAppended = false;
  /** After a gap, the execution at which the checker has to restart when it is needed next. */
  #gapEnd: Execution | undefined;
  #linkTest: LinkTest | undefined;
  /** The fault in the last execution, held until its position is known. */
  #pendingFault: ((at: Position) => ChainFault) | undefined;
  /** The last step, held until no further spelling can give it a label. */
  #pendingStep: ChainStep | undefined;

  constructor(readonly options: JudgeOptions) {
    this.requirements = options.requirements ?? {};
  }

  get ignoresNames(): boolean {
    return this.keeper === undefined;
  }

  get needsNames(): boolean {
    return this.keeper?.needsOutline ?? false;
  }

  get defaultProblem(): AgreementProblem | undefined {
    return this.requirements.problem ?? this.requirements.model?.problem;
  }

  model(stated: Model, at: (path: Path) => Position, isPartial = false): void {
    const { model, requirements } = settleQuestion(this.options, stated, isPartial);
    this.requirements = requirements;
    this.keeper = this.options.keep?.(model, () => this.definitions!);
    this.definitions = new Definitions(model, 0);
    this.#checker = new Checker(model, requirements.claim);
    const fault = modelMismatch(model, requirements);
    if (fault === undefined) return;
    this.#add({ kind: 'demand', at: at(fault.path), fault });
    this.#isOtherModel = true;
  }

  execution(
    execution: Execution,
    witness: number | undefined,
    label?: string,
    leap?: Leap,
  ): Path | undefined {
    if (this.#pendingStep) this.#keepStep();
    if (this.isOver) return [];
    const before = this.#last;
    const writtenBefore = this.#lastWritten;
    const index = this.#count++;
    this.#last = execution;
    this.#lastWritten = this.#announced;
    this.#announced = undefined;
    // The checker is empty at the start, and after an invalid or unreadable execution.
    const isLinked = this.#gapEnd !== undefined || this.#checker!.count > 0;
    const isKnown =
      isLinked && (leap || this.#gapEnd) ? this.#testStep(before!, witness, leap) : undefined;
    // A link that follows an invalid execution cannot be checked.
    const named = isLinked || index === 0 ? witness : undefined;
    const rejected = isKnown === undefined ? this.checker.push(execution, named) : undefined;
    const isLeftOut =
      leap !== undefined && isLinked && (isKnown === 'gap' || isGap(leap, rejected));
    if (this.keeper)
      this.#hold({ index, execution, witness, label }, isLinked, isLeftOut, rejected);
    if (isLeftOut) return this.#gap(this.#gapTo(leap, before!, writtenBefore), rejected);
    if (rejected) return this.#reject({ ...rejected, index }, [writtenBefore, this.#lastWritten]);
    return this.#accept(execution, witness, isLinked ? before : undefined);
  }

  /**
   * Recognises the last step as a gap, or as a link of a chain that has a gap, without the checker.
   * Restarting that after each of a thousand gaps would take much longer than the rest.
   */
  #testStep(
    before: Execution,
    witness: number | undefined,
    leap: Leap | undefined,
  ): 'gap' | 'link' | undefined {
    if (!this.options.assumesGaps) return undefined;
    this.#linkTest ??= new LinkTest(this.#checker!.model);
    const isLink = this.#linkTest.isLink(before, this.#last!, witness);
    if (isLink === false && leap) return 'gap';
    if (!isLink || this.#gapEnd === undefined) return undefined;
    this.#gapEnd = this.#last;
    return 'link';
  }

  #hold(
    step: Omit<ChainStep, 'isLinked' | 'isAfterGap'>,
    isLinked: boolean,
    isAfterGap: boolean,
    rejected: Rejected | undefined,
  ): void {
    if (rejected?.fault.code.startsWith('execution.')) return;
    this.#pendingStep = { ...step, isLinked: isLinked && (isAfterGap || !rejected), isAfterGap };
  }

  #gapTo(leap: Leap, from: Execution, before: WrittenStep | undefined): Gap {
    const names = [before?.name ?? leap.ends[0], this.#lastWritten?.name ?? leap.ends[1]] as const;
    const named = leap.at.variables && { names };
    return { ...named, ...leap, from, to: this.#last!, index: this.#count - 1 };
  }

  /** Checks the requirements on the last step. `before` is the execution that it is linked to. */
  #accept(
    execution: Execution,
    witness: number | undefined,
    before: Execution | undefined,
  ): Path | undefined {
    const index = this.#count - 1;
    if (index === 0) this.#start = execution;
    const fault = this.#demandFault(execution, witness, index);
    if (fault) return this.#miss(fault);
    if (before) this.#validLinks++;
    if (this.requirements.links !== undefined && before && !this.#isSame(before, execution))
      this.#distinctLinks++;
    return undefined;
  }

  rename(label: string): void {
    const step = this.#pendingStep;
    if (step && !step.label?.trim()) this.#pendingStep = { ...step, label };
  }

  announce(written: WrittenStep): void {
    this.definitions = written.definitions;
    this.#announced = written;
  }

  respell(written: WrittenStep): void {
    this.#lastWritten = written;
  }

  #keepStep(): void {
    if (this.#pendingStep && !this.isCut) this.isCut = !this.keeper!.add(this.#pendingStep);
    this.#pendingStep = undefined;
  }

  #miss(fault: RequirementFault): Path {
    this.#pendingFault = (at) => ({ kind: 'demand', at, fault });
    return fault.path;
  }

  /** @param rejected why the gap is not a single link, unless it is one */
  #gap(gap: Gap, rejected: Rejected | undefined): Path | undefined {
    const { from, to, index } = gap;
    this.#gapEnd = to;
    if (this.options.assumesGaps) {
      this.gaps.push(gap);
      if (this.requirements.links !== undefined && !this.#isSame(from, to)) this.#distinctLinks++;
      const fault = this.#demandFault(to, undefined, index);
      return fault && fault.code !== 'claim.witness' ? this.#miss(fault) : undefined;
    }
    if (gap.isStatement) {
      const message = `no stated links connect ${(gap.names ?? gap.ends).join(' to ')}`;
      const hint = 'gaps are not allowed here, so state the links between these executions';
      return this.#miss({ code: 'claim.gap', path: [], explanation: { message, hint } });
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
    this.#gapEnd = undefined;
    this.#checker = new Checker(this.#checker!.model);
    this.#checker.push(execution);
  }

  /**
   * Continues the chain with links that another checker has accepted. Returns false, and does
   * nothing, if they do not begin at the last execution or if a requirement needs to see each of
   * them.
   */
  append({ start, end, links }: Accepted): boolean {
    const { requirements, checker } = this;
    if (this.keeper || requirements.executions || this.#distinctLinks < (requirements.links ?? 0))
      return false;
    if (checker.count === 0 || !this.#last || !this.#isSame(this.#last, start)) return false;
    this.#continueFrom(end);
    this.#last = end;
    this.#lastWritten = undefined;
    this.#count += links;
    this.#validLinks += links;
    return true;
  }

  /** Tells the judge how the reading ended. */
  finish(read: ReadResult): void {
    this.#keepStep();
    if (read.kind === 'complete') this.#end(read.at);
    if (read.kind === 'invalid' && !this.isOver) this.#skip(read.diagnostic, read.cause);
  }

  /** Records that no chain connects the ends of a gap. */
  rejectGap({ at, index }: Gap, fault: RequirementFault): void {
    this.#faults.add({ kind: 'demand', at, fault }, index);
  }

  /**
   * The result, if all other gaps hold. Each gap of an accepted chain counts as one link.
   * @param first the number of the text's first process
   */
  judgement(first: number): ChainJudgement {
    const numbering = first === 0 ? {} : { first };
    if (this.#faults.isEmpty) return { kind: 'accepted', verdict: this.#accepted(), ...numbering };
    return {
      kind: 'faulty',
      model: this.#checker?.model,
      ...this.#faults.faults(this.options.all ?? false),
      links: Math.max(0, this.#count - 1 - this.gaps.length),
      right: this.#validLinks,
      ...numbering,
    };
  }

  continueAfterError(
    at: Position,
    unreadable: Diagnostic | undefined,
    cause?: InvalidExecution,
  ): boolean {
    const { all = false } = this.options;
    if (unreadable && all && !this.isOver) this.#skip(unreadable, cause);
    if (this.#pendingFault) this.#add(this.#pendingFault(at));
    this.#pendingFault = undefined;
    return all && !this.isOver;
  }

  /** Continues after text that is not an execution. */
  #skip(diagnostic: Diagnostic, cause: InvalidExecution | undefined): void {
    if (this.#checker) {
      this.#count++;
      this.#gapEnd = undefined;
      this.#checker = new Checker(this.#checker.model);
    }
    this.#last = undefined;
    this.#add({ kind: 'unreadable', diagnostic, ...(cause && { cause }) });
  }

  /** `at` is the position of the last execution. */
  #end(at: Position): void {
    if (this.isOver) return;
    const rejected = this.#endRejection();
    const fault = this.#endRequirementFault();
    if (rejected) this.#add({ kind: 'rejected', at, rejected });
    else if (fault) this.#add({ kind: 'demand', at, fault });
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
    const { claim = proven } = this.requirements;
    return claim === 'bound' && proven !== 'bound'
      ? wrongEnd(links, verdict.end)
      : { ...verdict, claim, links, start };
  }

  get checker(): Checker {
    if (this.#checker === undefined) throw new Error('a chain was read without its model');
    if (this.#gapEnd) this.#continueFrom(this.#gapEnd);
    return this.#checker;
  }

  /** Whether checking can stop. */
  get isOver(): boolean {
    return this.#isOtherModel || this.isCut || (!this.options.all && !this.#faults.isEmpty);
  }

  #add(fault: ChainFault): void {
    this.#keepStep();
    this.#faults.add(fault, this.#count - 1);
    if (!this.isCut && this.keeper?.fault?.(fault) === false) this.isCut = true;
  }

  /** Restarts checking at the last execution, if it is valid in the model. */
  #reject(rejected: Rejected, written: readonly (WrittenStep | undefined)[]): Path {
    const { model } = this.checker;
    this.#checker = new Checker(model);
    if (this.#checker.push(this.#last!) !== undefined) this.#checker = new Checker(model);
    const names = [written[0]?.name, written[1]?.name] as const;
    const named = names.some((it) => it !== undefined) && { names };
    this.#pendingFault = (at) => ({ kind: 'rejected', at, rejected, ...named });
    return rejected.fault.path;
  }

  #demandFault(
    found: Execution,
    witness: number | undefined,
    index: number,
  ): RequirementFault | undefined {
    const { from, witnesses, executions } = this.requirements;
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
    if (this.#faults.isEmpty) {
      const verdict = this.#verdict();
      return verdict.kind === 'rejected' ? verdict : undefined;
    }
    const execution = this.#last;
    if (this.requirements.claim !== 'bound' || !execution) return undefined;
    const { model } = this.checker;
    const startValue = (this.#start && forcedValue(model, this.#start)) ?? 0;
    const forcesOpposite = forcedValue(model, execution) === 1 - startValue;
    return forcesOpposite ? undefined : wrongEnd(this.#count - 1, execution);
  }

  #endRequirementFault(): RequirementFault | undefined {
    const { to, lastMessages, links, mostLinks } = this.requirements;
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
    return isSame(one, other, this.#checker!.model.rounds);
  }
}

/** Whether a leap is a gap, given the kernel's answer when it is taken for a single link. */
function isGap({ isEllipsis, isStatement }: Leap, rejected: Rejected | undefined): boolean {
  return rejected ? rejected.fault.code === 'link.no-witness' : isEllipsis || isStatement === true;
}

function wrongEnd(index: number, execution: Execution): Rejected {
  const fault = { code: 'claim.end', path: [] } as const;
  return { kind: 'rejected', fault, index, before: undefined, execution };
}
