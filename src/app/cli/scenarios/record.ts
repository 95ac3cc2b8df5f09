import { existsSync } from 'node:fs';
import { isAbsolute, join, normalize, sep } from 'node:path';
import { type CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { Context, ScenarioRequest } from '../../../commands/framework/host/context.js';
import { unwritable } from '../../../commands/framework/host/files.js';
import type { Answer } from '../../../report/answer.js';
import { commandLineFault, commandsOf, lineOf } from '../../../scenario/command-line.js';
import { MANIFEST } from '../../../scenario/format/file-names.js';
import type { Scenario } from '../../../scenario/format/scenario.js';
import { isWithin, locate, portablePath, realPathOf } from '../../../scenario/location.js';
import { DEFAULT_TIMEOUT } from '../../../scenario/options.js';
import type { FoundJsonScenario } from '../../../scenario/plan/found.js';
import { plannedJsonScenario } from '../../../scenario/plan/plan.js';
import { expectationOf, isMishap } from '../../../scenario/replay/new-expectation.js';
import type { PipelineRunner } from '../../../scenario/replay/pipeline.js';
import { redrawsOf } from '../../../scenario/replay/redraws.js';
import { type ReplayedScenario, replay } from '../../../scenario/replay/replay.js';
import { differenceLines } from '../../../scenario/report/difference-text.js';
import { recordingAnswer, type SavedScenario } from '../../../scenario/report/recording.js';
import { redrawCommand } from '../../../scenario/report/redraw-command.js';
import { allCodes } from '../../topics.js';
import { DiskFiles } from '../files/disk-files.js';
import type { Io } from '../io.js';
import { commandPaths } from './command-paths.js';
import { fixturesFor } from './fixtures.js';
import { assertNotNested } from './guard.js';
import { saveScenario } from './save.js';
import { scenarioPaths, whyNotCompared } from './scenario-paths.js';
import { withWorkers } from './worker/pool.js';

/** Runs a command, and saves it with its result as a scenario. This is `new scenario`. */
export async function recordScenario(
  io: Io,
  context: Context,
  request: ScenarioRequest,
): Promise<Answer> {
  assertNotNested(io);
  const manifest = join(request.folder, MANIFEST);
  if (existsSync(manifest) && !request.force) {
    throw unwritable(manifest, 'the file already exists', 'choose another name, or add --force');
  }

  const recording = await withWorkers(io, DEFAULT_TIMEOUT, (runner) =>
    record(context, request, runner),
  );

  await new DiskFiles(io).makeFolder(request.folder);
  await saveScenario(io, manifest, recording.replayed.planned.scenario);
  return recordingAnswer(recording, context.shell ?? 'posix');
}

/**
 * Runs the command twice: first to learn its result, and then to confirm that a replay passes.
 * @throws CommandError if the result cannot be recorded, or if the replay fails
 */
async function record(
  context: Context,
  { folder, words, trust }: ScenarioRequest,
  runner: PipelineRunner,
): Promise<SavedScenario> {
  const run = await portableLine(context, commandsIn(words));
  const mentioned = await commandPaths(context, run);
  // A shell command, a module or a package may use any file, so the command keeps its directory.
  const directory = portablePath(realPathOf(folder), '.');
  const manifest = locate(join(folder, MANIFEST));

  const found = (fields: Pick<Scenario, 'fixtures' | 'expect'>): FoundJsonScenario => {
    const scenario = { title: run, run, directory, ...fields };
    const paths = scenarioPaths(scenario, manifest.path, mentioned);
    return { ...manifest, origin: 'argument', kind: 'scenario', scenario, paths };
  };
  const tryOut = (file: FoundJsonScenario): Promise<ReplayedScenario> =>
    replay(plannedJsonScenario(file, { trust }), runner);

  const first = await tryOut(found({ expect: {} }));
  const { result } = first;
  if (result === undefined || isMishap(result)) {
    throw noResultError(first);
  }

  const outputs = mentioned.outputs.map((output) => ({
    path: normalize(output.path).replaceAll(sep, '/'),
    whyNotCompared: whyNotCompared(output, '.'),
  }));
  const files = outputs.filter((output) => !output.whyNotCompared).map(({ path }) => path);
  const expect = { ...expectationOf(result, await allCodes()), ...(files.length > 0 && { files }) };
  const fixtures = await fixturesFor(context, found({ expect }), result, runner);

  const replayed = await tryOut(found({ ...(fixtures.length > 0 && { fixtures }), expect }));
  assertPasses(replayed, context);
  return { replayed, outputs };
}

/** @throws CommandError if the first replay of a new scenario has failed */
function assertPasses(
  { planned, result, differences }: ReplayedScenario,
  { shell = 'posix' }: Context,
): void {
  const [change] = differenceLines(differences.filter(({ kind }) => kind !== 'figure'));
  if (change !== undefined) {
    throw usageError(
      `nothing was saved, because a replay gave another result: ${change}`,
      'make the command deterministic, for example with --seed',
    );
  }

  const [redraw] = redrawsOf(planned, result);
  if (redraw) {
    throw usageError(
      `nothing was saved, because ${differenceLines(differences)[0]}`,
      `to redraw ${redraw.file}, run: ${redrawCommand(redraw, shell)}`,
    );
  }
}

/** Splits a pipeline, which may be one quoted word or have a quoted `|` between its commands. */
function commandsIn(words: readonly string[]): readonly (readonly string[])[] {
  const isWholeLine = words.length === 1;
  const line = words
    .map((word) => (isWholeLine || word === '|' ? word : lineOf([[word]])))
    .join(' ');
  const fault = commandLineFault(line);
  if (fault) {
    throw usageError(`a scenario cannot run this command: ${fault}`);
  }
  return commandsOf(line);
}

function noResultError({ result, differences }: ReplayedScenario): CommandError {
  const failure = result?.reports.find((report) => report.failure)?.failure;
  const reason = failure ? `${failure.code}: ${failure.message}` : differenceLines(differences)[0];
  const message = `the command gave no result to record: ${reason}`;

  if (failure?.code === 'scenario.forbidden' && failure.hint !== undefined) {
    return usageError(message, 'add --trust before the "--"');
  }
  if (failure?.code === 'file.unreadable' && failure.hint !== undefined) {
    return usageError(message, failure.hint);
  }
  return usageError(message, 'run the command on its own, and correct it');
}

/** Matches the option in `--output=PATH` or `-oPATH`. */
const ATTACHED_OPTION = /^(?:--[\w-]+=|-\w)/;

/** Makes the paths below the working directory relative, so that the repository can be moved. */
async function portableLine(
  context: Context,
  commands: readonly (readonly string[])[],
): Promise<string> {
  const { inputs, outputs } = await commandPaths(context, lineOf(commands));
  const movable = [...inputs, ...outputs.map(({ path }) => path)].filter(
    (path) => isAbsolute(path) && isWithin('.', path),
  );

  const portableWord = (word: string): string => {
    const [option = ''] = ATTACHED_OPTION.exec(word) ?? [];
    const value = word.slice(option.length);
    return movable.includes(value) ? `${option}./${portablePath('.', value)}` : word;
  };
  return lineOf(commands.map((words) => words.map(portableWord)));
}
