import { commandOf, isExternal } from '../../isolation/load/modules.js';
import type { Execution } from '../../kernel/model/execution.js';
import { formatExecution, formatNumbered } from '../../lower-bound/chain/notation.js';
import {
  type AlgorithmModel,
  failuresName,
  isByzantine,
} from '../../lower-bound/failures/adversary.js';
import { CONSENSUS, defaultValidity, nameOfProperty } from '../../refute/algorithm/property.js';
import type { Refuted } from '../../refute/refutation.js';
import type { Demands } from '../../refute/simulator/problem.js';
import { shellWord, type UserShell } from '../../text/shell.js';

/** Everything needed to reproduce an execution of an algorithm. */
export interface Repetition extends Demands {
  readonly execution: Execution;
  readonly model: AlgorithmModel;
  readonly coin?: number | undefined;
}

/** The counterexample, restricted to the property that it violates. */
export function repetitionOf({ model, problem, shrunk, coin }: Refuted): Repetition {
  const { execution, violation } = shrunk.counterexample;
  const broken = nameOfProperty(violation);
  const isUsual = String(problem.properties) === String(CONSENSUS.properties);
  return { ...problem, properties: isUsual ? undefined : [broken], execution, model, coin };
}

/** Options that the command line repeats. `timeout` is in seconds and `memory` in MiB. */
interface RunFlags {
  readonly timeout?: number;
  readonly memory?: number;
  readonly first?: number | undefined;
  readonly python?: string | undefined;
  readonly assumeStateless?: boolean | undefined;
  /** Whether the command reads the execution from standard input. */
  readonly isPiped?: boolean | undefined;
}

/** The `sameview run` command line that reproduces an execution. */
export function runCommand(
  reference: string,
  repetition: Repetition,
  shell: UserShell | undefined,
  { timeout = 10, memory = 1024, first = 0, python, assumeStateless, isPiped }: RunFlags = {},
): string {
  const { execution, model, coin } = repetition;
  const { agreement = 1, validity = defaultValidity(model) } = repetition;
  const { values = 2, customProperty } = model;
  // Without a custom property, decisions that are not input values would be rejected.
  const properties = new Set([
    ...(repetition.properties ?? []),
    ...(customProperty === undefined ? [] : [customProperty]),
  ]);
  const notation = isPiped ? '-' : formatNumbered(execution, first);
  return [
    `sameview run ${algorithmWords(reference, shell)} ${shellWord(notation, shell)}`,
    `-f ${model.f} -r ${model.rounds}`,
    failuresName(model) !== 'crash' && `--failures ${failuresName(model)}`,
    ...[...properties].map((name) => `--property ${shellWord(name, shell)}`),
    agreement !== 1 && `--agreement ${agreement}`,
    values !== agreement + 1 && `--values ${values}`,
    validity !== defaultValidity(model) && `--validity ${validity}`,
    first !== 0 && `--first ${first}`,
    timeout !== 10 && `--timeout ${timeout}`,
    memory !== 1024 && `--memory ${memory}`,
    coin !== undefined && `--coin ${coin}`,
    python !== undefined && `--python ${shellWord(python, shell)}`,
    assumeStateless && isExternal(reference) && '--assume-stateless',
  ]
    .filter(Boolean)
    .join(' ');
}

function algorithmWords(reference: string, shell: UserShell | undefined): string {
  const command = commandOf(reference);
  if (command !== undefined) return `--exec ${shellWord(command, shell)}`;
  // A path that starts with a hyphen would be parsed as an option.
  return shellWord(reference.replace(/^-/, './-'), shell);
}

/** Longer executions do not fit on a line. Forged messages may take up several. */
const LONGEST = { plain: 160, byzantine: 1000 };

/** The "Reproduce" line of a report. `again` builds the command. */
export function againLine(
  again: (refuted: Refuted, isPiped: boolean) => string,
  refuted: Refuted,
): string {
  const { length } = formatExecution(refuted.shrunk.counterexample.execution);
  if (length <= LONGEST[isByzantine(refuted.model) ? 'byzantine' : 'plain'])
    return `Reproduce: ${again(refuted, false)}`;
  return (
    'Reproduce: the execution is too long to print. Use --json, and pipe its "shrunk.execution" ' +
    `field to\n  ${again(refuted, true)}`
  );
}
