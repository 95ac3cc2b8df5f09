import type { Diagnostic, Position } from '../../input/diagnostic.js';
import type { ExecutionFault } from '../../kernel/model/execution.js';
import {
  type Failures,
  MAX_PROCESSES,
  MAX_ROUNDS,
  MAX_VALUES,
  type Model,
  type ModelFault,
  modelFault,
  type OmissionKind,
} from '../../kernel/model/model.js';
import { count, ordinal, range } from '../../text/count.js';
import { list } from '../../text/list.js';
import { crashesAtMost } from '../failures/bounds.js';
import { FAILURES, failuresOf } from '../failures/failure-kinds.js';
import { isFault } from '../failures/omissions.js';

/** The words of a diagnostic. */
export interface Explanation {
  readonly message: string;
  readonly hint?: string;
}

/** Explains why there is no such model; undefined if there is. `at` places its fields. */
export function modelDiagnostic(
  model: Model,
  at: (key: string) => Position,
): Diagnostic | undefined {
  const fault = modelFault(model);
  return (
    fault && { code: fault.code, at: at(String(fault.path[0])), ...explainModelFault(fault, model) }
  );
}

export function explainModelFault({ code, found }: ModelFault, model: Model): Explanation {
  switch (code) {
    case 'model.processes':
      return { message: `n=${found}: a model has 1 to ${MAX_PROCESSES} processes` };
    case 'model.faulty':
      return { message: `f=${found}: ${failuresOf(model).rangeOfF(model.n)}` };
    case 'model.rounds':
      return { message: `rounds=${found}: a model has 0 to ${MAX_ROUNDS} rounds` };
    case 'model.failures':
      return {
        message: `failures=${found}: this kind of failures is not known`,
        hint: `the kinds are ${list(FAILURES)}`,
      };
    case 'model.values':
      return { message: `values=${found}: a model has 2 to ${MAX_VALUES} values` };
  }
}

/** Why an execution of a chain is not an execution of its model; the first one has index 0. */
export function explainExecution(
  index: number,
  fault: ExecutionFault,
  model: Model | undefined,
  first = 0,
): Explanation {
  const { message, ...rest } = explainExecutionFault(fault, model, first);
  const which = `the ${ordinal(index + 1)} execution`;
  return { message: `${which} is not an execution of this model: ${message}`, ...rest };
}

/**
 * Explains why some data is not a valid execution.
 * @param model the fields of the model that are known
 * @param first the number to print for the first process
 */
export function explainExecutionFault(
  fault: ExecutionFault,
  model: Partial<Model> | undefined,
  first = 0,
): Explanation {
  switch (fault.code) {
    case 'execution.inputs-length':
      return {
        message:
          fault.found > MAX_PROCESSES
            ? `${count(fault.found, 'input')}, but a model has 1 to ${MAX_PROCESSES} processes`
            : `${count(fault.found, 'input')} for n=${count(model?.n ?? 0, 'process')}`,
        hint: `give one digit, ${valuesWords(model)}, for each process, p${first} first`,
      };
    case 'execution.input-value':
      return { message: `the input of p${fault.process + first} must be ${valuesWords(model)}` };
    case 'execution.process-range':
      return { message: `there is no p${fault.found + first}${processesWords(first, model)}` };
    case 'execution.round-range':
      return {
        message:
          `${failureWords(fault, first, model)} in round ` +
          `${fault.found}, but ${range('round', 1, model?.rounds ?? 0)}`,
      };
    case 'execution.crashed-twice':
      return {
        message: `p${fault.process + first} crashes twice`,
        hint:
          'a process crashes at most once: name all whom it does not reach in one place, as in ' +
          `"p${first}@1-p${first + 1},p${first + 2}"`,
      };
    case 'execution.reaches-itself':
      return { message: `p${fault.process + first} does not send messages to itself` };
    case 'execution.reached-twice':
      return {
        message:
          `p${fault.reached + first} is named twice in ` +
          `${isCrash(fault) ? 'the crash' : 'an omission'} of p${fault.process + first}`,
      };
    case 'execution.crash-round-taken':
      return crashRoundTaken(`p${fault.process + first}`, fault.round, model);
    case 'execution.omission-kind':
      return {
        message: `${omissionWords(fault, first)}, but ${allowedFailures(first, model)}`,
        hint: `the failures must be ${kindsThatOmit(fault.kind).join(' or ')}`,
      };
    case 'execution.omits-twice':
      return {
        message:
          `the omissions of p${fault.process + first} ` + `in round ${fault.round} are given twice`,
        hint: 'name all processes in one place',
      };
    case 'execution.too-many-crashes':
      return {
        message:
          `${count(fault.found, 'process crashes', 'processes crash')}, ` +
          `but ${crashLimit(first, model)}`,
      };
    case 'execution.too-many-lost':
      return {
        message:
          `${count(fault.found, 'message is', 'messages are')} lost in round ${fault.round}, ` +
          `but at most f=${model?.f} may be`,
      };
    case 'execution.too-many-faulty':
      return {
        message:
          `${count(fault.found, 'process is', 'processes are')} faulty, ` +
          `but at most f=${model?.f} may be`,
      };
  }
}

function failureWords(
  fault: ExecutionFault & { process: number },
  first: number,
  model: Partial<Model> = {},
): string {
  if (isCrash(fault)) return `p${fault.process + first} crashes`;
  return failuresOf(model).blamesProcesses
    ? `p${fault.process + first} omits messages`
    : `messages of p${fault.process + first} are lost`;
}

function omissionWords(
  { process, kind }: { process: number; kind: OmissionKind },
  first: number,
): string {
  return isFault(kind)
    ? `p${process + first} omits to ${kind}`
    : `messages of p${process + first} are lost on the way`;
}

function crashLimit(first: number, model: Partial<Model> = {}): string {
  const { blamesProcesses } = failuresOf(model);
  return blamesProcesses ? `at most f=${model.f} may` : allowedFailures(first, model);
}

function allowedFailures(first: number, model: Partial<Model> = {}): string {
  const kind = failuresOf(model);
  return `in this model ${kind.allowsNumbered?.(first) ?? kind.allows}`;
}

function valuesWords({ values = 2 }: Partial<Model> = {}): string {
  return values === 2 ? '0 or 1' : `0 to ${values - 1}`;
}

function processesWords(first: number, { n }: Partial<Model> = {}): string {
  return n === undefined ? '' : `: ${range('process', first, first + n - 1)}`;
}

function isCrash({ path }: ExecutionFault): boolean {
  return path[0] !== 'omissions';
}

function crashRoundTaken(name: string, round: number, model: Partial<Model> = {}): Explanation {
  // A caller need not name the kind of failures.
  const { mostAtOnce } = failuresOf(model);
  const most = Number.isFinite(mostAtOnce) ? mostAtOnce : 1;
  const others = most === 1 ? 'does another process' : `do ${most} others`;
  const message =
    `${name} crashes in round ${round}, and so ${others}; in this model ` +
    `${crashesAtMost(most)} in each round`;
  if (round === 1) return { message };
  const hint =
    `a crash in round ${round} that reaches no process is the same as a crash in round ` +
    `${round - 1} that reaches all: ${name}@${round - 1}-`;
  return { message, hint };
}

function kindsThatOmit(kind: OmissionKind): readonly Failures[] {
  return FAILURES.filter((failures) => failuresOf({ failures }).omits.includes(kind));
}
