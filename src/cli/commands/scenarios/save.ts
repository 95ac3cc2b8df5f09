import { existsSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { usageError } from '../../../commands/framework/command-error.js';
import type { ScenarioRequest } from '../../../commands/framework/context.js';
import { unwritable } from '../../../commands/framework/files.js';
import type { Answer } from '../../../report/answer.js';
import { commandLineFault, commandsOf, lineOf } from '../../../scenario/command-line.js';
import { PipelineStopped, runPipeline } from '../../../scenario/pipeline.js';
import { errorCodeIn, expectationOf, formatScenario, isMishap } from '../../../scenario/record.js';
import { differences, type FoundScenario, type ScenarioOutcome } from '../../../scenario/replay.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { visible } from '../../../text/escape.js';
import { shellOf, shellWord } from '../../../text/shell.js';
import { DiskFiles } from '../../disk-files.js';
import type { Io } from '../../io.js';
import { assertNoScenario } from '../../scenario-guard.js';
import { MANIFEST } from './find.js';

/** The time limit of a scenario, in seconds. */
export const DEFAULT_TIMEOUT = 120;

/** Runs a command, and saves it with its result as a scenario. */
export async function recordScenario(io: Io, request: ScenarioRequest): Promise<Answer> {
  assertNoScenario(io);
  const { folder, words, trust, force } = request;
  const manifest = join(folder, MANIFEST);
  if (existsSync(manifest) && !force)
    throw unwritable(manifest, 'the file already exists', 'choose another name, or add --force');
  const typed = commandsIn(words);
  const { commands, result } = await runWithReport(io, typed, trust ?? false);
  if (isMishap(result))
    throw usageError(
      `the command gave no result to record: ${result.stderr.trim().split('\n')[0]}`,
      errorCodeIn(result) === 'scenario.forbidden'
        ? 'add --trust before the "--"'
        : 'run the command on its own, and correct it',
    );
  const run = lineOf(
    commands.map((it) => it.map((word, i) => (i ? seenFrom(folder, word) : word))),
  );
  const expect = expectationOf(result);
  await new DiskFiles(io).makeFolder(folder);
  await save(io, manifest, { title: lineOf(typed), run, expect });
  const path = shellWord(folder, shellOf(io.env));
  const replay = `sameview scenarios ${path}${trust ? ' --trust' : ''}`;
  const text =
    `Wrote ${visible(manifest)}, which expects ${visible(summaryOf(expect))}.\n` +
    `Replay it with:\n  ${visible(replay)}\n`;
  return { outcome: 'holds', text: () => text };
}

/** A pipeline may be one quoted word, or have a quoted `|` between its commands. */
function commandsIn(words: readonly string[]): readonly (readonly string[])[] {
  const quoted = words.map((word) => (word === '|' ? word : lineOf([[word]])));
  const line = words.length === 1 ? words[0]! : quoted.join(' ');
  const fault = commandLineFault(line);
  if (fault) throw usageError(`a scenario cannot run this command: ${fault}`);
  return commandsOf(line);
}

/** Runs a pipeline here, with a JSON report if its last command has one. */
async function runWithReport(io: Io, typed: readonly (readonly string[])[], isTrusted: boolean) {
  const attempt = async (commands: typeof typed) => {
    const permissions = { folder: process.cwd(), isTrusted };
    return {
      commands,
      result: await runPipeline(commands, permissions, DEFAULT_TIMEOUT, io.signal),
    };
  };
  const release = io.holdInterrupts();
  try {
    const last = typed.at(-1)!;
    if (last.some((word) => /^--(?:json|reporter|format)\b/.test(word)))
      return await attempt(typed);
    const reported = await attempt(typed.with(-1, [...last, '--json']));
    return errorCodeIn(reported.result) === 'usage' ? await attempt(typed) : reported;
  } catch (error) {
    if (!(error instanceof PipelineStopped)) throw error;
    throw usageError(`the command gave no result to record: it ${error.message}`);
  } finally {
    await release();
    io.signal.throwIfAborted();
  }
}

/** A scenario runs in its own folder, so a word that names a file gets the path from there. */
function seenFrom(folder: string, word: string): string {
  const [, option = '', path = '', member = ''] = /^(--[\w-]+=)?(.*?)(#\w+)?$/s.exec(word)!;
  const isFile = path !== '' && existsSync(path) && resolve(path) !== resolve(folder);
  if (!isFile || isAbsolute(path)) return word;
  const moved = relative(folder, path).replaceAll(sep, '/');
  return `${option}${moved.startsWith('../') ? '' : './'}${moved}${member}`;
}

function summaryOf({ exit, json, stderr }: Scenario['expect']): string {
  const { verdict, claim, diagnostics = [] } = Object(json);
  const extent = claim === 'bound' ? 'proves the bound' : claim && 'does not prove the bound';
  const words = [verdict, extent, diagnostics[0]?.code, ...(stderr ?? [])].filter(Boolean);
  return `exit code ${exit}${words.length > 0 ? ` (${words.join(', ')})` : ''}`;
}

/** Rewrites a scenario whose result has changed. Texts that a person expects are never dropped. */
export async function updateScenario(
  io: Io,
  { manifest, scenario }: FoundScenario,
  outcome: ScenarioOutcome,
): Promise<ScenarioOutcome> {
  const { result } = outcome;
  if (outcome.differences.length === 0 || result === undefined || isMishap(result)) return outcome;
  const expect = expectationOf(result, scenario.expect);
  if (differences(result, expect).length > 0) return outcome;
  await save(io, manifest, { ...scenario, expect });
  return { ...outcome, isUpdated: true };
}

function save(io: Io, manifest: string, scenario: Scenario): Promise<void> {
  return new DiskFiles(io, true).write(manifest, (sink) => sink.write(formatScenario(scenario)));
}
