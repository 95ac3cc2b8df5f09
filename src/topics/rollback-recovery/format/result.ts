import { type NamedRun, nameOf } from '../../../model/events/named-run.js';
import type { Run } from '../../../model/events/run.js';
import { type Invalid, invalid, type Position } from '../../../support/input/diagnostic.js';
import { range } from '../../../support/text/count.js';
import { recoveryCode } from '../codes.js';
import { type RunFault, runFault } from '../run-fault.js';
import { listFirst } from './notes.js';

/** A run that was read from a file. */
export interface ReadRun extends NamedRun {
  readonly kind: 'run';
  /** Notes on how the file was interpreted and what was ignored. */
  readonly notes: readonly string[];
  /** If a logged event both sends and checkpoints: the run with these two in the other order. */
  readonly otherOrder?: (() => Run) | undefined;
}

/** An event pattern that fits a log's first event, and the host that it finds there. */
export interface ParserSuggestion {
  readonly pattern: string;
  readonly host: string;
}

/** The event patterns that may resolve an error. */
export interface ParserAdvice {
  readonly suggestion?: ParserSuggestion;
  /** For a log with two readings: the patterns for text above its clock, and for text below it. */
  readonly parsers?: { readonly above: string; readonly below: string };
}

export type RunResult = ReadRun | (Invalid & ParserAdvice);

/** A result without any notes. Unnamed processes are called p0, p1 … */
export function complete(run: Run, names?: readonly string[]): ReadRun {
  return { kind: 'run', run, names: names ?? run.events.map((_, p) => `p${p}`), notes: [] };
}

type Naming = number | readonly string[];

/**
 * Reports a malformed run at the error's location in the file. `naming` is the number of the first
 * process, or the names if the file has no numbers. `messageName` is for a format whose messages
 * have no names.
 */
export function rejectRun(
  run: Run,
  placeOf: (fault: RunFault) => Position,
  naming: Naming = 0,
  messageName?: string,
): Invalid | undefined {
  const fault = runFault(run);
  return (
    fault &&
    invalid(recoveryCode(fault.code), placeOf(fault), ...explain(fault, run, naming, messageName))
  );
}

/** Log and span readers build the messages themselves, so only an event can be at fault. */
export function blamedEvent<T>(fault: RunFault, events: readonly (readonly T[])[]): T | undefined {
  if (fault.code === 'run.empty' || fault.at === 'message')
    throw new Error(`no event is to blame for ${fault.code}`);
  return events[fault.at.process]?.[fault.at.index];
}

const UNIQUE_NAME_HINT = 'give each message a unique name';

function explain(
  fault: RunFault,
  run: Run,
  naming: Naming,
  messageName: string | undefined,
): [message: string, hint?: string] {
  if (fault.code === 'run.empty')
    return ['the run has no processes', 'write one line per process, as in "p0: [] a! x"'];
  const { messages, events } = run;
  const p = (process: number): string =>
    typeof naming === 'number' ? `p${process + naming}` : naming[process]!;
  const who = p(fault.at === 'message' ? messages[fault.message]!.from : fault.at.process);
  const name = messageName ?? ('message' in fault ? nameOf(run, fault.message) : '');
  switch (fault.code) {
    case 'run.initial-state':
      return [`the initial state of ${who} comes after an event`, 'move it before all events'];
    case 'run.after-crash':
      return [`${who} has events after its crash`, 'make the crash the last event of its process'];
    case 'run.message-range': {
      const all = `the run has ${messages.length}`;
      return [`there is no message ${fault.message}`, `messages are numbered from 0, and ${all}`];
    }
    case 'run.process-range': {
      const all =
        typeof naming === 'number'
          ? range('process', naming, events.length - 1 + naming)
          : `the run defines only ${listFirst(naming)}`;
      return [`${name} has a sender or receiver that does not exist: ${all}`];
    }
    case 'run.to-itself':
      return [`${who} sends ${name} to itself`, 'send it to another process'];
    case 'run.never-sent':
      return [`${name} is never sent`];
    case 'run.received-unsent':
      return [`${who} receives ${name}, which no process sends`];
    case 'run.wrong-sender':
      return [`${who} sends ${name}, but its sender is ${p(messages[fault.message]!.from)}`];
    case 'run.wrong-receiver':
      return [`${who} receives ${name}, but its receiver is ${p(messages[fault.message]!.to)}`];
    case 'run.received-though-lost':
      return [`${who} receives ${name}, which is lost`];
    case 'run.sent-twice':
      return [`${name} is sent twice, first by ${p(fault.first.process)}`, UNIQUE_NAME_HINT];
    case 'run.received-twice':
      return [`${name} is received twice, first by ${p(fault.first.process)}`, UNIQUE_NAME_HINT];
    case 'run.cycle':
      return [`${who} cannot receive ${name} yet: ${formatCycle(fault.cycle.map(p))}`];
  }
}

function formatCycle(cycle: readonly string[]): string {
  const [first, ...others] = cycle.length > 6 ? [...cycle.slice(0, 5), '…'] : cycle;
  return `${first} waits for ${[...others, first].join(', which waits for ')}`;
}
