import type { Algorithm, ProblemParameters } from '../../algorithm/algorithm.js';
import type { MessageStructure } from '../../algorithm/messages/structure.js';
import { forAnyProblem, type ProblemSetup } from './problem-setup.js';
import { predicatesOf } from './python-predicates.js';
import type { PythonSession } from './python-session.js';
import { fromPython, type PythonClass, type PythonState, type stepsOf } from './python-steps.js';

/** A Python interpreter that has imported the user's file. */
export interface LoadedClass {
  readonly session: PythonSession;
  /** What the driver found in the file, such as the class's name, settings and checks. */
  readonly found: PythonClass;
}

/**
 * Wraps a Python class as an `Algorithm` whose functions send requests to the interpreter. States
 * and messages stay in Python, and are represented here by their numbers.
 * @param init the request that creates a state for these steps
 */
export function adapterOf(
  { session, found }: LoadedClass,
  steps: ReturnType<typeof stepsOf>,
  init: 'init' | 'plain.init',
): Algorithm<PythonState, number> {
  return {
    ...forAnyProblem((problem) => setupOf(session, found, problem, init)),
    ...steps,
    ...predicatesOf(session, found),
    messageText: messageTextOf(session),
  };
}

function setupOf(
  session: PythonSession,
  { addsMessages, usesCoin }: PythonClass,
  { agreement: k, values }: ProblemParameters,
  init: string,
): ProblemSetup<PythonState> {
  const request = (method: string, given: readonly unknown[]) =>
    [method, { k, values }, ...given] as const;
  const askOnce = <T>(method: string, given: readonly unknown[]) =>
    session.requestCached<T>(`${method} ${k} ${values} ${given}`, () => request(method, given));
  return {
    rounds: (...size) => fromPython(session.request(request('rounds', size)), 'None') as number,
    supportsSize: (...size) => session.request(request('supports_size', size)),
    init: (...given) => ({ id: askOnce(init, given.slice(0, usesCoin ? 5 : 4)) }),
    ...(addsMessages && { byzantineMessages: (...given) => askOnce('byzantine_messages', given) }),
  };
}

function messageTextOf(session: PythonSession): NonNullable<Algorithm['messageText']> {
  const ask = <T>(method: string, given: unknown) =>
    session.requestCached<T>(`${method} ${given}`, () => [method, given]);
  return {
    write: (id) => ask('messages.write', id),
    read(text) {
      const { number, error } = ask<{ number?: number; error?: string }>('messages.read', text);
      if (error !== undefined) throw new SyntaxError(error);
      return number;
    },
  };
}

/** Parts of messages are numbered like messages. See `messages.py`. */
export function messageStructureOf({ session, found }: LoadedClass): MessageStructure {
  const ask = <T>(...request: readonly [string, ...unknown[]]) =>
    session.requestCached<T>(JSON.stringify(request), () => request);
  return {
    open: (id) => ask('messages.open', id),
    builder: {
      rebuilt: (id, parts, dropped) => ask('messages.rebuild', id, parts, dropped) ?? undefined,
      extended: (id, donor, index) => ask('messages.extend', id, donor, index) ?? undefined,
      literal: (value) => ask('messages.literal', value),
    },
    hasDefaultText: !found.showsMessages,
  };
}
