import type { Model } from '../../../src/kernel/model/model.js';
import type { Algorithm } from '../../../src/refute/algorithm/algorithm.js';
import { CONSENSUS } from '../../../src/refute/algorithm/property.js';
import { Recorder } from '../../../src/refute/algorithm/recorder.js';
import { conclusionOf, exhausting } from '../../../src/refute/exhaustive/exhaust.js';
import { MergedSearch } from '../../../src/refute/exhaustive/merged-search.js';
import { Behaviour } from '../../../src/refute/merging/behaviour.js';
import { Histories } from '../../../src/refute/merging/histories.js';
import { judgeOf } from '../../../src/refute/merging/tally.js';
import { Simulator } from '../../../src/refute/simulator/simulator.js';
import { runToEnd } from '../../../src/work.js';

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
