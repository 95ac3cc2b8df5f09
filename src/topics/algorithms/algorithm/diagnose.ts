import type { Execution } from '../../../kernel/model/execution.js';
import { quotedNamed } from '../../../model/notation/notation.js';
import { type Diagnostic, diagnosticOf } from '../../../support/input/diagnostic.js';
import { closest } from '../../../support/text/closest.js';
import { groupedCount } from '../../../support/text/count.js';
import { visible } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import { DEFAULT_NAMES, type Names, processName } from '../../../support/text/names.js';
import { algorithmCode } from '../codes.js';
import type { AlgorithmFault, Call, NotDeterministicFault, StoppedFault } from './fault.js';
import type { SearchProgress } from './limits.js';
import { STANDARD_PROPERTIES } from './property.js';

/** Describes why an algorithm cannot be checked: what it did, in which call and execution. */
export function diagnose(fault: AlgorithmFault): Diagnostic {
  return diagnoseNamed(fault, DEFAULT_NAMES);
}

/** Like `diagnose`, but with the reader's names for the processes. */
export function diagnoseNamed(fault: AlgorithmFault, names: Names): Diagnostic {
  const hint = [hintFor(fault) || [], fault.details ?? []].flat().map(visible).join('\n  ');
  const coin = fault.coin !== undefined && 'execution' in fault ? ` with coin ${fault.coin}` : '';
  return diagnosticOf(
    algorithmCode(fault.code),
    undefined,
    visible(messageOf(fault, names) + coin),
    hint || undefined,
  );
}

function messageOf(fault: AlgorithmFault, names: Names): string {
  const describeAction = (
    { call, execution }: { call: Call; execution: Execution },
    action: string,
  ) => `${callText(call, names)} ${action} ${inExecution(execution, names)}`;
  switch (fault.code) {
    case 'algorithm.unloadable':
    case 'algorithm.shape':
    case 'algorithm.ignored':
    case 'algorithm.size':
    case 'algorithm.protocol':
    case 'algorithm.side-effect':
    case 'algorithm.unsigned':
      return fault.reason;
    case 'execution.message':
      return `cannot read the message ${quote(fault.text)}: ${fault.reason}`;
    case 'execution.signature':
      return `cannot forge the signature ${fault.signature}, which no correct process has sent`;
    case 'algorithm.rounds':
      return `rounds(n, f) returned ${fault.found}`;
    case 'algorithm.built-in-changed':
      return `the module modifies ${fault.name}, which sameview relies on`;
    case 'algorithm.property':
      return 'known' in fault
        ? `unknown property ${quote(fault.name)}`
        : `property "${fault.name}" ${fault.found}`;
    case 'algorithm.not-comparable':
      return `executions of this algorithm cannot be merged because ${fault.reason}`;
    case 'algorithm.threw':
      return describeAction(fault, `threw ${fault.error}`);
    case 'algorithm.async':
      return describeAction(fault, 'returned a promise');
    case 'algorithm.inbox-changed':
      return describeAction(fault, 'modified its inbox');
    case 'algorithm.message':
    case 'algorithm.signature':
      return describeAction(fault, `returned ${fault.reason}`);
    case 'algorithm.decision':
      return describeAction(fault, `returned ${fault.found}`);
    case 'algorithm.not-deterministic':
      return notDeterministic(fault, names);
    case 'algorithm.time':
      return `${stoppedAt(fault, names)} exceeded the time limit`;
    case 'algorithm.memory':
      return fault.search
        ? searchOutOfMemory(fault.search)
        : `${stoppedAt(fault, names)} exceeded the memory limit`;
    case 'algorithm.exited': {
      const error = fault.error === undefined ? '' : `: ${fault.error}`;
      return `${stoppedAt(fault, names)} terminated its host process${error}`;
    }
  }
}

function hintFor(fault: AlgorithmFault): string | undefined {
  if ('known' in fault) return propertyHint(fault.name, fault.known);
  if ('search' in fault)
    return 'this size has too many states, so use a smaller n or f, or raise the memory limit';
  return 'hint' in fault ? fault.hint : HINTS[fault.code];
}

const HINTS: Partial<Record<AlgorithmFault['code'], string>> = {
  'execution.message': 'write a value such as 1, [0,1] or {vote:1}, or "nothing" for no message',
  'execution.signature':
    'sign for a Byzantine process, or copy a signature from a message of this or an earlier round',
  'algorithm.rounds': 'return an integer from 0 to 1000',
  'algorithm.built-in-changed': 'write a helper function instead of patching a built-in',
  'algorithm.property': 'return true, false, or a string that describes the violation',
  'algorithm.not-comparable': 'keep plain data in the state, or try random executions',
  'algorithm.async': 'remove async and await, because all functions must be synchronous',
  'algorithm.inbox-changed':
    'copy a message before you modify it or keep it in the state: structuredClone(message); ' +
    'to reorder or shorten the inbox, copy it first: [...inbox]',
  'algorithm.message':
    'send only null, booleans, numbers, strings, arrays and plain objects ' +
    '(for a Set, send [...set])',
  'algorithm.decision':
    'decide one of the possible input values, or nothing (undefined or None) if it is too early; ' +
    'to decide names such as "ATTACK", list them in --value-names; ' +
    'to decide other plain data, use --problem broadcast or a custom --property',
  'algorithm.not-deterministic':
    'remove random numbers, clocks and variables that outlive an execution ' +
    '(for randomness, use the common coin)',
  'algorithm.time': 'raise the time limit, or look for an infinite loop',
  'algorithm.memory': 'raise the memory limit, or keep less data in the state',
};

/** @param own the algorithm's custom properties */
function propertyHint(name: string, own: readonly string[]): string {
  if (name === 'integrity') return 'for the integrity of a broadcast, use --problem trb';
  const known = [...STANDARD_PROPERTIES, ...own];
  const suggestion = closest(name, known);
  if (suggestion !== undefined) return `did you mean ${quote(suggestion)}?`;
  return `use ${list(known, 'or')}, or add a custom property to the algorithm's "properties"`;
}

function notDeterministic(fault: NotDeterministicFault, names: Names): string {
  const { execution, other, process, decisions } = fault;
  const [one, two] = decisions;
  const name = processName(names, process);
  return execution === other
    ? `${name} decided ${one} ${inExecution(execution, names)}, but ${two} when it was repeated`
    : `${name} decided ${one} ${inExecution(execution, names)} ` +
        `but ${two} ${inExecution(other, names)}, ` +
        'although it has the same view in both';
}

function searchOutOfMemory({ states, round }: SearchProgress): string {
  const where = round === undefined ? '' : ` in round ${round.now} of ${round.of}`;
  return `the search exceeded the memory limit${where}, after ${groupedCount(states, 'state')}`;
}

/** A module that exits abruptly may have got further than it reported. */
function stoppedAt({ code, execution, call }: StoppedFault, names: Names): string {
  if (call !== undefined)
    return (
      callText(call, names) + (execution === undefined ? '' : ` ${inExecution(execution, names)}`)
    );
  return code === 'algorithm.time' ? 'loading the module' : 'loading or first calling the module';
}

function callText({ function: name, process, round }: Call, names: Names): string {
  return `${name} for ${processName(names, process)}${round === 0 ? '' : ` in round ${round}`}`;
}

function inExecution(execution: Execution, names: Names): string {
  return `in execution ${quotedNamed(execution, names)}`;
}
