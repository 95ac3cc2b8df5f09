import type { Execution } from '../../../kernel/model/execution.js';
import { formatExecution } from '../../../lower-bound/chain/notation.js';
import { CONSENSUS } from '../../../lower-bound/refute/property.js';
import type { Refuted } from '../../../lower-bound/refute/refutation.js';
import { propertyOf } from '../../../present/refute/json.js';
import { shellWord } from '../../../words/shell-word.js';
import type { LimitOptions } from '../../options/algorithm.js';

/** The command that runs the counterexample again, and finds the same property broken. */
export function againCommand(reference: string, refuted: Refuted, limits: LimitOptions): string {
  const { coin, shrunk } = refuted;
  const command = runCommand(reference, shrunk.counterexample.execution, refuted, limits);
  return coin === undefined ? command : `${command} --coin ${coin}`;
}

/** The command that runs an execution in the model of a refutation, and for its problem. */
export function runCommand(
  reference: string,
  execution: Execution,
  refuted: Refuted,
  limits: LimitOptions,
): string {
  const { model } = refuted;
  // What begins with a hyphen looks like an option.
  const algorithm = reference.replace(/^-/, './-');
  return [
    `sameview run ${shellWord(algorithm)} ${shellWord(formatExecution(execution))}`,
    `-f ${model.f} -r ${model.rounds}`,
    ...(model.failures === undefined ? [] : [`--failures ${model.failures}`]),
    ...problemOptions(refuted),
    ...(limits.timeout === 10 ? [] : [`--timeout ${limits.timeout}`]),
    ...(limits.memory === 1024 ? [] : [`--memory ${limits.memory}`]),
  ].join(' ');
}

/** What is not as in consensus. */
function problemOptions({ model, problem, shrunk }: Refuted): readonly string[] {
  const { agreement, validity } = problem;
  const { values = 2 } = model;
  const broken = propertyOf(shrunk.counterexample.violation);
  const isUsual = String(problem.properties) === String(CONSENSUS.properties);
  return [
    ...(isUsual ? [] : [`--property ${shellWord(broken)}`]),
    ...(agreement === CONSENSUS.agreement ? [] : [`--agreement ${agreement}`]),
    ...(values === agreement + 1 ? [] : [`--values ${values}`]),
    ...(validity === CONSENSUS.validity ? [] : [`--validity ${validity}`]),
  ];
}

/** Longer executions do not fit on a line. */
const LONGEST_EXECUTION = 160;

/** The same as a line for a person. */
export function againLine(command: string, { shrunk }: Refuted): string {
  return formatExecution(shrunk.counterexample.execution).length > LONGEST_EXECUTION
    ? 'Again: the command is too long for a line; with --json it is the field "again".'
    : `Again: ${command}`;
}
