import type { Execution } from '../../../../kernel/model/execution.js';
import { type AlgorithmModel, isByzantine } from '../../../../model/failures/adversary.js';
import { formatExecution, formatNumbered } from '../../../../model/notation/notation.js';
import { type ProblemQuestion, problemOptions } from '../../../../model/problem/question.js';
import { shellWord, type UserShell } from '../../../../support/text/shell.js';
import { CONSENSUS, INTEGRITY, nameOfProperty } from '../../algorithm/property.js';
import {
  type ForEachOption,
  type FullSetting,
  type RunSetting,
  settingOf,
} from '../../algorithm/setting.js';
import type { Judgement, Proven, Refuted } from '../../analyses/plan/refutation.js';
import { commandOf } from '../../isolation/load/modules.js';
import type { ReachedCheck } from './coverage.js';

/** Everything needed to reproduce an execution of an algorithm. */
export interface Reproduction {
  readonly execution: Execution;
  readonly setting: FullSetting;
}

/** The counterexample, restricted to the property that it violates. */
export function reproductionOf(asked: Partial<RunSetting>, refuted: Refuted): Reproduction {
  const { execution, violation } = refuted.shrunk.counterexample;
  const others = refuted.problem.properties.filter((name) => name !== INTEGRITY);
  // Without a custom property, decisions that are not input values would be rejected.
  const { customProperty }: AlgorithmModel = refuted.model;
  const isUsual =
    String(others) === String(CONSENSUS.properties) &&
    violation.property !== INTEGRITY &&
    customProperty === undefined;
  const names = [isUsual ? [] : nameOfProperty(violation), customProperty ?? []].flat();
  return { execution, setting: settingOf({ ...asked, properties: [...new Set(names)] }, refuted) };
}

/** An execution that reaches a `sometimes` check. */
export function reachedReproduction(
  asked: Partial<RunSetting>,
  { model }: Judgement,
  { execution, coin }: ReachedCheck,
): Reproduction {
  return { execution, setting: settingOf(asked, { model, ...(coin !== undefined && { coin }) }) };
}

/** The attack with malformed messages that a proof mentions, if there is one. */
export function malformedReproduction(
  asked: Partial<RunSetting>,
  { model, malformed }: Proven,
): Reproduction | undefined {
  if (malformed === undefined) return undefined;
  const { execution } = 'fault' in malformed ? malformed.fault : malformed.counterexample;
  return { execution, setting: { ...settingOf(asked, { model }), forge: 'malformed' } };
}

/** Options that do not change the execution. `timeout` is in seconds and `memory` in MiB. */
interface RunFlags {
  readonly timeout?: number;
  readonly memory?: number;
  readonly first?: number | undefined;
  readonly python?: string | undefined;
  readonly rules?: string | undefined;
  /** Has the name that the user gave the problem, if any. */
  readonly question?: Pick<ProblemQuestion, 'name'> | undefined;
  /** Whether the command reads the execution from standard input. */
  readonly isPiped?: boolean | undefined;
  readonly isTraced?: boolean | undefined;
}

/** The `sameview run` command line that reproduces an execution. */
export function runCommand(
  reference: string,
  { execution, setting }: Reproduction,
  shell: UserShell | undefined,
  flags: RunFlags = {},
): string {
  const { timeout = 10, memory = 1024, first = 0, python, rules, isPiped, isTraced } = flags;
  const notation = isPiped ? '-' : formatNumbered(execution, first);
  return [
    `sameview run ${algorithmText(reference, shell)} ${shellWord(notation, shell)}`,
    ...Object.values(optionWords(setting, flags.question?.name, shell)),
    first !== 0 && `--first ${first}`,
    timeout !== 10 && `--timeout ${timeout}`,
    memory !== 1024 && `--memory ${memory}`,
    python !== undefined && `--python ${shellWord(python, shell)}`,
    rules !== undefined && `--rules ${shellWord(rules, shell)}`,
    isTraced && '--trace',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Each option as it is typed, or false if it has its default value. */
function optionWords(
  setting: FullSetting,
  given: ProblemQuestion['name'],
  shell: UserShell | undefined,
): ForEachOption<string | false> {
  const { f, rounds, failures = 'crash', agreement = 1, valueNames, coin } = setting;
  const problem = setting.properties?.includes(INTEGRITY) ? 'trb' : given;
  const properties = setting.properties?.filter((name) => name !== INTEGRITY) ?? [];
  const {
    values = agreement + 1,
    assumeStateless = false,
    hashSeed = 0,
    forge = 'well-formed',
    signatures,
  } = setting;
  return {
    // The execution has n inputs.
    n: false,
    f: `-f ${f}`,
    rounds: rounds !== undefined && `-r ${rounds}`,
    failures: failures !== 'crash' && `--failures ${failures}`,
    forge: forge !== 'well-formed' && `--forge ${forge}`,
    signatures: signatures === true && '--signatures',
    properties: properties.map((name) => `--property ${shellWord(name, shell)}`).join(' '),
    agreement: agreement !== 1 && `--agreement ${agreement}`,
    values: values !== agreement + 1 && `--values ${values}`,
    valueNames: valueNames !== undefined && `--value-names ${shellWord(valueNames.join(), shell)}`,
    validity: problemOptions({ name: problem, stated: setting }).join(' '),
    // These are among the options of the problem.
    uniform: false,
    deadline: false,
    coin: coin !== undefined && `--coin ${coin}`,
    assumeStateless: assumeStateless && '--assume-stateless',
    hashSeed: hashSeed !== 0 && `--hash-seed ${hashSeed}`,
  };
}

function algorithmText(reference: string, shell: UserShell | undefined): string {
  const command = commandOf(reference);
  if (command !== undefined) return `--exec ${shellWord(command, shell)}`;
  // A path that starts with a hyphen would be parsed as an option.
  return shellWord(reference.replace(/^-/, './-'), shell);
}

/** Longer executions do not fit on a line. Forged messages may take up several. */
const MAX_EXECUTION_LENGTH = { plain: 160, byzantine: 1000 };

/** The "Reproduce" line of a report. `reproduceCommand` builds the command. */
export function reproduceLine(
  reproduceCommand: (refuted: Refuted, isPiped: boolean) => string,
  refuted: Refuted,
): string {
  const { length } = formatExecution(refuted.shrunk.counterexample.execution);
  if (length <= MAX_EXECUTION_LENGTH[isByzantine(refuted.model) ? 'byzantine' : 'plain'])
    return `Reproduce: ${reproduceCommand(refuted, false)}`;
  return (
    'Reproduce: the execution is too long to print. Use --json, and pipe its "shrunk.execution" ' +
    `field to\n  ${reproduceCommand(refuted, true)}`
  );
}
