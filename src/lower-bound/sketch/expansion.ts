import { similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Path } from '../../kernel/model/model.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import { LimitReached } from '../../work.js';
import type { Chain, Step } from '../chain/chain.js';
import { changesBetween, linkTo } from '../chain/changes-between.js';
import { ChainJudge } from '../chain/check/chain-judge.js';
import type { ChainDemands } from '../chain/check/demands.js';
import { type Derivation, type Lemma, length } from '../chain/derivation.js';
import type { Leap } from '../chain/format/result.js';
import { EXECUTION_NAMES, endsFrom } from '../chain/name.js';
import type { FilledGap } from './judge-sketch.js';

/** The maximum number of executions that a file may spell out. They take about a gigabyte. */
export const MAX_WRITTEN = 4_000_000;

/** A judge that keeps the author's executions and labels, to build the chain without gaps. */
export class SketchExpansion extends ChainJudge {
  override readonly ignoresNames = false;
  readonly #steps: (Step & { label: string | undefined })[] = [];

  constructor(demands: ChainDemands) {
    super(demands, false, []);
  }

  /** @throws LimitReached after `MAX_WRITTEN` executions */
  override execution(
    execution: Execution,
    witness: number | undefined,
    label?: string,
    leap?: Leap,
  ): Path | undefined {
    if (this.#steps.push({ execution, witness, label }) > MAX_WRITTEN) throw new LimitReached();
    return super.execution(execution, witness, label, leap);
  }

  rename(label: string): void {
    this.#steps.at(-1)!.label ??= label;
  }

  /** The chain, if it has no fault. It has one part for each step that the author wrote. */
  chain(gaps: readonly FilledGap[]): Chain {
    const steps = this.#steps;
    const start = steps[0]!.execution;
    const fills = new Map(gaps.map(({ index, chain }) => [index - 1, chain.derivation]));
    const links = (i: number): bigint => (fills.has(i) ? length(fills.get(i)!) : 1n);
    const at = (i: number): Derivation => fills.get(i) ?? this.#link(i + 1);
    const derivation: Lemma = {
      kind: 'lemma',
      title: 'the whole chain',
      length: gaps.reduce(
        (sum, { index }) => sum + links(index - 1) - 1n,
        BigInt(steps.length - 1),
      ),
      effect: changesBetween(start, steps.at(-1)!.execution),
      until: (i) => changesBetween(start, steps[i]!.execution),
      parts: () => ({ length: steps.length - 1, at, links }),
    };
    return {
      model: this.checker.model,
      start,
      derivation,
      ...EXECUTION_NAMES,
      label: (execution, path) => {
        const own = endsFrom(path, 1) ? steps[path[0]!.next]!.label : undefined;
        return own?.replace(/\p{Cc}/gu, ' ').trim() || textbookNameOf(execution);
      },
    };
  }

  /** The author's link to execution `i`, with a witness even if the text names none. */
  #link(i: number): Derivation {
    const [before, step] = [this.#steps[i - 1]!.execution, this.#steps[i]!];
    if (step.witness !== undefined) return linkTo(step, before);
    const compared = similarity(this.checker.model, before, step.execution);
    const witness = compared.kind === 'compared' ? compared.witnesses[0] : undefined;
    return linkTo({ ...step, witness }, before);
  }
}
