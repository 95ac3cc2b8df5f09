import { similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { Chain, Step } from '../../similarity/chain/chain.js';
import { changesBetween, linkTo } from '../../similarity/chain/changes-between.js';
import { type Derivation, type Lemma, length } from '../../similarity/chain/derivation.js';
import { EXECUTION_NAMES, endsFrom } from '../../similarity/chain/name.js';
import { LimitReached } from '../../support/work.js';
import type { ValidChain } from './checked-chain.js';
import type { KeptStep, StepKeeper } from './kept-steps.js';

/** The maximum number of executions that a file may spell out. They take about a gigabyte. */
export const MAX_WRITTEN = 4_000_000;

/** Keeps every step of a chain, and throws `LimitReached` after `MAX_WRITTEN` of them. */
export function keepAll(): StepKeeper {
  const steps: KeptStep[] = [];
  return {
    steps,
    add(step) {
      if (steps.push(step) > MAX_WRITTEN) throw new LimitReached();
      return true;
    },
  };
}

/**
 * The chain with its gaps filled and its author's labels, if all its steps were kept. It has one
 * part for each step.
 */
export function expansionOf(checked: ValidChain): Chain {
  const { model, steps } = checked;
  const gaps = checked.status === 'sketch' ? checked.sketch.gaps : [];
  const start = steps[0]!.execution;
  const fills = new Map(gaps.map(({ index, chain }) => [index - 1, chain.derivation]));
  const links = (i: number): bigint => (fills.has(i) ? length(fills.get(i)!) : 1n);
  const at = (i: number): Derivation =>
    fills.get(i) ?? linkWithWitness(model, steps[i]!.execution, steps[i + 1]!);
  const derivation: Lemma = {
    kind: 'lemma',
    title: 'the whole chain',
    length: gaps.reduce((sum, { index }) => sum + links(index - 1) - 1n, BigInt(steps.length - 1)),
    effect: changesBetween(start, steps.at(-1)!.execution),
    until: (i) => changesBetween(start, steps[i]!.execution),
    parts: () => ({ length: steps.length - 1, at, links }),
  };
  return {
    model,
    start,
    derivation,
    ...EXECUTION_NAMES,
    spelling: gaps.find((it) => it.chain.spelling)?.chain.spelling,
    label: (execution, path) => {
      const own = endsFrom(path, 1) ? steps[path[0]!.next]!.label : undefined;
      return own?.replace(/\p{Cc}/gu, ' ').trim() || textbookNameOf(execution);
    },
  };
}

/** The author's link to a step, with a witness even if the text names none. */
function linkWithWitness(model: Model, before: Execution, step: Step): Derivation {
  if (step.witness !== undefined) return linkTo(step, before);
  const compared = similarity(model, before, step.execution);
  const witness = compared.kind === 'compared' ? compared.witnesses[0] : undefined;
  return linkTo({ ...step, witness }, before);
}
