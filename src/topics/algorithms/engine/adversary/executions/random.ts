import type { Crash, Execution, Omission } from '../../../../../kernel/model/execution.js';
import type { Model, OmissionKind } from '../../../../../kernel/model/model.js';
import { failuresOf } from '../../../../../model/failures/failure-kinds.js';
import { withFailures } from '../../../../../model/failures/omissions.js';
import { Random } from '../../../../../support/random.js';

/**
 * An endless, seeded stream of random executions. Every second one is shaped like those of the
 * lower bound's proof. For the rest, the number of faulty processes is uniform. Sampling executions
 * uniformly would mostly give many crashes with half of the messages lost, which rarely exposes a
 * bug.
 */
export function* randomExecutions(model: Model, seed: number): Generator<Execution, never> {
  const random = new Random(seed);
  const betweenCorrect = failuresOf(model).lossOf(false, false);
  if (betweenCorrect) for (;;) yield randomLossExecution(model, betweenCorrect, random);
  for (;;) {
    yield failuresOf(model).allowed(hiddenInputExecution(model, random), model);
    yield randomExecution(model, random);
  }
}

/**
 * Hides one input: its holder crashes and reaches only the next process, which crashes a round
 * later and reaches only the next, and so on. With more than two values, several can be hidden at
 * once, as in the proof for k-set agreement.
 */
function hiddenInputExecution(model: Model, random: Random): Execution {
  const { n, f, rounds, values = 2 } = model;
  const { mostAtOnce } = failuresOf(model);
  const hiddenValues = mostAtOnce < 2 ? 1 : 1 + random.below(Math.min(values - 1, mostAtOnce));
  const maxLength = Math.min(Math.floor(Math.min(f, n - 1) / hiddenValues), rounds);
  const length = random.below(2) === 0 ? maxLength : random.below(maxLength + 1);
  const start = 1 + random.below(rounds - length + 1);
  const order = random.shuffled(Array.from({ length: n }, (_, p) => p));
  const [usual, ...others] = random.shuffled(Array.from({ length: values }, (_, value) => value));
  // The process at index i of `order` carries secret i mod `hiddenValues`, and passes it on to the
  // process at index i + `hiddenValues`.
  const inputs = order.map((_, p) => {
    const place = order.indexOf(p);
    return place < hiddenValues ? others[place]! : usual!;
  });
  const crashes = order.slice(0, length * hiddenValues).map((process, i): Crash => {
    const next = order[i + hiddenValues];
    const round = start + Math.floor(i / hiddenValues);
    return { process, round, reaches: next === undefined ? [] : [next] };
  });
  return { inputs, crashes };
}

function randomExecution(model: Model, random: Random): Execution {
  const { n, rounds } = model;
  const { allowed, mostFailing, omits } = failuresOf(model);
  const processes = Array.from({ length: n }, (_, p) => p);
  const inputs = randomInputs(model, random);
  const count = rounds === 0 ? 0 : random.below(mostFailing(model) + 1);
  const crashes = random
    .shuffled(processes)
    .slice(0, count)
    .map((process): Crash => {
      const reached = random.below(n);
      return {
        process,
        round: 1 + random.below(rounds),
        reaches: processes.filter((q) => q !== process && random.below(n) < reached),
      };
    });
  const execution = { inputs, crashes };
  return allowed(omits.length === 0 ? execution : withOmissions(execution, model, random), model);
}

/** Maximum number of omissions per process. More rarely reveal anything new. */
const MAX_OMISSIONS = 8;

/** Gives most of the crashing processes omissions instead. A third of those still crash. */
function withOmissions({ inputs, crashes }: Execution, model: Model, random: Random): Execution {
  const omissions = crashes.flatMap(({ process }) =>
    random.below(4) === 0 ? [] : omissionsOf(process, model, random),
  );
  const kept = crashes.filter(
    ({ process }) => !omissions.some((it) => it.process === process) || random.below(3) === 0,
  );
  return withFailures(inputs, kept, omissions);
}

function omissionsOf(process: number, model: Model, random: Random): readonly Omission[] {
  const { n, rounds } = model;
  const times = Array.from({ length: rounds }, (_, i) =>
    failuresOf(model).omits.map((kind) => ({ process, round: i + 1, kind })),
  ).flat();
  const others = Array.from({ length: n }, (_, q) => q).filter((q) => q !== process);
  const count = 1 + random.below(Math.min(MAX_OMISSIONS, times.length));
  return random
    .shuffled(times)
    .slice(0, count)
    .map((it) => ({
      ...it,
      peers: random.below(2) === 0 ? others : random.shuffled(others).slice(0, random.below(n)),
    }));
}

function randomInputs({ n, values = 2 }: Model, random: Random): readonly number[] {
  const usual = random.below(values);
  const unusual = random.below(n + 1);
  return Array.from({ length: n }, () =>
    random.below(n) < unusual ? random.below(values) : usual,
  );
}

/** Maximum number of lost messages per execution, so that it fits in the recorder. */
const MAX_LOST = 1 << 22;

/**
 * Independent losses rarely hide anything for long, so each kind of network fault lasts for several
 * rounds.
 */
function randomLossExecution(model: Model, kind: OmissionKind, random: Random): Execution {
  const inputs = randomInputs(model, random);
  const processes = [...inputs.keys()];
  const duration = 1 + random.below(model.rounds + 1);
  const omissions: Omission[] = [];
  let isLost = randomNetworkFault(inputs, random);
  for (let round = 1; round <= model.rounds; round++) {
    if (random.below(duration) === 0) isLost = randomNetworkFault(inputs, random);
    let left = Math.min(failuresOf(model).mostLost(model), Math.floor(MAX_LOST / model.rounds));
    for (const process of random.shuffled(processes)) {
      if (left === 0) break;
      const lost = processes.filter((to) => to !== process && isLost(process, to));
      const peers = random
        .shuffled(lost)
        .slice(0, left)
        .sort((p, q) => p - q);
      left -= peers.length;
      if (peers.length > 0) omissions.push({ process, round, kind, peers });
    }
  }
  return withFailures(inputs, [], omissions);
}

type NetworkFault = (from: number, to: number) => boolean;

/**
 * The kinds of network fault: none, a mute or deaf process, a hidden value, a partition, or noise.
 */
function randomNetworkFault(inputs: readonly number[], random: Random): NetworkFault {
  const victim = random.below(inputs.length);
  const sides = inputs.map(() => random.below(2));
  const rate = random.fraction();
  return random.pick<NetworkFault>([
    () => false,
    (from) => from === victim,
    (_, to) => to === victim,
    (from, to) => inputs[from] === inputs[victim] && inputs[to] !== inputs[victim],
    (from, to) => sides[from] !== sides[to],
    () => random.fraction() < rate,
  ])!;
}
