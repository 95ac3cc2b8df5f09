import type { Model } from '../../kernel/model/model.js';
import { allowsAnyCrashes } from '../../model/failures/adversary.js';
import { deadlineWith } from '../../model/problem/problem.js';
import { type Chain, type HeadingOf, WalkLevel } from '../chain/chain.js';
import { effect, type Lemma, length, partsOf } from '../chain/derivation.js';
import { heading } from '../chain/heading.js';
import { earlyUniformChain } from './early-uniform-chain.js';
import { notBuilt, STRATEGIES, type Strategy } from './strategy.js';
import { twoHalvesChain } from './two-halves.js';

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

/** A chain for a problem that needs no search, or undefined if none is known. */
export function constructedChain(model: Model, strategy: Strategy = 'textbook'): Chain | undefined {
  const textbookModel = textbookModelFor(model, strategy);
  if (textbookModel === undefined) return uniformChain(model);
  const whole = { ...STRATEGIES[strategy](textbookModel), model };
  return strategy === 'textbook' ? partNeeded(whole) : whole;
}

/** The chains that only uniform agreement allows. */
function uniformChain(model: Model): Chain | undefined {
  if (hasTwoHalves(model)) return twoHalvesChain(model);
  const e = earlyUniformCrashes(model);
  return e === undefined ? undefined : partNeeded(earlyUniformChain(model, e));
}

/** Whether either half of the processes can be blamed for the messages between the halves. */
export function hasTwoHalves({ n, f, failures, problem }: Model): boolean {
  return problem?.uniform === true && failures === 'general-omission' && n <= 2 * f;
}

/**
 * The fewest crashes e with which a deadline violates the bound of e+2 rounds, if there are any.
 */
function earlyUniformCrashes(model: Model): number | undefined {
  const { f, rounds, problem } = model;
  if (!problem?.uniform || !allowsAnyCrashes(model)) return undefined;
  const e = (problem.deadline ?? []).findIndex((round, faulty) => round <= faulty + 1);
  return e >= 0 && e + 2 <= Math.min(f, rounds) ? e : undefined;
}

/** A broadcast only needs the input of p0 to change, and commit that of the last process. */
function partNeeded(whole: Chain): Chain {
  const { n, problem } = whole.model;
  if (problem?.validity === 'sender') return turnOf(whole, 0);
  return problem?.validity === 'commit' ? turnOf(whole, n - 1) : whole;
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
  const outline: HeadingOf = (path, link, names) =>
    link ? whole.outline!([root, ...path.slice(1)], link, names) : heading(`α^${i}`);
  return {
    ...whole,
    start: { inputs: whole.start.inputs.map((_, p) => Number(p < i)), crashes: [] },
    derivation,
    outline,
    name: (path) => (path.length > 1 ? whole.name([root, ...path.slice(1)]) : `α^${i}`),
  };
}
