import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { unfold } from '../../../model/events/unfold.js';
import type { Step } from '../../../similarity/chain/chain.js';
import { detourSteps } from '../../../similarity/generate/detour.js';
import { itemAt } from '../../../support/collections/item-at.js';
import type { ExerciseSource, ExerciseSteps } from '../exercise.js';
import { comparisons, longSegment, witnesses } from './chain-steps.js';
import { sendersTo } from './view-exercise.js';

/** Steps with one link that has no witness, although it seems to unless messages are followed. */
export interface RelayedChange {
  /** The invalid link names a process that notices the change only because another tells it. */
  readonly invalidSteps: ExerciseSteps;
  /** The same steps, with two executions that repair the link. */
  readonly validSteps: ExerciseSteps;
}

/** About every seventh position of the textbook chain is suitable. */
const MAX_TRIES = 200;

/**
 * Cuts `links` links from the chain, one of which skips the executions that keep a process from
 * passing a change on. Returns undefined under older rules, with a single round, and if the chain
 * has no such section.
 */
export function relayedChange(source: ExerciseSource, links: number): RelayedChange | undefined {
  const { model, random, rules } = source;
  if (!rules.asksAboutRelaying || model.rounds < 2) {
    return undefined;
  }

  const linksBefore = random.below(links);
  const linksAfter = links - 1 - linksBefore;
  for (let i = 0; i < MAX_TRIES; i++) {
    // Silencing a process and restoring it takes fewer than 2n links.
    const segment = longSegment(source, links + 2 * model.n);
    const change = changeIn(model, segment, linksBefore, linksAfter);
    if (change) {
      return change;
    }
  }
  return undefined;
}

/** Makes the invalid link after the first `linksBefore` links, and skips as little as possible. */
function changeIn(
  model: Model,
  segment: ExerciseSteps,
  linksBefore: number,
  linksAfter: number,
): RelayedChange | undefined {
  for (let at = linksBefore + 1; at < segment.length - linksAfter; at++) {
    const start = itemAt(segment, linksBefore);
    const end = itemAt(segment, at);
    const listener = toldProcess(model, start.execution, end.execution);
    if (listener === undefined) {
      continue;
    }
    const detour = detourFor(model, listener, start.execution, end.execution);
    if (detour === undefined) {
      continue;
    }

    const before = segment.slice(0, linksBefore + 1);
    const repair = detour.map((step) => ({ ...start, ...step }));
    const after = [{ ...end, witness: listener }, ...segment.slice(at + 1, at + 1 + linksAfter)];
    return { invalidSteps: [...before, ...after], validSteps: [...before, ...repair, ...after] };
  }
  return undefined;
}

/**
 * Returns a correct process that hears from the same processes in both executions, and learns of a
 * difference only after round 1. Returns undefined if there is none, or if the two are similar.
 */
function toldProcess(model: Model, first: Execution, second: Execution): number | undefined {
  const all = comparisons(model, first, second);
  if (all.some((it) => it.witness)) {
    return undefined;
  }

  const rounds = Array.from({ length: model.rounds }, (_, i) => i + 1);
  const heardBy = (process: number, execution: Execution): string => {
    const run = unfold(execution, model.rounds);
    return rounds.map((round) => sendersTo(run, process, round)).join(';');
  };
  return all.find(
    ({ process, faulty, difference }) =>
      !faulty &&
      difference !== undefined &&
      difference.round > 1 &&
      heardBy(process, first) === heardBy(process, second),
  )?.process;
}

/**
 * Returns two executions between `first` and `second`, in which the process that tells `listener`
 * crashes in the last round and reaches nobody else. The listener does not notice the crash, and
 * another process then does not notice the change.
 */
function detourFor(
  model: Model,
  listener: number,
  first: Execution,
  second: Execution,
): readonly Step[] | undefined {
  const cause = comparisons(model, first, second)[listener]?.difference?.cause;
  if (cause?.kind !== 'told') {
    return undefined;
  }

  const otherCrashes = ({ crashes }: Execution): number =>
    crashes.filter(({ process }) => process !== cause.sender).length;
  if (Math.max(otherCrashes(first), otherCrashes(second)) >= model.f) {
    return undefined;
  }

  const crash = { process: cause.sender, round: model.rounds, reaches: [listener] };
  const steps = detourSteps(model, [first, second], [{ crash, witness: listener }]);
  const isValid = steps.slice(1).every(({ execution, witness }, i) => {
    const before = itemAt(steps, i).execution;
    return witness !== undefined && witnesses(model, before, execution).includes(witness);
  });
  return isValid ? steps.slice(1, -1) : undefined;
}
