import type { Model } from '../../../../src/kernel/model/model.js';
import type { Algorithm } from '../../../../src/lower-bound/refute/algorithm.js';
import { Behaviour } from '../../../../src/lower-bound/refute/exhaustive/behaviour.js';
import { conclusionOf, exhausting } from '../../../../src/lower-bound/refute/exhaustive/exhaust.js';
import { Histories } from '../../../../src/lower-bound/refute/exhaustive/histories.js';
import { MergedSearch } from '../../../../src/lower-bound/refute/exhaustive/search.js';
import { judgeOf } from '../../../../src/lower-bound/refute/exhaustive/tally.js';
import { CONSENSUS } from '../../../../src/lower-bound/refute/property.js';
import { Recorder } from '../../../../src/lower-bound/refute/recorder.js';
import { Simulator } from '../../../../src/lower-bound/refute/simulator.js';
import { runToEnd } from '../../../../src/work.js';

/** The merged search as users get it. */
export function exhaust(algorithm: Algorithm, model: Model, problem = CONSENSUS) {
  return runToEnd(exhausting(new Simulator(algorithm, model), problem, 1e6));
}

/** The merged search with one kind of tables, whether or not it pays. */
export function searchBy(
  kind: 'states' | 'histories',
  algorithm: Algorithm,
  model: Model,
  problem = CONSENSUS,
) {
  const states = new Behaviour(algorithm, model, false, Recorder.sized(model));
  const tables = kind === 'states' ? states : new Histories(states);
  return runToEnd(conclusionOf(new MergedSearch(tables, judgeOf(problem), 1e6)));
}
