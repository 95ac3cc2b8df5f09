import type { Model } from '../../kernel/model/model.js';
import { type Chain, type HeadingOf, WalkLevel } from '../chain/chain.js';
import { effect, type Lemma, length, partsOf } from '../chain/derivation.js';
import { heading } from '../chain/heading.js';
import { notBuilt, STRATEGIES, type Strategy } from '../chain/strategy.js';
import { deadlineWith } from './problem.js';

/**
 * The smallest model for textbook consensus (one without a `problem`) whose chain also proves the
 * bound for this model's problem. A chain with e failures in d rounds proves it if the processes
 * must decide by round d with e failures. Undefined if the strategy can build no such chain.
 */
export function textbookModelFor(
  { problem, ...model }: Model,
  strategy: Strategy = 'textbook',
): Model | undefined {
  const early = (problem?.deadline ?? []).slice(0, model.f + 1).map((_, f) => ({
    ...model,
    f,
    rounds: deadlineWith(problem?.deadline, f, model.rounds),
  }));
  return [...early, model].find((it) => notBuilt(strategy, it) === undefined);
}

/** The part of a strategy's chain that a problem needs, or undefined if it does not apply. */
export function constructedChain(model: Model, strategy: Strategy = 'textbook'): Chain | undefined {
  const textbookModel = textbookModelFor(model, strategy);
  const whole = textbookModel && { ...STRATEGIES[strategy](textbookModel), model };
  if (whole === undefined || strategy !== 'textbook') return whole;
  if (model.problem?.validity === 'sender') return turnOf(whole, 0);
  return model.problem?.validity === 'commit' ? turnOf(whole, model.n - 1) : whole;
}

/** The textbook chain from α^i to α^(i+1). Its executions keep their names. */
function turnOf(whole: Chain, i: number): Chain {
  const turn = partsOf(whole.derivation).at(i)!;
  const derivation: Lemma = {
    kind: 'lemma',
    title: `α^${i} to α^${i + 1}`,
    length: length(turn),
    effect: effect(turn),
    parts: () => [turn],
  };
  const root = new WalkLevel(whole.derivation, i + 1);
  const outline: HeadingOf = (path, link) =>
    link ? whole.outline!([root, ...path.slice(1)], link) : heading(`α^${i}`);
  return {
    ...whole,
    start: { inputs: whole.start.inputs.map((_, p) => Number(p < i)), crashes: [] },
    derivation,
    outline,
    name: (path) => (path.length > 1 ? whole.name([root, ...path.slice(1)]) : `α^${i}`),
  };
}
