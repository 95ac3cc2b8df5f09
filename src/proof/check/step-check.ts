import type { Accepted, Rejected } from '../../kernel/chain/verdict.js';
import { isSame } from '../../model/notation/same-execution.js';
import type { Position } from '../../support/input/diagnostic.js';
import { type ChainFault, FaultList, type FaultTally, unreadableFault } from '../faults/faults.js';
import type { ChainHeader, ReadResult, ReadStep, StepConsumer, Unreadable } from '../read/step.js';
import type { RequirementCheck } from '../requirements/requirement-check.js';
import { modelMismatch } from '../requirements/requirements.js';
import type { GapList } from './gaps.js';
import type { KeptSteps } from './kept-steps.js';
import type { Joint, LinkCheck } from './links.js';

export interface CheckParts {
  readonly links: LinkCheck;
  readonly gaps: GapList;
  readonly requirements: RequirementCheck;
  readonly kept: KeptSteps | undefined;
}

/** The faults in a chain's steps, or else its verdict, for which each gap counts as one link. */
export interface StepFindings extends FaultTally {
  readonly verdict?: Accepted | undefined;
}

/** Passes each step of a chain to the parts of the check, and lists the faults that they find. */
export class StepCheck implements StepConsumer {
  readonly #faults = new FaultList();
  /** If the model is not the required one, nothing else is worth checking. */
  readonly #isOtherModel: boolean;
  /** The number of executions so far, including invalid ones. */
  #count = 0;
  #validLinks = 0;
  #startAt: Position | undefined;
  /** The last execution, unless it was unreadable, with the text of its latest spelling. */
  #last: Pick<ReadStep, 'execution' | 'text'> | undefined;

  /** @param all whether to go on after a fault, as if a new chain started there */
  constructor(
    readonly header: ChainHeader,
    readonly parts: CheckParts,
    readonly all: boolean,
  ) {
    const fault = modelMismatch(parts.links.model, parts.requirements.required);
    this.#isOtherModel = fault !== undefined;
    if (fault) this.#add({ kind: 'demand', at: header.at(fault.path), fault });
  }

  get labels(): StepConsumer['labels'] {
    const { kept } = this.parts;
    if (kept === undefined) return 'none';
    return kept.keeper.needsOutline ? 'outline' : 'comment';
  }

  /** Whether checking can stop. */
  get isOver(): boolean {
    const isCut = this.parts.kept?.isCut ?? false;
    return this.#isOtherModel || isCut || (!this.all && !this.#faults.isEmpty);
  }

  take(step: ReadStep | Unreadable): boolean {
    const { links, kept } = this.parts;
    if (step.kind === 'invalid') return this.#skip(step);
    if (step.sign === '=') {
      kept?.addSpelling(step);
      this.#last = { execution: this.#last!.execution, text: step.text };
      return true;
    }
    kept?.flush();
    if (this.isOver) return false;
    const index = this.#count++;
    if (index === 0) this.#startAt = step.at;
    const joint = links.check(step, index);
    kept?.add(step, index, joint);
    const fault =
      typeof joint === 'string' ? this.#faultOf(step, index, joint) : this.#rejection(step, joint);
    this.#last = step;
    if (joint === 'link' && fault === undefined) this.#validLinks++;
    return fault === undefined || this.#add(fault);
  }

  /** A valid execution may still follow a forbidden gap, or miss a requirement. */
  #faultOf(step: ReadStep, index: number, joint: Joint): ChainFault | undefined {
    const { gaps, requirements } = this.parts;
    const before = joint === 'start' ? undefined : this.#last;
    const forbidden = joint === 'gap' && gaps.add(before!, step, index);
    if (forbidden) return forbidden;
    const needsNoWitness = joint === 'gap' || (step.sign === '…' && gaps.allowsGaps);
    const fault = requirements.checkStep(step, index, before?.execution, needsNoWitness);
    return fault && { kind: 'demand', at: step.locate(fault.path), fault };
  }

  #rejection(step: ReadStep, rejected: Rejected): ChainFault {
    const names = [this.#last?.text?.name, step.text?.name] as const;
    const named = names.some((it) => it !== undefined) && { names };
    return { kind: 'rejected', at: step.locate(rejected.fault.path), rejected, ...named };
  }

  /** Text that cannot be read takes the place of one execution. */
  #skip(unreadable: Unreadable): boolean {
    if (this.isOver) return false;
    this.#count++;
    this.#last = undefined;
    this.parts.links.restart(undefined);
    return this.#add(unreadableFault(unreadable));
  }

  /** Returns whether checking goes on. */
  #add(fault: ChainFault): boolean {
    this.#faults.add(fault, this.#count - 1);
    this.parts.kept?.addFault(fault);
    return !this.isOver;
  }

  /**
   * Continues the chain with links that another checker has accepted. Returns false, and does
   * nothing, if they do not begin at the last execution or if a part needs to see each of them.
   */
  append({ model, start, end, links: count }: Accepted): boolean {
    const { links, requirements, kept } = this.parts;
    if (kept || requirements.needsEveryStep) return false;
    if (!links.last || !isSame(links.last, start, model.rounds)) return false;
    links.restart(end);
    this.#last = { execution: end, text: undefined };
    this.#count += count;
    this.#validLinks += count;
    return true;
  }

  /** Checks the end of the chain, once the reading has ended. */
  finish(end: ReadResult): StepFindings {
    const { gaps, kept } = this.parts;
    kept?.flush();
    if (end.kind === 'invalid') this.#skip(end);
    const isComplete = end.kind === 'complete' && !this.isOver;
    const verdict = isComplete ? this.#checkEnd(end.at) : undefined;
    const links = Math.max(0, this.#count - 1 - gaps.gaps.length);
    return { faults: this.#faults, links, right: this.#validLinks, verdict };
  }

  #checkEnd(at: Position): Accepted | undefined {
    const { links, requirements } = this.parts;
    const index = this.#count - 1;
    const end = this.#last?.execution;
    const verdict = this.#faults.isEmpty ? links.verdict(index) : end && links.wrongEnd(end, index);
    if (verdict?.kind === 'rejected') {
      this.#add({ kind: 'rejected', at, rejected: verdict });
      return undefined;
    }
    const fault =
      requirements.checkEnd(end, index) ??
      (verdict && requirements.checkVerdict(verdict, this.header.definitions.first));
    if (fault)
      this.#add({ kind: 'demand', at: fault.code === 'claim.start' ? this.#startAt! : at, fault });
    return verdict;
  }
}
