import { existsSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { type CommandError, usageError } from '../../../../commands/framework/command-error.js';
import type { ScenarioRequest } from '../../../../commands/framework/host/context.js';
import { unwritable } from '../../../../commands/framework/host/files.js';
import type { Answer } from '../../../../report/answer.js';
import { commandLineFault, commandsOf, lineOf } from '../../../../scenario/command-line.js';
import { differenceLines } from '../../../../scenario/difference-text.js';
import { isWithin, realPathOf } from '../../../../scenario/permissions.js';
import type { CommandReport, PipelineResult } from '../../../../scenario/pipeline.js';
import { expectationOf, formatScenario, isMishap } from '../../../../scenario/record.js';
import { replay, type ScenarioOutcome } from '../../../../scenario/replay.js';
import type { Scenario } from '../../../../scenario/scenario.js';
import { scenarioWarnings } from '../../../../scenario/warnings.js';
import { ScenarioWorker } from '../../../../scenario/worker.js';
import { count } from '../../../../support/text/count.js';
import { visible } from '../../../../support/text/escape.js';
import { shellOf, shellWord } from '../../../../support/text/shell.js';
import { DiskFiles } from '../../disk-files.js';
import type { Io } from '../../io.js';
import { assertNoScenario } from '../../scenario-guard.js';
import { MANIFEST } from './search.js';

/** The time limit of a scenario, in seconds. */
export const DEFAULT_TIMEOUT = 120;

/** Runs a command, and saves it with its result as a scenario. */
export async function recordScenario(io: Io, request: ScenarioRequest): Promise<Answer> {
  assertNoScenario(io);
  const { folder, trust, force } = request;
  const manifest = join(folder, MANIFEST);
  if (existsSync(manifest) && !force)
    throw unwritable(manifest, 'the file already exists', 'choose another name, or add --force');
  const release = io.holdInterrupts();
  const worker = new ScenarioWorker();
  const { scenario, result } = await scenarioFor(io, request, worker)
    .finally(() => worker.stop())
    .finally(release);
  await new DiskFiles(io).makeFolder(folder);
  await saveScenario(io, manifest, scenario);
  const { expect } = scenario;
  const hasOutputs = result.reports.some((it) => it.outputs?.length);
  // A bare word may also be the name of bundled scenarios.
  const path = shellWord(
    isAbsolute(folder) || folder.startsWith('.') ? folder : `./${folder}`,
    shellOf(io.env),
  );
  const command = `sameview scenarios ${path}${trust ? ' --trust' : ''}`;
  const warnings = scenarioWarnings({ manifest, scenario }, { result, differences: [] });
  const accepted = result.reports
    .flatMap((report) => report.warnings ?? [])
    .filter(({ code }) => !warnings.some((warning) => warning.code === code));
  const limits = [
    ...accepted.map(({ code, message }) => `It accepts the warning ${code}: ${message}.`),
    ...result.reports.flatMap(({ omission }) => (omission ? `Note that ${omission}.` : [])),
  ];
  const text =
    `Wrote ${visible(manifest)}, which expects ${visible(summaryOf(expect))}.\n` +
    limits.map((limit) => `${visible(limit)}\n`).join('') +
    (expect.result ? '' : 'This command declares no result, so only its exit code is checked.\n') +
    (hasOutputs ? 'A scenario discards the files that its command writes.\n' : '') +
    `Replay it with:\n  ${visible(command)}\n`;
  return { outcome: 'holds', text: () => text, warnings };
}

/** A pipeline may be one quoted word, or have a quoted `|` between its commands. */
function commandsIn(words: readonly string[]): readonly (readonly string[])[] {
  const quoted = words.map((word) => (word === '|' ? word : lineOf([[word]])));
  const line = words.length === 1 ? words[0]! : quoted.join(' ');
  const fault = commandLineFault(line);
  if (fault) throw usageError(`a scenario cannot run this command: ${fault}`);
  return commandsOf(line);
}

/** The scenario for a command. It has passed one replay. @throws CommandError */
async function scenarioFor(
  io: Io,
  { folder, words, trust }: ScenarioRequest,
  worker: ScenarioWorker,
): Promise<{ readonly scenario: Scenario; readonly result: PipelineResult }> {
  const permissions = { folder, isTrusted: trust ?? false };
  const typed = commandsIn(words);
  const tryOut = async (scenario: Scenario): Promise<ScenarioOutcome> => {
    const outcome = await replay(scenario, permissions, {
      worker,
      seconds: DEFAULT_TIMEOUT,
      signal: io.signal,
    });
    io.signal.throwIfAborted();
    return outcome;
  };
  // A shell command, a module or a package may use any file, so the command keeps its directory.
  const directory = portable(relative(await realPathOf(resolve(folder)), process.cwd()));
  const first = await tryOut({ title: '', run: lineOf(typed), directory, expect: { exit: 0 } });
  const { result } = first;
  if (result === undefined || isMishap(result)) throw noResultError(first);
  const run = lineOf(typed.map((command, i) => withRelativePaths(command, result.reports[i]!)));
  const scenario = { title: run, run, directory, expect: expectationOf(result) };
  const [difference] = differenceLines((await tryOut(scenario)).differences);
  if (difference !== undefined)
    throw usageError(
      `nothing was saved, because a replay gave another result: ${difference}`,
      'make the command deterministic, for example with --seed',
    );
  return { scenario, result };
}

function noResultError({ result, differences }: ScenarioOutcome): CommandError {
  const [difference] = differenceLines(differences);
  const failure = result?.reports.find((it) => it.failure)?.failure;
  const reason = failure ? `${failure.code}: ${failure.message}` : difference;
  const needsTrust = failure?.code === 'scenario.forbidden' && failure.hint !== undefined;
  const ownHint = failure?.code === 'file.unreadable' ? failure.hint : undefined;
  return usageError(
    `the command gave no result to record: ${reason}`,
    needsTrust
      ? 'add --trust before the "--"'
      : (ownHint ?? 'run the command on its own, and correct it'),
  );
}

/** Makes the paths below the working directory relative, so that the repository can be moved. */
function withRelativePaths(
  words: readonly string[],
  { inputs = [], outputs = [] }: CommandReport,
): readonly string[] {
  const paths = [...inputs, ...outputs].filter((it) => isAbsolute(it) && isWithin('.', it));
  return words.map((word) => {
    const [flag = ''] = /^(?:--[\w-]+=|-\w)/.exec(word) ?? [];
    const value = word.slice(flag.length);
    return paths.includes(value) ? `${flag}./${portable(relative('.', value))}` : word;
  });
}

function portable(path: string): string {
  return path.replaceAll(sep, '/') || '.';
}

function summaryOf({ exit, result = {} }: Scenario['expect']): string {
  const { verdict, claim, model, errors = [] } = Object(result);
  const bound =
    model?.rounds < model?.f
      ? `rules out ${count(model.rounds, 'round')} for f=${model.f}`
      : 'proves the bound';
  const extent = claim === 'bound' ? bound : claim && 'does not prove the bound';
  const words = [verdict, extent, errors[0]?.code].filter(Boolean);
  const facts = words.length > 0 ? words : Object.keys(result).map((name) => `the same ${name}`);
  return `exit code ${exit}${facts.length > 0 ? ` (${facts.join(', ')})` : ''}`;
}

export function saveScenario(io: Io, manifest: string, scenario: Scenario): Promise<void> {
  return new DiskFiles(io, true).write(manifest, (sink) => sink.write(formatScenario(scenario)));
}
