import type { Random } from '../random.js';
import { withCrashes } from '../rollback-recovery/crash.js';
import { simulate } from '../rollback-recovery/simulate.js';
import { workload } from '../rollback-recovery/workload.js';
import type { Event, Run } from '../run/run.js';
import { type Difficulty, sizeFor } from './exercise.js';

/** Nearly every run of this size has what an exercise needs, so these are enough. */
const TRIES = 2000;

/**
 * A random run with uncoordinated checkpoints (slides, Uncoordinated Checkpointing) that has what
 * an exercise needs. In the end one process crashes.
 */
export function smallRun(
  random: Random,
  difficulty: Difficulty,
  isUseful: (run: Run) => boolean,
): Run {
  const processes = sizeFor(difficulty, [2, 3, 3]);
  const messages = sizeFor(difficulty, [5, 7, 10]);
  for (let i = 0; i < TRIES; i++) {
    const seed = random.below(2 ** 31 - 1);
    const load = workload({ processes, messages, interval: 3, seed });
    const run = named(withCrashes(simulate(load, 'uncoordinated').run, [random.below(processes)]));
    if (isUseful(run)) return run;
  }
  throw new Error('no small run is useful for this exercise');
}

/**
 * A run in which dominoes fall (slides, The Domino Effect). After some random messages, each
 * process gets a message in the interval in which it has sent the one before, and then takes a
 * checkpoint. So undoing the last send undoes all of these, one after the other.
 */
export function dominoRun(random: Random, difficulty: Difficulty): Run {
  const events: Event[][] = [[], [], []];
  const messages: Run['messages'][number][] = [];
  const otherThan = (p: number) => (p + 1 + random.below(2)) % 3;
  const deliver = (from: number, to: number) => {
    const message = messages.push({ from, to, lost: false }) - 1;
    events[from]!.push({ kind: 'send', message });
    events[to]!.push({ kind: 'receive', message }, { kind: 'checkpoint' });
    return from;
  };
  for (let i = sizeFor(difficulty, [1, 2, 3]); i > 0; i--) {
    const from = random.below(3);
    // With a checkpoint after the send, the dominoes stop here: the answer is seldom all 0.
    events[deliver(from, otherThan(from))]!.push({ kind: 'checkpoint' });
  }
  let sender = random.below(3);
  for (let i = sizeFor(difficulty, [3, 4, 7]); i > 0; i--)
    sender = deliver(otherThan(sender), sender);
  return named(withCrashes({ events, messages }, [sender]));
}

/** The order of all events, as a text. */
export function eventsOf({ events }: Run): string {
  const word = (event: Event) => `${event.kind}${'message' in event ? event.message : ''}`;
  return events.map((log) => log.map(word).join()).join(';');
}

/** The run with names for its messages, and numbers for the checkpoints of each process. */
function named({ messages, events }: Run): Run {
  return {
    messages: messages.map((message, m) => ({ ...message, label: `m${m + 1}` })),
    events: events.map((log) => {
      let count = 0;
      return log.map(
        (event): Event =>
          event.kind === 'checkpoint' ? { ...event, label: String(++count) } : event,
      );
    }),
  };
}
