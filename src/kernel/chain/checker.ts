import type { Execution } from '../model/execution.js';
import { isWithin, type Model } from '../model/model.js';
import { PackedExecution } from '../model/packed-execution.js';
import { Difference } from './difference.js';
import { areForcedApart, forcedValue } from './problem.js';
import { compareEach } from './process-comparison.js';
import {
  assertClaim,
  type Claim,
  type Fault,
  type LinkFault,
  type Rejected,
  type Verdict,
} from './verdict.js';

/**
 * Checks a chain one execution at a time, in constant memory. Call `push` for each execution, then
 * call `verdict`. The checker compares the two executions of each link itself, and verifies any
 * witness (a process that cannot distinguish them) that is named. If no claim is given, it is
 * `bound` if validity forces different decisions at the ends, as in α^0 and α^n, and `similar`
 * otherwise.
 * @lemma L3
 */
export class Checker {
  readonly model: Model;
  readonly #difference: Difference;
  #before: PackedExecution;
  #after: PackedExecution;
  #start: Execution | undefined;
  #count = 0;
  #rejected: Rejected | undefined;

  /** @throws RangeError if `model` or `claim` is invalid; call `modelFault` first */
  constructor(
    model: Model,
    readonly claim?: Claim,
  ) {
    assertClaim(claim);
    this.#before = new PackedExecution(model);
    this.#after = new PackedExecution(model);
    this.model = this.#before.model;
    this.#difference = new Difference(this.model);
  }

  /** The number of executions accepted so far. */
  get count(): number {
    return this.#count;
  }

  /**
   * Checks the next execution and its link from the previous one. If `witness` is omitted, any
   * process may be the witness. Once the chain is rejected, every call returns that rejection.
   *
   * Do not mutate an execution after pushing it, because the checker skips any part that is the
   * same object as last time. The verdict reports the ends as they were when they were read.
   */
  push(execution: Execution, witness?: number): Rejected | undefined {
    if (this.#rejected) return this.#rejected;
    const fault = this.#faultOf(execution, witness);
    if (fault) {
      const [index, before] = [this.#count, this.#start && this.#before.copy()];
      this.#rejected = { kind: 'rejected', fault, index, before, execution };
      return this.#rejected;
    }
    [this.#before, this.#after] = [this.#after, this.#before];
    this.#start ??= this.#before.copy();
    this.#count++;
    return undefined;
  }

  /**
   * Returns what the executions pushed so far prove. You can push more afterwards.
   * @lemma L4
   */
  verdict(): Verdict {
    if (this.#rejected) return this.#rejected;
    const { claim, model } = this;
    const [start, links] = [this.#start, this.#count - 1];
    if (start === undefined) return claimFault('chain.empty', 0);
    const end = this.#before.copy();
    const isBound = areForcedApart(model, start, end);
    if (claim === 'bound' && !isBound)
      return claimFault('claim.end', links, links > 0 ? this.#after.copy() : undefined, end);
    const proven = claim ?? (isBound ? 'bound' : 'similar');
    return { kind: 'accepted', claim: proven, model, links, start, end };
  }

  #faultOf(execution: Execution, witness: number | undefined): Fault | undefined {
    const fault = this.#after.load(execution);
    if (fault) return fault;
    if (this.#count > 0) return this.#linkFault(witness);
    if (witness !== undefined) return { code: 'link.first', path: ['witness'], witness };
    const forced = forcedValue(this.model, this.#after.copy());
    const isStart = forced === 0 || (forced === 1 && this.model.problem !== undefined);
    return this.claim === 'bound' && !isStart ? { code: 'claim.start', path: [] } : undefined;
  }

  /**
   * A process that is correct and has the same view in both executions is a witness for every
   * problem. That is quick to confirm, so it is tried before the general rule in `carries`.
   * @lemma L2
   */
  #linkFault(witness: number | undefined): LinkFault | undefined {
    if (witness !== undefined) return this.#witnessFault(witness);
    this.#difference.propagate(this.#before, this.#after);
    if (this.#difference.witness(this.#before, this.#after) !== undefined) return undefined;
    const standings = compareEach(this.#before, this.#after);
    const hasWitness = standings.some((it) => it.witness);
    return hasWitness ? undefined : { code: 'link.no-witness', path: [], standings };
  }

  #witnessFault(witness: number): LinkFault | undefined {
    const before = this.#before;
    const after = this.#after;
    if (!isWithin(witness, 0, this.model.n - 1))
      return { code: 'link.witness-range', path: ['witness'], witness };
    const isFaulty = before.isFaulty(witness) || after.isFaulty(witness);
    if (!isFaulty) this.#difference.propagate(before, after, witness);
    if (!isFaulty && !this.#difference.has(witness)) return undefined;
    const standings = compareEach(before, after);
    if (standings[witness]!.witness) return undefined;
    const code = isFaulty ? 'link.witness-faulty' : 'link.view-differs';
    return { code, path: ['witness'], witness, standings };
  }
}

function claimFault(
  code: 'chain.empty' | 'claim.end',
  index: number,
  before?: Execution,
  execution?: Execution,
): Rejected {
  return { kind: 'rejected', fault: { code, path: [] }, index, before, execution };
}
