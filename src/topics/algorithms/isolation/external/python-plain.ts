import { once } from '../../../../support/collections/lazy.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import type { PlayHistories } from '../../engine/runtime/batch.js';
import { guardedExternal } from '../../engine/runtime/guarded.js';
import type { PlainProgram } from '../../engine/runtime/plain-program.js';
import { COST } from '../../engine/runtime/work-meter.js';
import { adapterOf, type LoadedClass, messageStructureOf } from './python-adapter.js';
import { inOwnInterpreters } from './python-per-process.js';
import type { PythonSession } from './python-session.js';
import { fromPython, type PythonState, type StepResult, stepsOf } from './python-steps.js';

/*
 * In a plain run, each process has its own instance of the user's modules and a real object that is
 * never copied. A search normally shares one instance and copies states, so its results are checked
 * against plain runs (see `engine/runtime/instances.ts`).
 */

/** Starting a process runs the user's file again, and a single call is a round trip. */
const PLAIN_COST = { start: 300, call: 300, batchedCall: 15 };

/** Copying a message takes about this much work for each character of its text. */
const WORK_PER_CHARACTER = 0.3;

/**
 * Values of PYTHONHASHSEED. Each reverses the order of a set of two strings with a probability of
 * about 1/2.
 */
export const OTHER_HASH_SEEDS: readonly number[] = [1, 2, 3, 4, 5, 6];

/**
 * Provides what plain runs of a Python class need: an `Algorithm` that makes them, their cost, and
 * variants with other hash seeds. In `loaded`, `session` is the connection to the interpreter, and
 * `found` describes the class. Requests name methods in `sameview_driver/steps.py` or, after
 * `plain.`, in `plain.py`.
 * @param start loads the class again, in another interpreter whose output is hidden
 */
export function plainProgramOf(
  loaded: LoadedClass,
  start: (hashSeed: number) => LoadedClass,
): PlainProgram {
  const { session, found } = loaded;
  const { hashSeed: ownSeed = 0 } = session.options;
  const startInterpreter = (hashSeed: number): LoadedClass => {
    const other = start(hashSeed);
    // `false` turns off watching for changes to shared data, such as global variables.
    other.session.request(['prepare', false]);
    // This also makes the driver find the variables that get a new value on each import.
    other.session.request(['plain.is_available']);
    return other;
  };
  const adapterInNewInterpreter = (): Algorithm => {
    const other = startInterpreter(ownSeed);
    other.session.isQuiet = false;
    return plainAdapterOf(other);
  };
  const isAvailable = once(() => session.request<boolean>(['plain.is_available']));
  // Processes in one interpreter still share libraries, so each gets its own interpreter if the
  // code uses a library that may keep data. But a search makes too many runs for that, and the
  // user's `always` and `sometimes` checks need the states of all processes in one interpreter.
  let hasOwnInterpreters =
    !session.options.isSearch &&
    found.assumptions.some(({ kind }) => kind === 'library') &&
    found.always.length + found.sometimes.length === 0;
  // Messages travel between interpreters as text, so a message without a text form rules that out.
  const fallBackToOneInterpreter = (): void => {
    hasOwnInterpreters = false;
  };
  return {
    algorithm() {
      if (!isAvailable()) return undefined;
      const sharedAdapter = plainAdapterOf(loaded);
      if (hasOwnInterpreters)
        return registerAdapter(
          loaded,
          inOwnInterpreters(sharedAdapter, adapterInNewInterpreter, fallBackToOneInterpreter),
        );
      return registerAdapter(loaded, sharedAdapter, historyRunnerOf(loaded) as PlayHistories);
    },
    cost: PLAIN_COST,
    isSameMessage: (...both) =>
      session.requestCached(`order ${both}`, () => ['differ_only_in_order', ...both]),
    varyingVariable: () =>
      (isAvailable() && session.request<string | null>(['plain.varying'])) || undefined,
    *variants(only) {
      const assumption = { kind: 'hash-seed', subject: `PYTHONHASHSEED=${ownSeed}` } as const;
      const isPossible = session.request(['may_depend_on_hash_seed', session.copiesStates]);
      const seeds = isPossible && isAvailable() ? OTHER_HASH_SEEDS : [];
      for (const seed of only === undefined ? seeds : [only]) {
        const other = startInterpreter(seed);
        try {
          const algorithm = registerAdapter(other, plainAdapterOf(other));
          yield { algorithm, name: `PYTHONHASHSEED=${seed}`, hashSeed: seed, assumption };
        } finally {
          other.session.stop();
        }
      }
    },
  };
}

/** Declares to the runtime how the adapter's states and messages work, and what a call costs. */
function registerAdapter(
  loaded: LoadedClass,
  adapter: Algorithm,
  playHistories?: PlayHistories,
): Algorithm {
  return guardedExternal(adapter, {
    states: 'histories',
    messages: messageStructureOf(loaded),
    callCost: COST.programCall,
    playHistories,
    code: { kind: 'external', prepare: () => ({}) },
  });
}

function plainAdapterOf(loaded: LoadedClass): Algorithm {
  const { session, found } = loaded;
  const steps = { ...stepsOf(session, found, () => undefined), ...plainStepsOf(session) };
  return adapterOf(loaded, steps, 'plain.init');
}

/** The reply to `plain.play` for one history. The decision is its result and round. */
type PlayReply = readonly [
  sent: readonly SendReply[1][],
  decision: readonly [unknown, number] | null,
  size: number,
];

/** Runs many histories in one request. A history is one process's start state and its inboxes. */
function historyRunnerOf({ session }: LoadedClass): PlayHistories<PythonState, number> {
  return (histories, rounds, onStart) => {
    const data = histories.map(({ state, inboxes }) => [
      state.id,
      inboxes.map((inbox) => inbox.map(({ from, message }) => [from, message])),
    ]);
    return session
      .request<readonly (PlayReply | null)[]>(['plain.play', rounds, data], onStart)
      .map((it) => {
        if (it === null) return undefined;
        const [sent, decision, size] = it;
        return {
          copyingWork: WORK_PER_CHARACTER * size,
          sent: sent.map((all) => all.map((id) => (typeof id === 'number' ? id : undefined))),
          decision: decision ? { answer: fromPython(decision[0]), round: decision[1] } : undefined,
        };
      });
  };
}

/** The reply to `plain.send`: the message to each process, or false in the sender's own place. */
type SendReply = readonly [after: number, messages: readonly (number | null | false)[]];

/**
 * The steps of a Python class in plain runs. A state stands for a real object and its history. See
 * `plain.py`.
 */
function plainStepsOf(
  session: PythonSession,
): Pick<Algorithm<PythonState, number>, 'send' | 'receive' | 'decide'> {
  const ask = <T>(...request: readonly [string, ...unknown[]]): T =>
    session.requestCached<T>(JSON.stringify(request), () => request);
  const step = (state: PythonState, method: string, ...rest: readonly unknown[]): unknown => {
    const [after, result] = ask<StepResult>(`plain.${method}`, state.id, ...rest);
    state.id = after;
    return fromPython(result);
  };
  let sending: { readonly id: number; readonly sent: SendReply } | undefined;
  return {
    // One request makes the calls for all receivers, which every caller asks for in turn.
    send(state, round, to) {
      const { id } = state;
      if (sending?.id !== id) sending = { id, sent: ask('plain.send', id, round) };
      const [after, messages] = sending.sent;
      // The state advances only after the last receiver, so the earlier calls share one reply.
      if (to === messages.findLastIndex((it) => it !== false))
        [state.id, sending] = [after, undefined];
      return (messages[to] as number | null) ?? undefined;
    },
    receive(state, round, inbox) {
      const [senders, messages] = [inbox.map((it) => it.from), inbox.map((it) => it.message)];
      step(state, 'receive', round, senders, messages);
      return state;
    },
    decide: (state) => step(state, 'decide') as number | undefined,
  };
}
