import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { CommandError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { openFor } from '../../../../commands/framework/input/input.js';
import type { Warning } from '../../../../report/warning.js';
import { commandsOf } from '../../../../scenario/command-line.js';
import { SCENARIO_GROUPS } from '../../../../scenario/groups.js';
import { isWithin } from '../../../../scenario/permissions.js';
import { PROOF_FILE } from '../../../../scenario/proof-comments.js';
import type { BrokenScenario, FoundScenario } from '../../../../scenario/replay.js';
import { readScenario, type ScenarioResult } from '../../../../scenario/scenario.js';
import { diagnosticOf, invalid } from '../../../../support/input/diagnostic.js';
import { visible } from '../../../../support/text/escape.js';
import {
  BUNDLED,
  type BundledScenario,
  bundledNamed,
  bundledScenarios,
  currentPathOf,
} from './bundled.js';
import { readProofScenario } from './read.js';
import { MANIFEST, type ScenarioFile, scenarioFilesAt } from './search.js';
import { EXPECT_HINT, uncheckedNotes } from './unchecked.js';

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
 * scenarios, which are always trusted. A note lists the files that no scenario checks.
 */
export async function findScenarios(
  context: Context,
  paths: readonly string[],
  { isTrusted = false, isUpdating = false }: SearchOptions = {},
): Promise<Scenarios> {
  const { files, warnings } = await filesOf(paths, isUpdating);
  const read = new Map<ScenarioFile, FoundScenario | BrokenScenario>();
  for (const file of files) {
    const scenario = await scenarioIn(context, file, isTrusted);
    if (scenario) read.set(file, scenario);
  }
  const inputs = inputsOf([...read.values()].filter((it) => 'scenario' in it));
  await forgiveOlderComments(context, read, inputs);
  const own = files.filter(
    ({ kind, path }) => kind === 'manifest' || kind === 'proof' || !inputs.has(resolve(path)),
  );
  const notes = uncheckedNotes(
    files.filter((file) => !read.has(file)),
    inputs,
  );
  if (notes) await context.note(notes);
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
    diagnosticOf('file.unreadable', undefined, `no scenario in ${paths.join(', ')}`, hint),
  );
}

/**
 * Turns an unreadable expectation into a note if a JSON scenario checks that proof, or if all valid
 * scenarios are JSON. They may be older than expectations, so "# expected: accepted" may be prose.
 */
async function forgiveOlderComments(
  context: Context,
  read: Map<ScenarioFile, FoundScenario | BrokenScenario>,
  inputs: ReadonlySet<string>,
): Promise<void> {
  const valid = [...read.values()].filter((it) => 'scenario' in it);
  const isAllJson = valid.length > 0 && !valid.some(({ manifest }) => PROOF_FILE.test(manifest));
  for (const [file, scenario] of read) {
    if (file.kind !== 'proof' || 'scenario' in scenario) continue;
    if (!isAllJson && !inputs.has(resolve(file.path))) continue;
    read.delete(file);
    const { at, message } = scenario.diagnostic;
    const note = `${file.path}:${at?.line ?? 1}: note: ignored the expectation (${message})`;
    await context.note(`${visible(note)}\n`);
  }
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
  return isFolder(folder) && includesScenario(await scenarioFilesAt(folder));
}

async function includesScenario(files: readonly ScenarioFile[]): Promise<boolean> {
  if (files.some(({ kind }) => kind !== 'proof' && kind !== 'renamed')) return true;
  for (const { kind, path } of files)
    if (kind === 'proof' && (await readProofScenario(path))) return true;
  return false;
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
  const bundled = ({ path }: BundledScenario): ScenarioFile => ({ path, kind: 'manifest' });
  if (paths.length === 0) return { files: bundledScenarios().map(bundled), warnings: [] };
  const warnings: Warning[] = [];
  const files = new Map<string, ScenarioFile>();
  for (const word of paths.toSorted()) {
    const path = await currentPathOf(word);
    const names = bundledNamed(path);
    const isName = names.length > 0 && !(await isOwnPath(path, isUpdating));
    const found = isName ? names.map(bundled) : await scenarioFilesAt(path);
    if (!(await includesScenario(found)) || (isName && existsSync(path)))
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
  file: ScenarioFile,
  isTrusted: boolean,
): Promise<FoundScenario | BrokenScenario | undefined> {
  const { path: manifest, kind } = file;
  try {
    const result = await contentsOf(context, file);
    if (result === undefined) return undefined;
    if (result.kind === 'invalid') return { manifest, diagnostic: result.diagnostic };
    const folder = dirname(manifest);
    const absolute = resolve(manifest);
    const bundled = bundledScenarios().find(({ path }) => path === absolute);
    const isOneFile = kind === 'declared' || PROOF_FILE.test(manifest);
    return {
      name: bundled?.name ?? (isOneFile ? manifest : folder),
      group: bundled?.group,
      folder,
      isTrusted: isTrusted || isWithin(BUNDLED, folder),
      manifest,
      scenario: result.scenario,
    };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return { manifest, diagnostic: error.diagnostic };
  }
}

/** Reads a file's scenario. Returns undefined if it has none, and does not need to have one. */
async function contentsOf(
  context: Context,
  { path, kind }: ScenarioFile,
): Promise<ScenarioResult | undefined> {
  if (kind === 'similar' || kind === 'renamed') return undefined;
  if (kind === 'misspelled') return MISSPELLED_MANIFEST;
  if (kind === 'proof') return readProofScenario(path);
  if (PROOF_FILE.test(path)) {
    const stated = await readProofScenario(path);
    if (stated) return stated;
    await context.note(`note: ${EXPECT_HINT}\n`);
  }
  return readScenario((await openFor(context, path, 'scenarios')).input);
}

const MISSPELLED_MANIFEST = invalid(
  'file.unreadable',
  undefined,
  `this file is not named ${MANIFEST}`,
  'rename the file to replay it',
);
