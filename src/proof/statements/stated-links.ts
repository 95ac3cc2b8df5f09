import { Checker } from '../../kernel/chain/checker.js';
import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { WrittenGap } from '../../similarity/connect/written-gap.js';
import { LinkTest } from '../../similarity/link/link-test.js';
import type { Work } from '../../support/work.js';
import { type ChainFault, FaultList, type FaultTally, unreadableFault } from '../faults/faults.js';
import type { ReadStep, Unreadable } from '../read/step.js';
import type { StepText } from '../read/step-text.js';
import type { ParsedTerm } from '../read/terms.js';
import type { ReadableInstances } from './instance-steps.js';
import { PAUSE_INTERVAL, stepsOf } from './instances.js';
import { StatedGraph, type StatedStep } from './stated-graph.js';

/** A ≈ or an ellipsis in one instance. */
export interface StatedGap extends StatedStep {
  readonly gap: WrittenGap;
  /** The number of steps before it in all instances. */
  readonly index: number;
}

interface PlacedNode {
  readonly text: StepText;
  readonly node: number;
}

/** Checks each instance as a chain of its own, which gives the graph of the stated links. */
export function* checkInstances(
  parts: readonly ReadableInstances[],
  model: Model,
  all = false,
): Work<StatedLinks> {
  const stated = new StatedLinks(model, all);
  for (const { lists, builder } of parts) {
    const instances = lists.flatMap((it) => it.instances);
    for (const [i, instance] of instances.entries()) {
      if (!stated.add(stepsOf(instance, builder(NO_LABELS)))) return stated;
      const isLong = instance.statement.terms.length > 8;
      if (i % PAUSE_INTERVAL === 0 || isLong) yield i / instances.length;
    }
  }
  stated.finish();
  return stated;
}

const NO_LABELS = { labels: 'none' } as const;

/** Checks each ~ in the instances of statements, and builds the graph of the stated links. */
export class StatedLinks implements FaultTally {
  readonly graph = new StatedGraph();
  readonly faults = new FaultList();
  /** The number of instances of ~, and of those that are valid. */
  links = 0;
  right = 0;
  gaps: readonly StatedGap[] = [];
  #steps = 0;
  readonly #test: LinkTest;
  /** The instances of each ≈ or ellipsis, and whether every one of them is a single link. */
  readonly #gaps = new Map<ParsedTerm, { instances: StatedGap[]; areLinks: boolean }>();

  /** @param all whether to go on after a fault */
  constructor(
    readonly model: Model,
    readonly all: boolean,
  ) {
    this.#test = new LinkTest(model);
  }

  /** Takes the steps of one instance. Returns whether checking goes on. */
  add(steps: Iterable<ReadStep | Unreadable>): boolean {
    let last: PlacedNode | undefined;
    for (const step of steps) {
      if (step.kind === 'invalid') {
        this.faults.add(unreadableFault(step), this.#steps);
        last = undefined;
      } else if (step.sign === '=') last &&= this.#equate(last, step.text!);
      else last = this.#link(last, step);
      if (!this.all && !this.faults.isEmpty) return false;
    }
    return true;
  }

  /**
   * Completes the graph and `gaps`. A ≈ counts as a link only if all its instances are, because
   * `α_j^i ≈ α_k^i` would otherwise leave it to sameview to find the proof.
   */
  finish(): void {
    const gaps = [...this.#gaps.values()];
    for (const { instances } of gaps.filter((it) => it.areLinks))
      for (const { gap: _, ...step } of instances) this.graph.join({ ...step, kind: 'link' });
    this.graph.joinSpellings(this.model.rounds);
    this.gaps = gaps.flatMap((it) => (it.areLinks ? [] : it.instances));
  }

  #equate({ node: from, text: source }: PlacedNode, target: StepText): PlacedNode {
    const to = this.graph.add(target);
    this.graph.join({ kind: 'equal', from, to, source, target });
    return { text: target, node: to };
  }

  /** Returns the step's node, unless its execution is invalid. */
  #link(before: PlacedNode | undefined, step: ReadStep): PlacedNode | undefined {
    const { witness, gap } = step;
    const target = step.text!;
    const index = this.#steps++;
    // A link that follows an invalid execution cannot be checked.
    const named = before || index === 0 ? witness : undefined;
    const found = this.#check(before?.text.execution, step.execution, named, gap !== undefined);
    const rejected = typeof found === 'object' ? found : undefined;
    const isValid = !rejected?.fault.code.startsWith('execution.');
    const placed = isValid ? { text: target, node: this.graph.add(target) } : undefined;
    if (before && !gap) this.links++;
    if (rejected && !(gap && isValid))
      this.faults.add(rejection(before?.text, step, rejected), this.#steps);
    else if (before) {
      const { node: from, text: source } = before;
      const to = placed!.node;
      if (gap) this.#addGap({ from, to, source, target, gap, index }, found === true);
      else {
        this.right++;
        const isEllipsis = step.sign === '…';
        this.graph.join({ kind: 'link', from, to, source, target, witness, isEllipsis });
      }
    }
    return placed;
  }

  /** Whether a step is a link. Unless it need not be one, the kernel says why it is not. */
  #check(
    before: Execution | undefined,
    execution: Execution,
    witness: number | undefined,
    mayBeGap: boolean,
  ): boolean | Rejected {
    const isLink = before
      ? this.#test.isLink(before, execution, witness)
      : (witness === undefined && this.#test.isValid(execution)) || undefined;
    if (isLink || (mayBeGap && isLink === false)) return isLink;
    const checker = new Checker(this.model);
    if (before) checker.push(before);
    return checker.push(execution, witness) ?? true;
  }

  #addGap(stated: StatedGap, isLink: boolean): void {
    const { term } = stated.target;
    const gaps = this.#gaps.get(term) ?? { instances: [], areLinks: true };
    gaps.instances.push(stated);
    gaps.areLinks &&= isLink && !stated.gap.isEllipsis;
    this.#gaps.set(term, gaps);
  }
}

function rejection(before: StepText | undefined, step: ReadStep, rejected: Rejected): ChainFault {
  const at = step.locate(rejected.fault.path);
  const names = [before?.name, step.text!.name] as const;
  return { kind: 'rejected', at, rejected, names, isStatement: true };
}
