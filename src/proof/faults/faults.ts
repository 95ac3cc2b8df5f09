import type { ProcessComparison } from '../../kernel/chain/process-comparison.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Diagnostic, Position } from '../../support/input/diagnostic.js';
import type { InvalidExecution, Remedy, Unreadable } from '../read/step.js';
import type { RequirementFault } from '../requirements/requirements.js';

/**
 * An error in a chain: the kernel rejects it, it misses a requirement, or it cannot be parsed. A
 * missed requirement or a false gap has the kind `demand`, and usually a code such as `claim.end`.
 */
export type ChainFault = (
  | {
      readonly kind: 'rejected';
      readonly at: Position;
      readonly rejected: Rejected;
      /** Whether the step is a ≈ that takes more than one link. */
      readonly isGap?: true;
      /** What the author calls the link's two executions, where that is not plain notation. */
      readonly names?: readonly [before: string | undefined, after: string | undefined];
      /** Whether the link is part of a statement, and so has no number in a chain. */
      readonly isStatement?: true;
    }
  | {
      readonly kind: 'demand';
      readonly at: Position;
      readonly fault: RequirementFault;
      /**
       * The two ends of a false ≈ in a statement, and what the author calls them.
       * @internal
       */
      readonly gap?: {
        readonly executions: readonly [Execution, Execution];
        readonly names: readonly (string | undefined)[];
      };
    }
  | {
      readonly kind: 'unreadable';
      readonly diagnostic: Diagnostic;
      readonly cause?: InvalidExecution;
      readonly startsPiece?: true;
      /** @internal */
      readonly sides?: readonly [Execution, Execution];
      readonly lacksModel?: true;
      /** @internal */
      readonly lacksInstance?: true;
      /** @internal */
      readonly remedy?: Remedy;
    }
) & {
  /** The number of instances that fail, if the fault's line has variables and several do. */
  readonly instances?: number;
};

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

export function codeOf(it: ChainFault): string {
  if (it.kind === 'unreadable') return it.diagnostic.code;
  return it.kind === 'rejected' ? it.rejected.fault.code : it.fault.code;
}

/** Whether a fault is a gap where gaps are not allowed. The gap may be true or false. */
export function isForbiddenGap(fault: ChainFault): boolean {
  return codeOf(fault) === 'claim.gap' || (fault.kind === 'rejected' && fault.isGap === true);
}

/** Whether a fault is an error in a step, and not a gap or a missed requirement. */
export function isFalseStep(fault: ChainFault): boolean {
  return !codeOf(fault).startsWith('claim.') && !isForbiddenGap(fault);
}

/** Two valid executions that no process links, and how each process compares in them. */
export interface LinkWithoutWitness {
  readonly before: Execution;
  readonly after: Execution;
  readonly standings: readonly ProcessComparison[];
}

/** Returns a fault's step if it has no witness at all. That step may be a forbidden gap. */
export function linkWithoutWitness(fault: ChainFault): LinkWithoutWitness | undefined {
  if (fault.kind !== 'rejected') return undefined;
  const { fault: cause, before, execution: after } = fault.rejected;
  if (!before || !after || !('standings' in cause)) return undefined;
  const { standings } = cause;
  return standings.some(({ witness }) => witness) ? undefined : { before, after, standings };
}

/** What a chain can lack although none of its steps is false. */
export type Lack = 'gap' | 'ends';

/** Returns what a fault says that the chain lacks, or undefined if the fault is an error. */
function lackIn(fault: ChainFault): Lack | undefined {
  if (isForbiddenGap(fault)) return 'gap';
  const code = codeOf(fault);
  return code === 'claim.start' || code === 'claim.end' ? 'ends' : undefined;
}

export function unreadableFault({ isStatement: _, ...error }: Unreadable): ChainFault {
  return { ...error, kind: 'unreadable' };
}

/** The faults found so far, the number of links read, and the number of valid ones. */
export interface FaultTally {
  readonly faults: FaultList;
  readonly links: number;
  readonly right: number;
}

/** The result for a chain with at least one fault. Unless `all` is set, it has only one. */
export function faultyChain(
  { faults, links, right }: FaultTally,
  model: Model | undefined,
  first: number,
  all: boolean,
): FaultyChain {
  const numbering = first === 0 ? {} : { first };
  return { kind: 'faulty', model, ...faults.faults(all), links, right, ...numbering };
}

export function positionOf(fault: ChainFault): Position | undefined {
  return fault.kind === 'unreadable' ? fault.diagnostic.at : fault.at;
}

/** Maximum number of faults to keep. More would not help the reader. */
const MAX_KEPT = 100;

interface ListedFault {
  readonly fault: ChainFault;
  readonly index: number;
  /** The values of the variables in each instance of the line that fails. */
  readonly instances: Set<object>;
}

/** The first faults of a chain, in its order. A line with variables is listed only once. */
export class FaultList {
  readonly #listed: ListedFault[] = [];
  #omitted = 0;
  /** The first fault that is more than a lack. It may come after all the listed ones. */
  #firstError: Pick<ListedFault, 'fault' | 'index'> | undefined;
  readonly #lacks = new Set<Lack>();

  get isEmpty(): boolean {
    return this.#listed.length === 0;
  }

  /** Whether a fault says that something is wrong, and not only that something is lacking. */
  get hasError(): boolean {
    return this.#firstError !== undefined;
  }

  /** What the faults say that the chain lacks, with a gap first. */
  get lacks(): readonly Lack[] {
    return (['gap', 'ends'] as const).filter((lack) => this.#lacks.has(lack));
  }

  /** @param index the number of the execution that the fault is at */
  add(fault: ChainFault, index: number): void {
    const lack = lackIn(fault);
    if (lack) {
      this.#lacks.add(lack);
    } else if (index < (this.#firstError?.index ?? Infinity)) {
      this.#firstError = { fault, index };
    }

    const listed = this.#listed;
    const { line, variables } = positionOf(fault) ?? {};
    const same =
      variables &&
      listed.find((it) => it.instances.size > 0 && positionOf(it.fault)?.line === line);
    const instances = same?.instances ?? new Set<object>();
    if (variables) instances.add(variables);
    // A false instance of a line matters more than one that is only a gap.
    const replacesLack = same && !lack && lackIn(same.fault) !== undefined;
    if (same && same.index <= index && !replacesLack) return;
    if (same) listed.splice(listed.indexOf(same), 1);
    const place = listed.findLastIndex((it) => it.index <= index) + 1;
    listed.splice(place, 0, { fault, index, instances });
    this.#omitted += listed.splice(MAX_KEPT).length;
  }

  /** Adds the fault of a false gap, in place of the one that only forbids that gap. */
  addFalseGap(fault: ChainFault, index: number): void {
    const place = this.#listed.findIndex((it) => it.index === index && isForbiddenGap(it.fault));
    if (place >= 0) this.#listed.splice(place, 1);
    this.add(fault, index);
  }

  /** All faults, or only the first error. If there is none, that is the first lack. */
  faults(all: boolean): Pick<FaultyChain, 'faults' | 'more'> {
    const [first, ...others] = this.#listed.map(({ fault, instances: { size } }) =>
      all && size > 1 ? { ...fault, instances: size } : fault,
    );
    return all
      ? { faults: [first!, ...others], more: this.#omitted }
      : { faults: [this.#firstError?.fault ?? first!], more: 0 };
  }
}
