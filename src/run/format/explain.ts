import { plural } from '../../words/count.js';
import { range } from '../../words/range.js';
import type { RunFault } from '../fault.js';
import type { Run } from '../run.js';
import { nameOf } from './name.js';

/** The words of a diagnostic. */
interface Explanation {
  readonly message: string;
  readonly hint?: string;
}

/** Says why events and messages are not a run. `first` is the number of the first process. */
export function explainRunFault(fault: RunFault, run: Run, first = 0): Explanation {
  switch (fault.code) {
    case 'run.empty':
      return {
        message: 'there is no process',
        hint: 'a run has one line per process, as in "p0: [] a! x"',
      };
    case 'run.initial-state':
      return {
        message: `the initial state of p${fault.at.process + first} comes after an event`,
        hint: 'it stands before all events',
      };
    case 'run.after-crash':
      return {
        message: `p${fault.at.process + first} goes on after its crash`,
        hint: 'a crash is the last event of its process',
      };
    case 'run.message-range':
      return {
        message: `there is no message ${fault.message}`,
        hint:
          'messages are numbered from 0; there ' +
          `${plural(run.messages.length, 'is', 'are')} ${run.messages.length}`,
      };
    default:
      return explainMessage(fault, run, first);
  }
}

type MessageFault = Exclude<
  RunFault,
  { code: 'run.empty' | 'run.initial-state' | 'run.after-crash' | 'run.message-range' }
>;

function explainMessage(fault: MessageFault, run: Run, first: number): Explanation {
  const name = nameOf(run, fault.message);
  const { from, to } = run.messages[fault.message]!;
  switch (fault.code) {
    case 'run.process-range':
      return {
        message:
          `${name} goes to or comes from a process that does not exist: ` +
          range('process', first, run.events.length - 1 + first),
      };
    case 'run.to-itself':
      return {
        message: `p${from + first} sends ${name} to itself`,
        hint: 'a message goes to another process',
      };
    case 'run.never-sent':
      return { message: `${name} is never sent` };
    case 'run.received-unsent':
      return { message: `p${fault.at.process + first} receives ${name}, which no process sends` };
    case 'run.wrong-sender':
      return {
        message: `p${fault.at.process + first} sends ${name}, which comes from p${from + first}`,
      };
    case 'run.wrong-receiver':
      return {
        message: `p${fault.at.process + first} receives ${name}, which goes to p${to + first}`,
      };
    case 'run.received-though-lost':
      return { message: `p${fault.at.process + first} receives ${name}, which is lost` };
    case 'run.sent-twice':
      return {
        message: `${name} is sent twice: first by p${fault.first.process + first}`,
        hint: 'give every message a name of its own',
      };
    case 'run.received-twice':
      return {
        message: `${name} is received twice: first by p${fault.first.process + first}`,
        hint: 'give every message a name of its own',
      };
    case 'run.cycle':
      return {
        message:
          `p${fault.at.process + first} cannot receive ${name} yet: ` +
          circle(fault.cycle.map((p) => p + first)),
      };
  }
}

function circle(cycle: readonly number[]): string {
  const way =
    cycle.length > 6 ? [...cycle.slice(0, 5).map((p) => `p${p}`), '…'] : cycle.map((p) => `p${p}`);
  const [first, ...others] = [...way, `p${cycle[0]}`];
  return `${first} waits for ${others.join(', which waits for ')}`;
}
