import fc from 'fast-check';
import type { Event, Message, Run } from '../../../src/model/events/run.js';
import { draws, law } from '../../law.js';

/**
 * One thing that may happen next: a process sends to another one, receives what is on its way to
 * it, or checkpoints.
 */
interface Action {
  readonly kind: 'send' | 'receive' | 'checkpoint' | 'control' | 'lose';
  readonly process: number;
  readonly pick: number;
}

const KINDS = Object.entries({ send: 8, receive: 9, checkpoint: 6, control: 1, lose: 1 }).flatMap(
  ([kind, weight]) => Array<Action['kind']>(weight).fill(kind as Action['kind']),
);

/** Drawing one of a list is much quicker than drawing its three fields. */
const ACTIONS = KINDS.flatMap((kind) =>
  Array.from({ length: 24 }, (_, i) => ({ kind, process: i % 4, pick: i >> 2 })),
);

/** What comes of actions among n processes; fewer of them make a run that is a beginning of it. */
function play(n: number, actions: readonly Action[], hasStates: boolean): Run {
  const messages: Message[] = [];
  const events: Event[][] = Array.from({ length: n }, (_, p) =>
    hasStates ? [{ kind: 'init', value: String(p) }] : [],
  );
  const underway: number[][] = events.map(() => []);
  const send = (from: number, { kind, pick }: Action): Event => {
    const [to, lost] = [(from + 1 + (pick % (n - 1))) % n, kind === 'lose'];
    const control = kind === 'control' ? { control: true } : {};
    const message = messages.push({ from, to, lost, label: `a${messages.length}`, ...control }) - 1;
    if (!lost) underway[to]!.push(message);
    return { kind: 'send', message };
  };
  for (const action of actions) {
    const able = events.flatMap((_, p) =>
      action.kind !== 'receive' || underway[p]!.length > 0 ? [p] : [],
    );
    const p = able[action.process % able.length];
    if (p === undefined) continue;
    const inbox = underway[p]!;
    if (action.kind === 'checkpoint') events[p]!.push({ kind: 'checkpoint' });
    else if (action.kind !== 'receive') events[p]!.push(...(n > 1 ? [send(p, action)] : []));
    else {
      const [message] = inbox.splice(action.pick % inbox.length, 1);
      events[p]!.push({ kind: 'receive', message: message! });
    }
  }
  return { events, messages };
}

export interface Case {
  readonly run: Run;
  /** The run as it was earlier. */
  readonly earlier: Run;
  readonly crashed: readonly number[];
  readonly logged: ReadonlySet<number>;
}

/**
 * Small runs with a set of crashes and of logged messages; small enough to try all combinations of
 * states.
 */
export const aCase: fc.Arbitrary<Case> = fc
  .record({
    n: fc.constantFrom(1, 2, 2, 3, 3, 3, 4),
    hasStates: fc.boolean(),
    actions: fc.array(fc.noBias(fc.constantFrom(...ACTIONS)), { minLength: 12, maxLength: 22 }),
    until: fc.nat(22),
    crashes: fc.oneof(fc.constantFrom(1, 2, 4, 8), fc.nat(15)),
    logs: fc.nat(2 ** 22 - 1),
  })
  .map(({ n, hasStates, actions, until, crashes, logs }) => {
    const run = play(n, actions, hasStates);
    const crashed = run.events.flatMap((_, p) => ((crashes >> p) & 1 ? [p] : []));
    const logged = new Set(run.messages.flatMap((_, m) => ((logs >> m) & 1 ? [m] : [])));
    return { run, earlier: play(n, actions.slice(0, until), hasStates), crashed, logged };
  });

/** States a law about all of these runs. */
export const always = law([aCase], { numRuns: draws(1500) });
