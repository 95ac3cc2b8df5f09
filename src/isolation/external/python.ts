import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type {
  Algorithm,
  AlgorithmCheck,
  Predicate,
  ProblemParameters,
} from '../../refute/algorithm/algorithm.js';
import { Described } from '../../refute/algorithm/describe.js';
import { NoAnswer } from '../../refute/algorithm/fault.js';
import { guardedExternal } from '../../refute/algorithm/guarded.js';
import type { SideEffects } from '../../refute/algorithm/side-effects.js';
import type { Reference } from '../load/reference.js';
import type { ExternalOptions } from './options.js';
import { forAnyProblem, type ProblemSetup } from './problem-setup.js';
import { PythonSession } from './python-session.js';

/** What the driver found in the user's file. See `describe` in `steps.py`. */
interface PythonClass {
  readonly name: string;
  readonly early: boolean;
  readonly usesCoin: boolean;
  readonly addsMessages: boolean;
  readonly ignoresReceiver: boolean;
  readonly ignoresSenders: boolean;
  readonly unrepeatable: string | null;
  readonly properties: readonly string[];
  readonly always: readonly string[];
  readonly sometimes: readonly string[];
}

/** The driver's number for a state. It is boxed because `send` and `decide` may change it. */
interface PythonState {
  id: number;
}

/**
 * Loads a Python class as an algorithm. States and messages stay in Python, which gives equal ones
 * the same number, so the searches merge them like any others.
 * @throws NoAnswer
 */
export function loadPython(
  { path, name }: Reference,
  directory: string,
  options: ExternalOptions,
): Algorithm {
  const file = resolve(directory, path);
  if (!statSync(file, { throwIfNoEntry: false })?.isFile())
    throw new NoAnswer({ code: 'algorithm.unloadable', reason: 'no such file' });
  const session = new PythonSession(directory, options);
  const found = session.ask<PythonClass>(['load', file, name]);
  let effects: SideEffects = {};
  const noteChange = () => Object.assign(effects, { sendChangesState: true });
  const algorithm = {
    ...forAnyProblem((problem) => setupOf(session, found, problem)),
    ...stepsOf(session, found, noteChange),
    ...predicatesOf(session, found),
    messageText: messageTextOf(session),
  };
  return guardedExternal(algorithm, ({ assumeStateless }) => {
    session.forget();
    session.ask(['prepare', !assumeStateless]);
    const { unrepeatable } = found;
    effects = assumeStateless ? { unchecked: 'waived' } : { ...(unrepeatable && { unrepeatable }) };
    return effects;
  });
}

function setupOf(
  session: PythonSession,
  { addsMessages, usesCoin }: PythonClass,
  { agreement: k, values }: ProblemParameters,
): ProblemSetup<PythonState> {
  const request = (method: string, given: readonly unknown[]) =>
    [method, { k, values }, ...given] as const;
  const askOnce = <T>(method: string, given: readonly unknown[]) =>
    session.askOnce<T>(`${method} ${k} ${values} ${given}`, () => request(method, given));
  return {
    rounds: (...size) => fromPython(session.ask(request('rounds', size)), 'None') as number,
    supportsSize: (...size) => session.ask(request('supports_size', size)),
    init: (...given) => ({ id: askOnce('init', given.slice(0, usesCoin ? 5 : 4)) }),
    ...(addsMessages && { byzantineMessages: (...given) => askOnce('byzantine_messages', given) }),
  };
}

/** @param noteChange is called when `send` changes a state */
function stepsOf(
  session: PythonSession,
  found: PythonClass,
  noteChange: () => void,
): Omit<Algorithm<PythonState, number>, keyof ProblemSetup> {
  const { name, early, usesCoin, ignoresReceiver, ignoresSenders } = found;
  const step = (state: PythonState, key: string, method: string, ...rest: readonly unknown[]) => {
    const { id } = state;
    const [after, result] = session.askOnce<[number, unknown]>(`${method} ${id} ${key}`, () => [
      method,
      id,
      ...rest,
    ]);
    state.id = after;
    if (method === 'send' && after !== id) noteChange();
    return fromPython(result) as number | undefined;
  };
  const show = (kind: 'state' | 'message', id: number) =>
    session.askOnce<string>(`show ${kind} ${id}`, () => ['show', kind, id]);
  return {
    name,
    early,
    usesCoin,
    send: (state, round, to) =>
      step(state, ignoresReceiver ? `${round}` : `${round} ${to}`, 'send', round, to),
    receive(state, round, inbox) {
      // A search can only treat processes as interchangeable if `from` is never read.
      const senders = inbox.map((it, i) => (ignoresSenders ? i : it.from));
      const messages = inbox.map((it) => it.message);
      step(
        state,
        `${round} ${ignoresSenders || senders} ${messages}`,
        'receive',
        round,
        senders,
        messages,
      );
      return state;
    },
    decide: (state) => step(state, '', 'decide'),
    showState: ({ id }: PythonState) => show('state', id),
    showMessage: (id: number) => show('message', id),
  };
}

function messageTextOf(session: PythonSession): NonNullable<Algorithm['messageText']> {
  const ask = <T>(method: string, given: unknown) =>
    session.askOnce<T>(`${method} ${given}`, () => [method, given]);
  return {
    write: (id) => ask('write_message', id),
    read(text) {
      const { number, error } = ask<{ number?: number; error?: string }>('read_message', text);
      if (error !== undefined) throw new SyntaxError(error);
      return number;
    },
  };
}

function predicatesOf(
  session: PythonSession,
  found: PythonClass,
): Pick<Algorithm<PythonState>, 'properties' | 'checks'> {
  const holds = (...request: readonly [string, string, object]) =>
    fromPython(
      session.askOnce(JSON.stringify(request), () => ['holds', ...request]),
      'None',
    ) as boolean | string;
  const property =
    (name: string): Predicate =>
    ({ inputs, decisions, isCorrect, isMessageLost = false }) =>
      holds('properties', name, {
        inputs,
        decisions,
        is_correct: isCorrect,
        is_message_lost: isMessageLost,
      });
  const check = (kind: AlgorithmCheck['kind'], name: string): AlgorithmCheck<PythonState> => ({
    kind,
    name,
    holds: ({ states, decidedAfter, isMessageLost, ...rest }) =>
      holds(kind, name, {
        ...rest,
        states: states.map((it) => it?.id),
        decided_after: decidedAfter,
        is_message_lost: isMessageLost,
      }),
  });
  const kinds = ['always', 'sometimes'] as const;
  const checks = kinds.flatMap((kind) => found[kind].map((name) => check(kind, name)));
  return {
    properties: Object.fromEntries(found.properties.map((name) => [name, property(name)])),
    ...(checks.length > 0 && { checks }),
  };
}

/**
 * Converts a result. A value that JSON cannot hold is described, for an error or a decision.
 * @param none how to describe None, where it is not a valid result
 */
function fromPython(value: unknown, none?: string): unknown {
  if (value === null) return none && new Described(none);
  if (typeof value !== 'object') return value;
  const { repr, text } = value as { readonly repr: string; readonly text?: string };
  return new Described(repr, text);
}
