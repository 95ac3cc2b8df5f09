/*
 * An attack is one random execution with Byzantine processes. They follow scripts, which choose
 * their messages from what correct processes sent in earlier executions (`scripts.ts`).
 */

import type { Execution, Value } from '../../../../../kernel/model/execution.js';
import type { Model } from '../../../../../kernel/model/model.js';
import { type Forge, forgeOf, hasSignatures } from '../../../../../model/failures/adversary.js';
import { Random } from '../../../../../support/random.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import { type AttackRun, runAttack, type Script } from './attack-run.js';
import { type AttackKind, Scripts } from './scripts.js';

/**
 * The kinds of attack that take turns, for each limit on what may be forged. In `own`, a Byzantine
 * process replays its own correct messages. Every list has it, because it is the most likely to
 * work. `well-formed` adds other processes' messages and mixtures of their fields, and `malformed`
 * adds damaged messages.
 */
const ATTACK_ROTATION: Readonly<Record<Forge, readonly Forge[]>> = {
  own: ['own'],
  'well-formed': ['own', 'well-formed'],
  malformed: ['own', 'well-formed', 'malformed'],
};

/** The scripts may learn from each of the first `always` attacks, and then from one in `oneIn`. */
const LEARNING = { always: 200, oneIn: 5 };

/**
 * An endless, seeded stream of executions with Byzantine processes. Unless malformed messages are
 * asked for, it leaves out those in which the algorithm throws during an attack that is not limited
 * to each process's own messages.
 * @throws AlgorithmFaultError
 */
export function randomAttacks(simulator: Simulator, seed: number): Generator<Execution, never> {
  return rotateAttacks(simulator, seed, ATTACK_ROTATION[forgeOf(simulator.model)]);
}

/**
 * Like `randomAttacks`, but most forged messages have one or more edits.
 * @throws AlgorithmFaultError
 */
export function editedAttacks(simulator: Simulator, seed: number): Generator<Execution, never> {
  return rotateAttacks(simulator, seed, ['own', 'edited', 'edited', 'edited']);
}

function* rotateAttacks(
  simulator: Simulator,
  seed: number,
  rotation: readonly AttackKind[],
): Generator<Execution, never> {
  const attacker = new Attacker(simulator, seed);
  const forge = forgeOf(simulator.model);
  for (const { execution } of attacker.warmUp()) yield execution;
  for (;;)
    for (const kind of rotation) {
      const { execution, trial } = attacker.attack(kind);
      const hasThrown = trial.kind === 'faulty' && trial.fault.code === 'algorithm.threw';
      if (!hasThrown || kind === 'own' || forge === 'malformed') yield execution;
    }
}

/**
 * Makes random attacks. The correct processes are split into camps, and a Byzantine process follows
 * a different script for each camp. The scripts learn twins, which replay an earlier execution's
 * messages, and forms, which are the message shapes and field values to mix.
 */
export class Attacker {
  readonly scripts: Scripts;
  readonly #random: Random;
  #attacks = 0;

  constructor(
    readonly simulator: Simulator,
    seed: number,
  ) {
    this.#random = new Random(seed);
    this.scripts = new Scripts(simulator, this.#random);
  }

  /**
   * Runs the failure-free executions with equal inputs, which give the first scripts. This must be
   * done before any attack.
   * @throws AlgorithmFaultError
   */
  *warmUp(): Generator<AttackRun, void> {
    const { n, values = 2 } = this.simulator.model;
    for (let value = 0; value < values; value++) {
      const plan = { inputs: new Array(n).fill(value), byzantine: [], script: () => undefined };
      const run = runAttack(this.simulator, plan);
      this.scripts.learnTwins(run, [], true);
      this.#learnForms(run);
      yield run;
    }
  }

  /** @throws AlgorithmFaultError */
  attack(kind: AttackKind): AttackRun {
    const [{ model }, random] = [this.simulator, this.#random];
    const byzantine = randomCoalition(model, random);
    const inputs = randomInputs(model, random);
    const script = perCampScript(model, byzantine, () => this.scripts.randomScript(kind), random);
    const run = runAttack(this.simulator, { inputs, byzantine, script });
    const shouldLearn = ++this.#attacks <= LEARNING.always || this.#attacks % LEARNING.oneIn === 0;
    if (shouldLearn && kind === 'own') this.scripts.learnTwins(run, byzantine, false);
    if (shouldLearn && (kind === 'own' || kind === 'well-formed')) this.#learnForms(run);
    return run;
  }

  #learnForms(run: AttackRun): void {
    if (forgeOf(this.simulator.model) !== 'own') this.scripts.learnForms(run);
  }
}

/**
 * A script that picks another one for each sender, round and camp. A strategy assigns a script to
 * each receiver. Values are repeated in the lists for `random.pick` to make them more likely.
 */
function perCampScript(
  model: Model,
  byzantine: readonly number[],
  randomScript: () => Script,
  random: Random,
): Script {
  const { n, rounds } = model;
  // A signed message does the most harm when it is too late to relay it.
  const firstSendingRound = hasSignatures(model)
    ? random.pick([1, 1, rounds, 1 + random.below(rounds + 1)])!
    : 1;
  // A strategy usually lasts, because independent lies tend to cancel each other out.
  const meanDuration = random.pick([1, 2, rounds, rounds * rounds])!;
  const sharesStrategy = random.below(4) > 0;
  const randomStrategy = (): readonly Script[] => {
    const scripts = Array.from({ length: random.pick([1, 2, 2, 2, 3, n])! }, randomScript);
    return assignCamps(n, scripts.length, random).map((camp) => scripts[camp]!);
  };
  const byRound: ReadonlyMap<number, readonly Script[]>[] = [];
  for (let round = 1; round <= rounds && byzantine.length > 0; round++) {
    const isKept = round > 1 && random.below(meanDuration) > 0;
    const shared = sharesStrategy && !isKept ? randomStrategy() : undefined;
    byRound[round] = isKept
      ? byRound[round - 1]!
      : new Map(byzantine.map((q) => [q, shared ?? randomStrategy()]));
  }
  return (from, round, to, power) =>
    round < firstSendingRound ? undefined : byRound[round]!.get(from)![to]!(from, round, to, power);
}

/**
 * Picks the Byzantine processes. It prefers f of them, with consecutive numbers, because leaders
 * usually take turns in order.
 */
function randomCoalition({ n, f, rounds }: Model, random: Random): readonly number[] {
  const size = rounds === 0 ? 0 : random.below(4) > 0 ? f : random.below(f + 1);
  const all = Array.from({ length: n }, (_, p) => p);
  const start = random.pick([0, 0, 1, n - size, random.below(n)])!;
  const order = random.below(3) === 0 ? random.shuffled(all) : all.map((p) => (p + start) % n);
  return order.slice(0, size).sort((p, q) => p - q);
}

function randomInputs({ n, values = 2 }: Model, random: Random): readonly Value[] {
  const order = random.shuffled(Array.from({ length: values }, (_, value) => value));
  const camps = random.below(4) === 0 ? 1 : 2 + random.below(Math.max(1, values - 1));
  return assignCamps(n, Math.min(camps, values), random).map((camp) => order[camp]!);
}

/** Each process's camp. The size of the first camp is uniform, so that any threshold can be hit. */
function assignCamps(n: number, camps: number, random: Random): readonly number[] {
  const first = camps === 1 ? n : random.below(n + 1);
  return random.shuffled(
    Array.from({ length: n }, (_, i) => (i < first ? 0 : 1 + random.below(camps - 1))),
  );
}
