import type { Diagnostic, Position } from '../../input/diagnostic.js';
import { Checker } from '../../kernel/chain/checker.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model, Path } from '../../kernel/model/model.js';
import type { ChainFault, FaultList } from '../faults/faults.js';
import { LinkTest } from '../link/link-test.js';
import type { ChainSink, InvalidExecution, Leap } from '../read/result.js';
import type { ParsedTerm } from '../read/terms.js';
import type { WrittenStep } from '../read/written-step.js';
import { StatedGraph, type StatedStep } from './stated-graph.js';

/** A ≈ or an ellipsis in one instance. */
export interface StatedClaim extends StatedStep {
  readonly leap: Leap;
  /** The number of steps before it in all instances. */
  readonly index: number;
}

interface PlacedNode {
  readonly written: WrittenStep;
  readonly node: number;
}

/**
 * Receives the instances of statements one after another, checks each ~, and builds
 * the graph of the stated links. Call `restart` before each instance, and `finish` last.
 */
export class StatedLinks implements ChainSink {
  readonly ignoresNames = true;
  readonly graph = new StatedGraph();
  /** The number of instances of ~, and of those that are valid. */
  links = 0;
  validLinks = 0;
  #steps = 0;
  readonly #test: LinkTest;
  #announced: WrittenStep | undefined;
  #last: PlacedNode | undefined;
  #pendingFault: ((at: Position) => ChainFault) | undefined;
  /** The instances of each ≈ or ellipsis, and whether every one of them is a single link. */
  readonly #claims = new Map<ParsedTerm, { instances: StatedClaim[]; areLinks: boolean }>();

  constructor(
    readonly checked: Model,
    readonly faults: FaultList,
    readonly all: boolean,
  ) {
    this.#test = new LinkTest(checked);
  }

  model(): void {}

  restart(): void {
    this.#last = undefined;
  }

  announce(written: WrittenStep): void {
    this.#announced = written;
  }

  execution(
    execution: Execution,
    witness: number | undefined,
    _name?: string,
    leap?: Leap,
  ): Path | undefined {
    const written = this.#announced!;
    const before = this.#last;
    const index = this.#steps++;
    // A link that follows an invalid execution cannot be checked.
    const named = before || index === 0 ? witness : undefined;
    const found = this.#check(before?.written.execution, execution, named, leap !== undefined);
    const rejected = typeof found === 'object' ? found : undefined;
    const isValid = !rejected?.fault.code.startsWith('execution.');
    this.#last = isValid ? { written, node: this.graph.add(written) } : undefined;
    if (before && !leap) this.links++;
    if (rejected && !(leap && isValid)) return this.#reject(rejected, before?.written, written);
    if (before) this.#join(before, witness, leap, found === true);
    return undefined;
  }

  /** Whether a step is a link. Unless it need not be one, the kernel says why it is not. */
  #check(
    before: Execution | undefined,
    execution: Execution,
    witness: number | undefined,
    isLeap: boolean,
  ): boolean | Rejected {
    const isLink = before
      ? this.#test.isLink(before, execution, witness)
      : (witness === undefined && this.#test.isValid(execution)) || undefined;
    if (isLink || (isLeap && isLink === false)) return isLink;
    const checker = new Checker(this.checked);
    if (before) checker.push(before);
    return checker.push(execution, witness) ?? true;
  }

  #join(
    before: PlacedNode,
    witness: number | undefined,
    leap: Leap | undefined,
    isLink: boolean,
  ): void {
    const { node: from, written: source } = before;
    const { node: to, written: target } = this.#last!;
    if (leap) {
      const claim = { from, to, source, target, leap, index: this.#steps - 1 };
      this.#claim(claim, isLink && !leap.isEllipsis);
    } else {
      this.validLinks++;
      this.graph.join({ kind: 'link', from, to, source, target, witness });
    }
  }

  respell(written: WrittenStep): void {
    const before = this.#last;
    if (before === undefined) return;
    const node = this.graph.add(written);
    this.#last = { written, node };
    this.graph.join({
      kind: 'equal',
      from: before.node,
      to: node,
      source: before.written,
      target: written,
    });
  }

  continueAfterError(
    at: Position,
    diagnostic: Diagnostic | undefined,
    cause?: InvalidExecution,
  ): boolean {
    if (diagnostic) this.restart();
    const unreadable =
      diagnostic && ({ kind: 'unreadable', diagnostic, ...(cause && { cause }) } as const);
    this.faults.add(unreadable ?? this.#pendingFault!(at), this.#steps);
    return this.all;
  }

  /**
   * Returns the claims that are not links. A ≈ counts as a link only if all its instances are,
   * because `α_j^i ≈ α_k^i` would otherwise leave it to sameview to pick out the proof.
   */
  finish(): readonly StatedClaim[] {
    const claims = [...this.#claims.values()];
    for (const { instances } of claims.filter((it) => it.areLinks))
      for (const { leap: _, ...step } of instances) this.graph.join({ ...step, kind: 'link' });
    return claims.flatMap((it) => (it.areLinks ? [] : it.instances));
  }

  #claim(claim: StatedClaim, isLink: boolean): void {
    const { term } = claim.target;
    const claims = this.#claims.get(term) ?? { instances: [], areLinks: true };
    claims.instances.push(claim);
    claims.areLinks &&= isLink;
    this.#claims.set(term, claims);
  }

  #reject(rejected: Rejected, before: WrittenStep | undefined, written: WrittenStep): Path {
    const names = [before?.name, written.name] as const;
    this.#pendingFault = (at) => ({ kind: 'rejected', at, rejected, names, isStatement: true });
    return rejected.fault.path;
  }
}
