import type { Execution } from '../../../kernel/model/execution.js';
import { isWithin, type Model } from '../../../kernel/model/model.js';
import { isByzantine } from '../../../model/failures/adversary.js';
import { executionFault } from '../../../model/failures/execution-fault.js';
import { explainExecutionFault } from '../../../model/notation/explain-execution.js';
import { formatExecution, parseByzantineExecution } from '../../../model/notation/notation.js';
import { readExecution } from '../../../proof/read/execution.js';
import { Reading } from '../../../support/input/reading.js';
import { DEFAULT_NAMES, type Names, processName } from '../../../support/text/names.js';
import type { Demands } from '../algorithm/property.js';
import type { TranslatedModule } from '../isolation/load/module-graph.js';
import type { ShownRun } from './shown-run.js';

/** The data embedded in an algorithm's page, with the code to run or a recording. */
export interface AlgorithmSubject {
  /** The algorithm as named on the command line, and the export that this name selects. */
  readonly reference: string;
  readonly exported: string | undefined;
  /** Empty for a bundled algorithm, and for a recording. */
  readonly modules: readonly TranslatedModule[];
  /** What the algorithm does in `start`, if the page cannot run it. */
  readonly recording?: ShownRun;
  readonly model: Model;
  readonly demands: Demands;
  /** What the page calls processes and values. `start`, URLs and the algorithm count from 0. */
  readonly names?: Names | undefined;
  /** The execution that the page opens with, in notation, and its coin. */
  readonly start: string;
  readonly coin: number | undefined;
  /** The hash seed with which a Python program has violated a property, unless that is 0. */
  readonly hashSeed?: number | undefined;
  /** The time limit for one execution, in seconds. */
  readonly timeout: number;
  /** The interpreter that `--python` names, for the command that reproduces an execution. */
  readonly python?: string | undefined;
  /** Sentences about the algorithm as a whole, which come before the verdict on an execution. */
  readonly preface: readonly string[];
  /** The heading, if the author has chosen one. */
  readonly title?: string | undefined;
}

/** The reader's position: an execution, and the round that has just ended. */
export interface RunPlace {
  readonly execution: Execution;
  readonly round: number;
  readonly coin: number | undefined;
}

/** The URL fragment for a position, such as `#run=0111+p0@1:p1&round=2`. */
export function hashOf({ execution, round, coin }: RunPlace): string {
  const run = formatExecution(execution).replace(/[^\w@:,!?/*=-]+/g, (it) =>
    new URLSearchParams({ '': it }).toString().slice(1),
  );
  return `#run=${run}&round=${round}${coin === undefined ? '' : `&coin=${coin}`}`;
}

/** Parses a URL fragment into a place, or returns why its execution is invalid. */
export function placeAt(hash: string, model: Model): RunPlace | string {
  const fields = new URLSearchParams(hash.slice(1));
  const execution = readRun(fields.get('run') ?? '', model, DEFAULT_NAMES);
  if (typeof execution === 'string') return execution;
  const [round, coin] = [Number(fields.get('round')), Number(fields.get('coin') ?? -1)];
  return {
    execution,
    round: isWithin(round, 0, model.rounds) ? round : 0,
    coin: coin >= 0 && coin < 1 ? coin : undefined,
  };
}

export function readRun(text: string, model: Model, names: Names): Execution | string {
  const forged = isByzantine(model) && parseByzantineExecution(text.trim(), 0, names.first);
  if (forged && forged.kind === 'parsed') return inModel(forged.execution, model, names);
  const read = readExecution(text.trim(), { model, reading: new Reading(false, names.first) });
  if (read.kind === 'execution') return inModel(read.execution, model, names);
  if (read.kind === 'no-execution') return read.message;
  const column = forged ? forged.fault.column : read.diagnostic.at!.column;
  const [p, q, r] = [0, 1, 2].map((it) => processName(names, it));
  const example = isByzantine(model) ? `0111 ${p}*1:${q}=0,${r}=nothing` : `0111 ${p}@1:${q}`;
  return `syntax error at column ${column}; write an execution such as "${example}"`;
}

/** Returns the execution if the model allows it, or else the reason why not. */
export function inModel(execution: Execution, model: Model, { first }: Names): Execution | string {
  const fault = executionFault(model, execution);
  return fault ? explainExecutionFault(fault, model, first).message : execution;
}
