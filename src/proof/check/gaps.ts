import { Checker } from '../../kernel/chain/checker.js';
import type { Model } from '../../kernel/model/model.js';
import type { Gap } from '../../similarity/connect/fill-gaps.js';
import type { ReadingGuess } from '../../support/input/reading.js';
import type { ChainFault } from '../faults/faults.js';
import type { ReadStep } from '../read/step.js';

/** Collects the gaps of a sketch, which are decided once the whole text has been read. */
export class GapList {
  readonly gaps: Gap[] = [];
  /** One for each rejected ellipsis that its author may have meant to state links, by its line. */
  readonly guesses = new Map<number, ReadingGuess>();

  constructor(
    readonly model: Model,
    readonly allowsGaps: boolean,
    /** Whether to collect even forbidden gaps, to find out if one of them is false. */
    readonly keepsForbidden: boolean,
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
    if (this.allowsGaps || this.keepsForbidden) this.gaps.push(gap);
    if (this.allowsGaps) return undefined;
    // If the inputs change, then the ellipsis leaves out the heart of the proof.
    if (gap.obstacle && gap.from.inputs.every((input, p) => input === gap.to.inputs[p]))
      this.guesses.set(gap.at.line, ellipsisGuess(gap));
    return this.#forbidden(gap);
  }

  #forbidden({ at, from, to, index, ends, names, isStatement, obstacle }: Gap): ChainFault {
    const fault = { code: 'claim.gap', path: [] } as const;
    if (isStatement) {
      const why = obstacle ? `; the ellipsis states none, because ${obstacle}` : '';
      const message = `no stated links connect ${(names ?? ends).join(' to ')}${why}`;
      const hint = 'gaps are not allowed here, so state the links between these executions';
      return { kind: 'demand', at, fault: { ...fault, explanation: { message, hint } } };
    }
    if (obstacle) return { kind: 'demand', at, fault: { ...fault, obstacle } };
    // A ≈ could have been a single link, so the kernel says why it is not.
    const checker = new Checker(this.model);
    checker.push(from);
    return { kind: 'rejected', at, rejected: { ...checker.push(to)!, index }, isGap: true };
  }
}

function ellipsisGuess({ at: { line, column }, obstacle }: Gap): ReadingGuess {
  return {
    at: { line, column },
    assumed: `the ellipsis on line ${line} was read as a gap, because ${obstacle}`,
    remedy: 'write out its links, or state them with a variable',
    touches: (other) => other === line,
  };
}
