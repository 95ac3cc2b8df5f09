import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import type { Execution } from '../../kernel/model/execution.js';
import { closest } from '../../words/closest.js';
import { list } from '../../words/list.js';
import { quote } from '../../words/quote.js';
import { visible } from '../../words/visible.js';
import { formatExecution } from '../chain/notation.js';
import type { AlgorithmFault, Call, NotDeterministicFault, StoppedFault } from './fault.js';
import { DEMANDS } from './property.js';

/** Why an algorithm cannot be judged: what it did, in which call, and in which execution. */
export function diagnose(fault: AlgorithmFault): Diagnostic {
  const { message, hint } = words(fault);
  const coin = fault.coin !== undefined && 'execution' in fault ? `, with coin ${fault.coin}` : '';
  return diagnosticOf(fault.code, undefined, visible(message + coin), hint && visible(hint));
}

type Words = Pick<Diagnostic, 'message' | 'hint'>;

function words(fault: AlgorithmFault): Words {
  switch (fault.code) {
    case 'algorithm.unloadable':
      return { message: fault.reason, ...(fault.hint === undefined ? {} : { hint: fault.hint }) };
    case 'algorithm.shape':
      return { message: fault.reason, hint: fault.hint };
    case 'algorithm.size':
      return { message: fault.reason };
    case 'algorithm.rounds':
      return {
        message: `rounds(n, f) gives ${fault.found}`,
        hint: 'it must be a whole number from 0 to 1000',
      };
    case 'algorithm.built-in-changed':
      return {
        message: `the module changes ${fault.name}, which its judge uses, too`,
        hint: 'write a function of your own instead',
      };
    case 'algorithm.property':
      return 'known' in fault
        ? {
            message: `there is no property ${quote(fault.name)}`,
            hint: propertyHint(fault.name, fault.known),
          }
        : {
            message: `its property "${fault.name}" ${fault.found}`,
            hint: 'it must give true, false, or a text that says what is wrong',
          };
    case 'algorithm.not-comparable':
      return {
        message: `executions of this algorithm cannot be merged: ${fault.reason}`,
        hint: 'keep plain data in the state; or try random executions',
      };
    case 'algorithm.threw':
      return { message: `${show(fault.call)} throws ${fault.error}, ${where(fault.execution)}` };
    case 'algorithm.async':
      return {
        message: `${show(fault.call)} gives a promise, ${where(fault.execution)}`,
        hint: 'a round does not wait: write functions without async and await',
      };
    case 'algorithm.inbox-changed':
      return {
        message: `${show(fault.call)} changes its inbox, ${where(fault.execution)}`,
        hint: 'copy what you want to change: [...inbox]',
      };
    case 'algorithm.message':
      return {
        message: `${show(fault.call)} gives ${fault.reason}, ${where(fault.execution)}`,
        hint:
          'a message is made of null, booleans, numbers, strings, arrays and plain ' +
          'objects: send [...set], not set',
      };
    case 'algorithm.decision':
      return {
        message: `${show(fault.call)} gives ${fault.found}, ${where(fault.execution)}`,
        hint: 'a decision is one of the values that can be proposed; undefined means not yet',
      };
    case 'algorithm.not-deterministic':
      return notDeterministic(fault);
    case 'algorithm.time':
      return {
        message: `${stoppedAt(fault)} does not come to an end`,
        hint: 'allow more time, or look for a loop that never ends',
      };
    case 'algorithm.memory':
      return {
        message: `${stoppedAt(fault)} takes more memory than it may`,
        hint: 'allow more memory, or keep less in the state',
      };
    case 'algorithm.exited':
      return {
        message:
          `${stoppedAt(fault)} ends the process ` +
          `that it runs in${fault.error === undefined ? '' : `: ${fault.error}`}`,
      };
  }
}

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

function notDeterministic({
  execution,
  other,
  process,
  decisions: [one, two],
}: NotDeterministicFault): Words {
  const hint =
    'what a process does may depend on nothing but what it is given: no random numbers, ' +
    'no clock, no variable that outlives the run; for chance, init can take a coin';
  const message =
    execution === other
      ? `the same execution run twice: p${process} decides ${one}, then ${two}, ${where(execution)}`
      : `p${process} sees the same in two executions and decides ${one}, ` +
        `${where(execution)}, but ${two}, ${where(other)}`;
  return { message, hint };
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
