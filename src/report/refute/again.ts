import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import { CONSENSUS, nameOfProperty } from '../../refute/algorithm/property.js';
import type { Refuted } from '../../refute/refutation.js';
import type { Demands } from '../../refute/simulator/problem.js';
import { shellWord, type UserShell } from '../../text/shell.js';

/** All that it takes to run an algorithm in an execution again. */
export interface Repetition extends Demands {
  readonly execution: Execution;
  readonly model: Model;
  readonly coin?: number | undefined;
}

/** The counterexample, held to the property that it breaks. */
export function repetitionOf({ model, problem, shrunk, coin }: Refuted): Repetition {
  const { execution, violation } = shrunk.counterexample;
  const broken = nameOfProperty(violation);
  const isUsual = String(problem.properties) === String(CONSENSUS.properties);
  return { ...problem, properties: isUsual ? undefined : [broken], execution, model, coin };
}

/** The command line. `timeout` is in seconds, `memory` in mebibytes. */
export function runCommand(
  reference: string,
  repetition: Repetition,
  shell: UserShell | undefined,
  { timeout = 10, memory = 1024 } = {},
): string {
  const { execution, model, coin } = repetition;
  const { properties = [], agreement = 1, validity = CONSENSUS.validity } = repetition;
  const { values = 2 } = model;
  // What begins with a hyphen looks like an option.
  const algorithm = reference.replace(/^-/, './-');
  return [
    `sameview run ${shellWord(algorithm, shell)} ${shellWord(formatExecution(execution), shell)}`,
    `-f ${model.f} -r ${model.rounds}`,
    model.failures !== undefined && `--failures ${model.failures}`,
    ...properties.map((name) => `--property ${shellWord(name, shell)}`),
    agreement !== 1 && `--agreement ${agreement}`,
    values !== agreement + 1 && `--values ${values}`,
    validity !== CONSENSUS.validity && `--validity ${validity}`,
    timeout !== 10 && `--timeout ${timeout}`,
    memory !== 1024 && `--memory ${memory}`,
    coin !== undefined && `--coin ${coin}`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Longer executions do not fit on a line. */
const LONGEST_EXECUTION = 160;

/** The same as a line for a person. */
export function againLine(command: string, { shrunk }: Refuted): string {
  return formatExecution(shrunk.counterexample.execution).length > LONGEST_EXECUTION
    ? 'Again: the command is too long for a line; with --json it is the field "again".'
    : `Again: ${command}`;
}
