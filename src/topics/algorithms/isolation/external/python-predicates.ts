import type {
  Algorithm,
  AlgorithmCheck,
  Predicate,
  RoundSnapshot,
  Summary,
} from '../../algorithm/algorithm.js';
import { withRemote } from '../../algorithm/remote-predicate.js';
import type { PythonSession } from './python-session.js';
import { fromPython, type PythonClass, type PythonState } from './python-steps.js';

/** The argument of a predicate, with the names of its fields in Python. */
type PythonFields = Pick<Summary, 'inputs'> & Readonly<Record<string, unknown>>;

/** The custom properties and checks of a Python class. */
export function predicatesOf(
  session: PythonSession,
  found: PythonClass,
): Pick<Algorithm<PythonState>, 'properties' | 'checks'> {
  const kinds = ['always', 'sometimes'] as const;
  const checks = kinds.flatMap((kind) => found[kind].map((name) => checkOf(session, kind, name)));
  const properties = found.properties.map((name, i) => [
    name,
    propertyOf(new PredicateCalls(session, 'properties', name, found.inputsRead[i] ?? undefined)),
  ]);
  return { properties: Object.fromEntries(properties), ...(checks.length > 0 && { checks }) };
}

/** A property gets `decided_after` only if it asks, because that makes the search larger. */
function propertyOf(calls: PredicateCalls): Predicate {
  const holds: Predicate = (summary) =>
    calls.answer(withoutRounds(summary)) ?? calls.answer(withRounds(summary))!;
  return withRemote(holds, {
    inputsRead: calls.inputsRead,
    prepare(snapshots, onCall) {
      const answers = calls.prepare(snapshots.map(withoutRounds), onCall);
      calls.prepare(snapshots.filter((_, i) => answers[i] === null).map(withRounds), onCall);
    },
  });
}

function checkOf(
  session: PythonSession,
  kind: AlgorithmCheck['kind'],
  name: string,
): AlgorithmCheck<PythonState> {
  const calls = new PredicateCalls(session, kind, name);
  const holds = withRemote((snapshot: RoundSnapshot) => calls.answer(withStates(snapshot))!, {
    prepare: (snapshots, onCall) => void calls.prepare(snapshots.map(withStates), onCall),
  });
  return { kind, name, holds };
}

/** Calls one predicate. Arguments that differ only in inputs that it cannot read share a call. */
class PredicateCalls {
  constructor(
    readonly session: PythonSession,
    readonly table: 'properties' | AlgorithmCheck['kind'],
    readonly name: string,
    readonly inputsRead?: readonly number[],
  ) {}

  /** Undefined if the predicate reads `decided_after`, but the fields lack it. */
  answer(fields: PythonFields): boolean | string | undefined {
    const request = () => ['holds', this.table, this.name, fields] as const;
    const reply = this.session.requestCached(this.#keyOf(fields), request);
    return fromPython(reply) as boolean | string | undefined;
  }

  /** Caches the replies, and returns them. A reply is undefined if the batch stopped before it. */
  prepare(all: readonly PythonFields[], onCall: () => void): readonly unknown[] {
    const { session } = this;
    const keys = all.map((it) => this.#keyOf(it));
    const distinct = new Map(keys.map((key, i) => [key, all[i]!]));
    const asked = [...distinct].filter(([key]) => session.known(key) === undefined);
    const request = ['holds_all', this.table, this.name, asked.map(([, it]) => it)] as const;
    const replies = asked.length === 0 ? [] : session.request<unknown[]>(request, onCall);
    for (const [i, reply] of replies.entries()) session.cacheResult(asked[i]![0], reply);
    return keys.map((key) => session.known(key));
  }

  #keyOf(fields: PythonFields): string {
    const inputs = this.inputsRead?.map((p) => fields.inputs[p]) ?? fields.inputs;
    return JSON.stringify([this.table, this.name, ...Object.values({ ...fields, inputs })]);
  }
}

function withoutRounds(summary: Summary | RoundSnapshot): PythonFields {
  const { round, inputs, decisions, correct, isCorrect, isMessageLost = false } = summary;
  return {
    round,
    inputs,
    decisions,
    correct,
    is_correct: isCorrect,
    is_message_lost: isMessageLost,
  };
}

function withRounds(summary: Summary | RoundSnapshot): PythonFields {
  return { ...withoutRounds(summary), decided_after: summary.decidedAfter };
}

function withStates(snapshot: RoundSnapshot): PythonFields {
  const states = snapshot.states.map((it) => (it as PythonState | undefined)?.id);
  return { ...withRounds(snapshot), states };
}
