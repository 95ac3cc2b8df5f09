import { Checker } from '../../kernel/chain/checker.js';
import type { Model } from '../../kernel/model/model.js';
import type { Gap } from '../connect/fill-gaps.js';
import type { ChainFault } from '../faults/faults.js';
import type { ReadStep } from '../read/step.js';

/** Collects the gaps of a sketch, which are decided once the whole text has been read. */
export class GapList {
  readonly gaps: Gap[] = [];

  constructor(
    readonly model: Model,
    readonly allowsGaps: boolean,
  ) {}

  /** Takes a step that is a gap. Returns a fault if gaps are not allowed. */
  add(
    before: Pick<ReadStep, 'execution' | 'text'>,
    step: ReadStep,
    index: number,
  ): ChainFault | undefined {
    const written = step.gap!;
    const names = [
      before.text?.name ?? written.ends[0],
      step.text?.name ?? written.ends[1],
    ] as const;
    const named = written.at.variables && { names };
    const gap = { ...named, ...written, from: before.execution, to: step.execution, index };
    if (!this.allowsGaps) return this.#forbidden(gap);
    this.gaps.push(gap);
    return undefined;
  }

  #forbidden({ at, from, to, index, ends, names, isStatement, isEllipsis }: Gap): ChainFault {
    const fault = { code: 'claim.gap', path: [] } as const;
    if (isStatement) {
      const message = `no stated links connect ${(names ?? ends).join(' to ')}`;
      const hint = 'gaps are not allowed here, so state the links between these executions';
      return { kind: 'demand', at, fault: { ...fault, explanation: { message, hint } } };
    }
    if (isEllipsis) return { kind: 'demand', at, fault };
    // A ≈ could have been a single link, so the kernel says why it is not.
    const checker = new Checker(this.model);
    checker.push(from);
    return { kind: 'rejected', at, rejected: { ...checker.push(to)!, index }, isGap: true };
  }
}
