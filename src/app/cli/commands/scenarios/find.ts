import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { CommandError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { openFor } from '../../../../commands/framework/input/input.js';
import type { Warning } from '../../../../report/warning.js';
import { commandsOf } from '../../../../scenario/command-line.js';
import { groupOf, SCENARIO_GROUPS } from '../../../../scenario/groups.js';
import { isWithin } from '../../../../scenario/permissions.js';
import type { BrokenScenario, FoundScenario } from '../../../../scenario/replay.js';
import { readScenario } from '../../../../scenario/scenario.js';
import { diagnosticOf } from '../../../../support/input/diagnostic.js';
import { BUNDLED, bundledNamed, bundledScenarios } from './bundled.js';
import { MANIFEST, type ScenarioFile, scenarioFilesAt } from './search.js';

/** The valid and invalid scenarios that a search found. */
interface Scenarios {
  readonly found: readonly FoundScenario[];
  readonly broken: readonly BrokenScenario[];
  readonly warnings: readonly Warning[];
}

interface SearchOptions {
  readonly isTrusted?: boolean | undefined;
  /** Whether the scenarios' files may be rewritten. */
  readonly isUpdating?: boolean | undefined;
}

/**
 * Finds the scenarios in the given folders, files or groups. Without paths, it returns the bundled
 * scenarios, which are always trusted.
 */
export async function findScenarios(
  context: Context,
  paths: readonly string[],
  { isTrusted = false, isUpdating = false }: SearchOptions = {},
): Promise<Scenarios> {
  const { files, warnings } = await filesOf(paths, isUpdating);
  const read = new Map<ScenarioFile, FoundScenario | BrokenScenario>();
  for (const file of files.filter(({ kind }) => kind !== 'similar'))
    read.set(file, await scenarioIn(context, file, isTrusted));
  const inputs = inputsOf([...read.values()].filter((it) => 'scenario' in it));
  const own = files.filter(({ kind, path }) => kind === 'manifest' || !inputs.has(resolve(path)));
  const skipped = own.filter(({ kind }) => kind === 'similar').map(skippedFile);
  const rank = (it: FoundScenario | BrokenScenario): number =>
    'group' in it && it.group ? SCENARIO_GROUPS.indexOf(it.group) : -1;
  const all = own.flatMap((file) => read.get(file) ?? []).sort((a, b) => rank(a) - rank(b));
  if (all.length > 0)
    return {
      found: all.filter((it) => 'scenario' in it),
      broken: all.filter((it) => 'diagnostic' in it),
      warnings: [...warnings, ...skipped],
    };
  const lookalikes = skipped.map((it) => `${it.source} looks like one; ${it.hint}`);
  const hint = lookalikes.join('\n') || RECORD_HINT;
  throw new CommandError(
    diagnosticOf('file.unreadable', undefined, `no ${MANIFEST} in ${paths.join(', ')}`, hint),
  );
}

/** The usual folders of the current project that hold scenarios of its own. */
export async function projectFolders(): Promise<readonly string[]> {
  const folders: string[] = [];
  for (const folder of ['scenarios', 'checks'])
    if ((await hasScenario(folder)) && realpathSync(folder) !== BUNDLED)
      folders.push(`./${folder}`);
  return folders;
}

async function hasScenario(folder: string): Promise<boolean> {
  return isFolder(folder) && (await scenarioFilesAt(folder)).length > 0;
}

/** Unlike `statSync`, `existsSync` does not throw for a loop of links or a path through a file. */
function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/**
 * Whether a word that is a bundled name means the user's own path. Only a folder without scenarios
 * gives way, and not if it is written with a slash, or if its files are to be rewritten.
 */
async function isOwnPath(word: string, isUpdating: boolean): Promise<boolean> {
  if (!existsSync(word.replace(/\/$/, ''))) return false;
  return isUpdating || word.endsWith('/') || !isFolder(word) || hasScenario(word);
}

async function filesOf(
  paths: readonly string[],
  isUpdating: boolean,
): Promise<{ readonly files: readonly ScenarioFile[]; readonly warnings: readonly Warning[] }> {
  const bundled = (name: string): ScenarioFile => ({
    path: join(BUNDLED, name, MANIFEST),
    kind: 'manifest',
  });
  if (paths.length === 0) return { files: bundledScenarios().map(bundled), warnings: [] };
  const warnings: Warning[] = [];
  const files = new Map<string, ScenarioFile>();
  for (const path of paths.toSorted()) {
    const names = bundledNamed(path);
    const isName = names.length > 0 && !(await isOwnPath(path, isUpdating));
    const found = isName ? names.map(bundled) : await scenarioFilesAt(path);
    if (found.length === 0 || (isName && existsSync(path)))
      warnings.push(emptyFolder(path, isName));
    for (const file of found)
      if (file.kind === 'manifest' || !files.has(file.path)) files.set(file.path, file);
  }
  return { files: [...files.values()], warnings };
}

const RECORD_HINT = 'record one with "sameview new scenario FOLDER -- check FILE"';

function emptyFolder(source: string, isBundledName: boolean): Warning {
  const instead = isBundledName ? ', so the bundled ones of that name are used' : '';
  const message = `this folder has no scenario${instead}`;
  return { source, ...diagnosticOf('scenario.none', undefined, message, RECORD_HINT) };
}

function skippedFile({ path: source }: ScenarioFile): Warning {
  const message = 'this looks like a scenario, but it is not replayed';
  const hint = `name it ${MANIFEST}, or add "format": "sameview/scenario" and remove any comment`;
  return { source, ...diagnosticOf('scenario.skipped', undefined, message, hint) };
}

/** The paths that scenarios name in their commands. One that is named itself hides no others. */
function inputsOf(scenarios: readonly FoundScenario[]): ReadonlySet<string> {
  const named = ({
    folder,
    scenario: { run, directory = '.' },
  }: FoundScenario): readonly string[] =>
    commandsOf(run)
      .flat()
      .map((word) => resolve(folder, directory, word.replace(/^--[\w-]+=/, '')));
  const all = new Set(scenarios.flatMap(named));
  return new Set(scenarios.filter(({ manifest }) => !all.has(resolve(manifest))).flatMap(named));
}

async function scenarioIn(
  context: Context,
  { path: manifest, kind }: ScenarioFile,
  isTrusted: boolean,
): Promise<FoundScenario | BrokenScenario> {
  if (kind === 'misspelled') return { manifest, diagnostic: MISSPELLED_MANIFEST };
  try {
    const { input } = await openFor(context, manifest, 'scenarios');
    const result = await readScenario(input);
    if (result.kind === 'invalid') return { manifest, diagnostic: result.diagnostic };
    const folder = dirname(manifest);
    const isBundled = isWithin(BUNDLED, folder);
    const path = kind === 'declared' ? manifest : folder;
    const name = isBundled ? relative(BUNDLED, path).replaceAll(sep, '/') : path;
    return {
      name,
      group: isBundled ? groupOf(name) : undefined,
      folder,
      isTrusted: isBundled || isTrusted,
      manifest,
      scenario: result.scenario,
    };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return { manifest, diagnostic: error.diagnostic };
  }
}

const MISSPELLED_MANIFEST = diagnosticOf(
  'file.unreadable',
  undefined,
  `this file is not named ${MANIFEST}`,
  'rename the file to replay it',
);
