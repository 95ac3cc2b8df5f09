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
  VALIDITIES,
} from '../../kernel/model/model.js';
import type { Diagnostic, Position } from '../../support/input/diagnostic.js';
import { count, ordinal, range } from '../../support/text/count.js';
import { list } from '../../support/text/list.js';
import { isByzantine } from '../failures/adversary.js';
import { crashesAtMost } from '../failures/bounds.js';
import type { AlgorithmExecutionFault } from '../failures/failure-kind.js';
import { FAILURES, failuresOf } from '../failures/failure-kinds.js';
import { isFault } from '../failures/omissions.js';

/** The message and hint of a diagnostic. */
export interface Explanation {
  readonly message: string;
  readonly hint?: string;
}

/** Explains why a model is invalid, or returns undefined. `at` locates its fields. */
export function modelDiagnostic(
  model: Model,
  at: (key: string) => Position,
): Diagnostic | undefined {
  const fault = modelFault(model);
  return (
    fault && { code: fault.code, at: at(String(fault.path[0])), ...explainModelFault(fault, model) }
  );
}

export function explainModelFault({ code, path, found }: ModelFault, model: Model): Explanation {
  switch (code) {
    case 'model.processes':
      return {
        message: `n=${found}: the number of processes must be between 1 and ${MAX_PROCESSES}`,
      };
    case 'model.faulty':
      return { message: `f=${found}: ${failuresOf(model).rangeOfF(model.n)}` };
    case 'model.rounds':
      return {
        message: `rounds=${found}: the number of rounds must be between 0 and ${MAX_ROUNDS}`,
      };
    case 'model.failures':
      return {
        message: `failures=${found}: unsupported failure model`,
        hint: `use ${list(FAILURES, 'or')}`,
      };
    case 'model.values':
      return {
        message: `values=${found}: the number of values must be between 2 and ${MAX_VALUES}`,
      };
    case 'model.problem':
      return { message: `${path[0]}=${found}: ${PROBLEM_RULES[String(path[0])]}` };
  }
}

const PROBLEM_RULES: Readonly<Record<string, string>> = {
  validity: `the validity condition must be ${list(VALIDITIES, 'or')}`,
  values: 'a chain for this problem supports only the inputs 0 and 1',
  f: 'a chain for this problem needs a correct process, so f must be less than n',
  deadline: `the deadline must list rounds from 0 to ${MAX_ROUNDS} that do not decrease`,
  failures: 'a deadline depends on the number of faulty processes, and this model has none',
};

/** Explains why execution `index` (from 0) of a chain is invalid in its model. */
export function explainExecution(
  index: number,
  fault: ExecutionFault,
  model: Model | undefined,
  first = 0,
): Explanation {
  const { message, ...rest } = explainExecutionFault(fault, model, first);
  const which = `the ${ordinal(index + 1)} execution`;
  return { message: `${which} is invalid: ${message}`, ...rest };
}

/**
 * Explains why some data is not a valid execution.
 * @param model the fields of the model that are known
 * @param first the number to print for the first process
 */
export function explainExecutionFault(
  fault: AlgorithmExecutionFault,
  model: Partial<Model> | undefined,
  first = 0,
): Explanation {
  const name = (process: number): string => `p${process + first}`;
  switch (fault.code) {
    case 'execution.inputs-length':
      return {
        message:
          fault.found > MAX_PROCESSES
            ? `${count(fault.found, 'input')}, but the limit is ${MAX_PROCESSES} processes`
            : `${count(fault.found, 'input')} for n=${count(model?.n ?? 0, 'process')}`,
        hint: `write one digit (${valuesText(model)}) per process, starting with p${first}`,
      };
    case 'execution.input-value':
      return { message: `${name(fault.process)}'s input must be ${valuesText(model)}` };
    case 'execution.process-range':
      return { message: `there is no ${name(fault.found)}${processesText(first, model)}` };
    case 'execution.round-range':
      return {
        message:
          `${failureText(fault, name(fault.process), model)} in round ` +
          `${fault.found}, but ${range('round', 1, model?.rounds ?? 0)}`,
        hint: roundRangeHint(fault.found, model),
      };
    case 'execution.crashed-twice':
      return {
        message: `${name(fault.process)} crashes twice`,
        hint:
          'keep only its earliest crash, and list all the processes that it misses there, as in ' +
          `"p${first}@1-p${first + 1},p${first + 2}"`,
      };
    case 'execution.reaches-itself':
      return { message: `${name(fault.process)} does not send messages to itself` };
    case 'execution.reached-twice':
      if (isByzantine(model ?? {}) && !isCrash(fault))
        return {
          message: `${name(fault.process)} sends ${name(fault.reached)} two messages in one round`,
          hint: 'list each receiver once per round',
        };
      return {
        message:
          `${name(fault.reached)} is listed twice in ` +
          `${isCrash(fault) ? 'the crash' : 'an omission'} of ${name(fault.process)}`,
      };
    case 'execution.crash-round-taken':
      return crashRoundTaken(name(fault.process), fault.round, model);
    case 'execution.unclean-crash': {
      const crash = `${name(fault.process)}@${fault.round}`;
      return {
        message:
          `${name(fault.process)}'s crash reaches ${name(fault.reached)} but not ` +
          `${name(fault.missed)}, so it is not clean`,
        hint: `write "${crash}" to reach no process, or "${crash}-" to reach all`,
      };
    }
    case 'execution.omission-kind':
      return {
        message:
          `${omissionText(fault.kind, name(fault.process))}, ` +
          `but ${allowedFailures(first, model)}`,
        hint: `set failures to ${kindsThatOmit(fault.kind).join(' or ')}`,
      };
    case 'execution.omits-twice':
      return {
        message: `${name(fault.process)}'s round-${fault.round} omissions are listed twice`,
        hint: 'combine them into one comma-separated list',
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
          `but f=${model?.f} is the maximum`,
      };
    case 'execution.too-many-faulty':
      return {
        message:
          `${count(fault.found, 'process is', 'processes are')} ` +
          `${isByzantine(model ?? {}) ? 'Byzantine' : 'faulty'}, but f=${model?.f} is the maximum`,
      };
  }
}

function failureText(fault: ExecutionFault, name: string, model: Partial<Model> = {}): string {
  if (isCrash(fault)) return `${name} crashes`;
  if (isByzantine(model)) return `${name} deviates from the algorithm`;
  const { blamesProcesses } = failuresOf(model);
  return blamesProcesses ? `${name} omits messages` : `${name}'s messages are lost`;
}

function roundRangeHint(round: number, { rounds }: Partial<Model> = {}): string {
  if (rounds === 0) return 'remove this failure, or use a model with at least one round';
  if (round < 1) return 'rounds count from 1, so the first one is round 1';
  return rounds === 1
    ? 'use round 1, because every execution has only that round'
    : `use a round from 1 to ${rounds ?? 'the last one'}`;
}

function omissionText(kind: OmissionKind, name: string): string {
  return isFault(kind) ? `${name} omits to ${kind}` : `the network loses ${name}'s messages`;
}

function crashLimit(first: number, model: Partial<Model> = {}): string {
  const { blamesProcesses } = failuresOf(model);
  return blamesProcesses ? `f=${model.f} is the maximum` : allowedFailures(first, model);
}

function allowedFailures(first: number, model: Partial<Model> = {}): string {
  const kind = failuresOf(model);
  return `in this model ${kind.allowsNumbered?.(first) ?? kind.allows}`;
}

function valuesText({ values = 2 }: Partial<Model> = {}): string {
  return values === 2 ? '0 or 1' : `0 to ${values - 1}`;
}

function processesText(first: number, { n }: Partial<Model> = {}): string {
  return n === undefined ? '' : `: ${range('process', first, first + n - 1)}`;
}

function isCrash({ path }: ExecutionFault): boolean {
  return path[0] !== 'omissions';
}

function crashRoundTaken(name: string, round: number, model: Partial<Model> = {}): Explanation {
  // The caller may omit the failure type.
  const { mostAtOnce } = failuresOf(model);
  const limit = Number.isFinite(mostAtOnce) ? mostAtOnce : 1;
  const others = limit === 1 ? 'does another process' : `do ${limit} others`;
  const message =
    `${name} crashes in round ${round}, and so ${others}, but in this model ` +
    `${crashesAtMost(limit)} in each round`;
  if (round === 1) return { message };
  const hint =
    `if the crash reaches no process, write ${name}@${round - 1}- instead, an equivalent ` +
    `crash at the end of round ${round - 1}`;
  return { message, hint };
}

function kindsThatOmit(kind: OmissionKind): readonly Failures[] {
  return FAILURES.filter((failures) => failuresOf({ failures }).omits.includes(kind));
}
