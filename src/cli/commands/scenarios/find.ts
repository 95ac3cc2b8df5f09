import { existsSync, readdirSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { basename, dirname, join, relative } from 'node:path';
import { CommandError } from '../../../commands/framework/command-error.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { reasonOf, unreadable } from '../../../commands/framework/host/files.js';
import { openFor } from '../../../commands/framework/input/input.js';
import { diagnosticOf } from '../../../input/diagnostic.js';
import { isWithin } from '../../../scenario/permissions.js';
import type { BrokenScenario, FoundScenario } from '../../../scenario/replay.js';
import { readScenario } from '../../../scenario/scenario.js';
import { closest } from '../../../text/closest.js';

const PACKAGE = createRequire(import.meta.url).resolve('sameview/package.json');
const BUNDLED = join(dirname(PACKAGE), 'scenarios');

/** The name of a scenario's manifest. */
export const MANIFEST = 'scenario.json';

/** The valid and invalid scenarios that a search found. */
interface Scenarios {
  readonly found: readonly FoundScenario[];
  readonly broken: readonly BrokenScenario[];
}

/**
 * Finds the scenarios in the given folders or manifests. Without paths, it returns the bundled
 * scenarios, which are always trusted.
 */
export async function findScenarios(
  context: Context,
  paths: readonly string[],
  isTrusted = false,
): Promise<Scenarios> {
  const found: FoundScenario[] = [];
  const broken: BrokenScenario[] = [];
  for (const manifest of await manifests(paths.length === 0 ? [BUNDLED] : paths)) {
    const scenario = await scenarioIn(context, manifest, isTrusted);
    if ('diagnostic' in scenario) broken.push(scenario);
    else found.push(scenario);
  }
  return { found, broken };
}

async function manifests(paths: readonly string[]): Promise<readonly string[]> {
  const found = await Promise.all(paths.map(manifestsIn));
  const all = [...new Set(found.flat())].sort();
  if (all.length > 0) return all;
  throw new CommandError({
    code: 'file.unreadable',
    at: undefined,
    message: `no ${MANIFEST} in ${paths.join(', ')}`,
    hint: 'record one with "sameview new scenario FOLDER -- check FILE"',
  });
}

/** The names of the scenarios that come with the program. */
export function bundledScenarios(): readonly string[] {
  return readdirSync(BUNDLED).filter((name) => name !== 'README.md');
}

async function manifestsIn(given: string): Promise<readonly string[]> {
  const isName = !existsSync(given) && bundledScenarios().includes(given);
  const path = isName ? join(BUNDLED, given) : given;
  try {
    if (!(await stat(path)).isDirectory()) return [path];
    const entries = await readdir(path, { recursive: true });
    return entries
      .filter((entry) => isManifest(basename(entry)) && !entry.includes('node_modules'))
      .map((entry) => join(path, entry));
  } catch (error) {
    throw unreadable(path, reasonOf(error));
  }
}

/** Whether a file is a manifest, or was probably meant to be one. */
function isManifest(name: string): boolean {
  const [, stem] = /^(.*)\.json$/i.exec(name) ?? [];
  return stem !== undefined && closest(stem, ['scenario']) !== undefined;
}

async function scenarioIn(
  context: Context,
  manifest: string,
  isTrusted: boolean,
): Promise<FoundScenario | BrokenScenario> {
  if (isManifest(basename(manifest)) && basename(manifest) !== MANIFEST)
    return { manifest, diagnostic: MISSPELLED_MANIFEST };
  try {
    const { input } = await openFor(context, manifest, 'scenarios');
    const result = await readScenario(input);
    if (result.kind === 'invalid') return { manifest, diagnostic: result.diagnostic };
    const folder = dirname(manifest);
    const isBundled = isWithin(BUNDLED, folder);
    return {
      name: isBundled ? relative(BUNDLED, folder) : folder,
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
