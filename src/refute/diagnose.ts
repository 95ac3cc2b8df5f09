import { type Diagnostic, diagnosticOf } from '../input/diagnostic.js';
import type { Execution } from '../kernel/model/execution.js';
import { formatExecution } from '../lower-bound/chain/notation.js';
import { closest } from '../text/closest.js';
import { visible } from '../text/escape.js';
import { quote } from '../text/json.js';
import { list } from '../text/list.js';
import type {
  AlgorithmFault,
  Call,
  NotDeterministicFault,
  StoppedFault,
} from './algorithm/fault.js';
import { DEMANDS } from './algorithm/property.js';

/** Why an algorithm cannot be judged: what it did, in which call, and in which execution. */
export function diagnose(fault: AlgorithmFault): Diagnostic {
  const hint = hintFor(fault);
  const coin = fault.coin !== undefined && 'execution' in fault ? `, with coin ${fault.coin}` : '';
  return diagnosticOf(
    fault.code,
    undefined,
    visible(messageOf(fault) + coin),
    hint && visible(hint),
  );
}

function messageOf(fault: AlgorithmFault): string {
  switch (fault.code) {
    case 'algorithm.unloadable':
    case 'algorithm.shape':
    case 'algorithm.size':
      return fault.reason;
    case 'algorithm.rounds':
      return `rounds(n, f) gives ${fault.found}`;
    case 'algorithm.built-in-changed':
      return `the module changes ${fault.name}, which its judge uses, too`;
    case 'algorithm.property':
      return 'known' in fault
        ? `there is no property ${quote(fault.name)}`
        : `its property "${fault.name}" ${fault.found}`;
    case 'algorithm.not-comparable':
      return `executions of this algorithm cannot be merged: ${fault.reason}`;
    case 'algorithm.threw':
      return `${show(fault.call)} throws ${fault.error}, ${where(fault.execution)}`;
    case 'algorithm.async':
      return `${show(fault.call)} gives a promise, ${where(fault.execution)}`;
    case 'algorithm.inbox-changed':
      return `${show(fault.call)} changes its inbox, ${where(fault.execution)}`;
    case 'algorithm.message':
      return `${show(fault.call)} gives ${fault.reason}, ${where(fault.execution)}`;
    case 'algorithm.decision':
      return `${show(fault.call)} gives ${fault.found}, ${where(fault.execution)}`;
    case 'algorithm.not-deterministic':
      return notDeterministic(fault);
    case 'algorithm.time':
      return `${stoppedAt(fault)} does not come to an end`;
    case 'algorithm.memory':
      return `${stoppedAt(fault)} takes more memory than it may`;
    case 'algorithm.exited': {
      const error = fault.error === undefined ? '' : `: ${fault.error}`;
      return `${stoppedAt(fault)} ends the process that it runs in${error}`;
    }
  }
}

function hintFor(fault: AlgorithmFault): string | undefined {
  if ('known' in fault) return propertyHint(fault.name, fault.known);
  return 'hint' in fault ? fault.hint : HINTS[fault.code];
}

const HINTS: Partial<Record<AlgorithmFault['code'], string>> = {
  'algorithm.rounds': 'it must be a whole number from 0 to 1000',
  'algorithm.built-in-changed': 'write a function of your own instead',
  'algorithm.property': 'it must give true, false, or a text that says what is wrong',
  'algorithm.not-comparable': 'keep plain data in the state; or try random executions',
  'algorithm.async': 'a round does not wait: write functions without async and await',
  'algorithm.inbox-changed': 'copy what you want to change: [...inbox]',
  'algorithm.message':
    'a message is made of null, booleans, numbers, strings, arrays and plain objects: ' +
    'send [...set], not set',
  'algorithm.decision':
    'a decision is one of the values that can be proposed; undefined means not yet',
  'algorithm.not-deterministic':
    'what a process does may depend on nothing but what it is given: no random numbers, ' +
    'no clock, no variable that outlives the run; for chance, init can take a coin',
  'algorithm.time': 'allow more time, or look for a loop that never ends',
  'algorithm.memory': 'allow more memory, or keep less in the state',
};

/** @param own the properties that the algorithm brings along */
function propertyHint(name: string, own: readonly string[]): string {
  const known = [...DEMANDS, ...own];
  const meant = closest(name, known);
  if (meant !== undefined) return `did you mean ${quote(meant)}?`;
  return (
    `the properties are ${list(known)}; an algorithm can bring its own: ` +
    'properties: { name: ({ inputs, decisions }) => … }'
  );
}

function notDeterministic({ execution, other, process, decisions }: NotDeterministicFault): string {
  const [one, two] = decisions;
  return execution === other
    ? `the same execution run twice: p${process} decides ${one}, then ${two}, ${where(execution)}`
    : `p${process} sees the same in two executions and decides ${one}, ` +
        `${where(execution)}, but ${two}, ${where(other)}`;
}

/** A module that ends its own process at once may have come further than it reported. */
function stoppedAt({ code, execution, call }: StoppedFault): string {
  if (call !== undefined)
    return execution === undefined ? show(call) : `${show(call)}, ${where(execution)},`;
  return code === 'algorithm.time'
    ? 'loading the module'
    : 'loading the module, or its first call,';
}

function show({ function: name, process, round }: Call): string {
  return round === 0 ? `${name} for p${process}` : `${name} for p${process} in round ${round}`;
}

function where(execution: Execution): string {
  return `in the execution ${formatExecution(execution)}`;
}
