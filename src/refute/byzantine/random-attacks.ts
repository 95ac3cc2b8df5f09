import type { Execution, Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { allPropose, faultyIn, withFailures } from '../../lower-bound/failures/omissions.js';
import { Random } from '../../random.js';
import { outcomeOf } from '../algorithm/fault.js';
import { copyMessage } from '../algorithm/message.js';
import { writeMessage } from '../algorithm/message-text.js';
import type { Simulator } from '../simulator/simulator.js';
import { runWatched } from '../simulator/watched.js';
import { declaredMessages } from './declared-messages.js';
import { forgeryTo } from './forgery.js';

/** The text of the message that a Byzantine process sends, or undefined for none. */
type Script = (from: number, round: number, to: number) => string | undefined;

/** Maximum number of earlier executions whose messages are kept, and how often one is added. */
const [MOST_RECORDED, RECORD_EVERY] = [16, 4];

/**
 * An endless, seeded stream of executions with Byzantine processes. The correct processes are split
 * into camps, and a Byzantine process shows each camp a different twin of itself: it replays what
 * it sent in an earlier execution in which it was correct. So every forged message is one that the
 * exhaustive search covers, and the algorithm's messages need not be understood.
 * @throws NoAnswer if the algorithm misbehaves in an execution that is recorded
 */
export function* randomAttacks(simulator: Simulator, seed: number): Generator<Execution, never> {
  const { model } = simulator;
  const { n, values = 2 } = model;
  const random = new Random(seed);
  const unanimous: Script[] = [];
  for (let value = 0; value < values; value++) {
    yield allPropose(n, value);
    unanimous.push(recorded(simulator, allPropose(n, value), SILENCE));
  }
  const others: Script[] = [];
  const anyScript = (): Script => {
    const kind = random.below(8);
    const usual = random.pick(unanimous)!;
    if (kind === 0) return SILENCE;
    if (kind < 3 && simulator.algorithm.byzantineMessages)
      return declaring(simulator, usual, random);
    return kind < 5 ? (random.pick(others) ?? usual) : usual;
  };
  for (let i = 0; ; i++) {
    const execution = attack(model, anyScript, random);
    yield execution;
    if (i % RECORD_EVERY === 0)
      others[(i / RECORD_EVERY) % MOST_RECORDED] = recorded(simulator, execution, unanimous[0]!);
  }
}

const SILENCE: Script = () => undefined;

function attack(model: Model, anyScript: () => Script, random: Random): Execution {
  const { n, rounds } = model;
  const byzantine = anyCoalition(model, random);
  const correct = Array.from({ length: n }, (_, p) => p).filter((p) => !byzantine.includes(p));
  const inputs = anyInputs(model, random);
  // A strategy usually lasts, because independent lies tend to cancel each other out.
  const duration = random.pick([1, 2, rounds, rounds * rounds])!;
  const isUnited = random.below(4) > 0;
  const anyStrategy = (): readonly Script[] => {
    const scripts = Array.from({ length: random.pick([1, 2, 2, 2, 3, n])! }, anyScript);
    return inCamps(n, scripts.length, random).map((camp) => scripts[camp]!);
  };
  let strategies: (readonly Script[])[] = [];
  const forgeries = [];
  for (let round = 1; round <= rounds; round++) {
    if (random.below(duration) === 0) strategies = [];
    for (const [i, q] of byzantine.entries()) {
      strategies[i] ??= isUnited && i > 0 ? strategies[0]! : anyStrategy();
      const scripts = strategies[i]!;
      forgeries.push(forgeryTo(q, round, correct, (to) => scripts[to]!(q, round, to)));
    }
  }
  return withFailures(inputs, [], forgeries);
}

/** Prefers many processes, and neighbours, because leaders usually take turns in order. */
function anyCoalition({ n, f, rounds }: Model, random: Random): readonly number[] {
  const size = rounds === 0 ? 0 : random.below(4) > 0 ? f : random.below(f + 1);
  const all = Array.from({ length: n }, (_, p) => p);
  const start = random.pick([0, 0, 1, n - size, random.below(n)])!;
  const order = random.below(3) === 0 ? random.shuffled(all) : all.map((p) => (p + start) % n);
  return order.slice(0, size).sort((p, q) => p - q);
}

function anyInputs({ n, values = 2 }: Model, random: Random): readonly Value[] {
  const order = random.shuffled(Array.from({ length: values }, (_, value) => value));
  const camps = random.below(4) === 0 ? 1 : 2 + random.below(Math.max(1, values - 1));
  return inCamps(n, Math.min(camps, values), random).map((camp) => order[camp]!);
}

/** Each process's camp. The size of the first camp is uniform, so that any threshold can be hit. */
function inCamps(n: number, camps: number, random: Random): readonly number[] {
  const first = camps === 1 ? n : random.below(n + 1);
  return random.shuffled(
    Array.from({ length: n }, (_, i) => (i < first ? 0 : 1 + random.below(camps - 1))),
  );
}

/** Sends one of the declared messages where there are any. */
function declaring(simulator: Simulator, otherwise: Script, random: Random): Script {
  const share = random.fraction();
  return (from, round, to) => {
    const all = declaredMessages(simulator, from, round);
    const message = all[Math.floor(share * all.length)];
    if (message === undefined) return otherwise(from, round, to);
    return writeMessage(simulator.algorithm, message);
  };
}

/** What each process sends in an execution. Those that are Byzantine in it follow `otherwise`. */
function recorded(simulator: Simulator, execution: Execution, otherwise: Script): Script {
  const { algorithm, model } = simulator;
  const byzantine = faultyIn(execution);
  const texts: (string | undefined)[][] = [];
  let [last, text]: [unknown, string | undefined] = [undefined, undefined];
  let sender = -1;
  const sent = (from: number, round: number, to: number, message: unknown): void => {
    if (byzantine.has(from)) return;
    const index = round * model.n + from;
    if (index !== sender || !Object.is(message, last))
      text = message === undefined ? undefined : writeMessage(algorithm, copyMessage(message));
    [sender, last] = [index, message];
    texts[index] ??= new Array(model.n);
    texts[index][to] = text;
  };
  outcomeOf(runWatched(simulator, execution, { sent }));
  return (from, round, to) =>
    byzantine.has(from) ? otherwise(from, round, to) : texts[round * model.n + from]?.[to];
}
