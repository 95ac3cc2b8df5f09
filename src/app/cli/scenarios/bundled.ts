import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, parse } from 'node:path';
import { MANIFEST } from '../../../scenario/format/file-names.js';
import { SCENARIO_GROUPS, type ScenarioGroup } from '../../../scenario/groups.js';
import { once } from '../../../support/collections/lazy.js';
import { closest } from '../../../support/text/closest.js';

const PACKAGE = createRequire(import.meta.url).resolve('sameview/package.json');

/** The folder of the scenarios that come with the program. */
const BUNDLED = join(dirname(PACKAGE), 'scenarios');

/** The folder of the starters that `new` copies, among other examples. */
export const EXAMPLES = join(dirname(PACKAGE), 'examples');

export interface BundledScenario {
  readonly name: string;
  readonly group: ScenarioGroup;
  /** The file that holds its expected result. */
  readonly path: string;
}

/** The bundled scenarios, group by group. The numbered slides come first. */
export const bundledScenarios: () => readonly BundledScenario[] = once(() =>
  SCENARIO_GROUPS.flatMap(scenariosOf),
);

function scenariosOf(group: ScenarioGroup): readonly BundledScenario[] {
  const folder = join(BUNDLED, group.name);
  return readdirSync(folder)
    .filter((entry) => /^[\w-]+(\.(chain|proof|json))?$/.test(entry))
    .map((entry) => parse(entry))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, base, ext }) => ({
      name: /^\d/.test(name) ? `${group.name}/${name}` : name,
      group,
      path: join(folder, base, ext === '' ? MANIFEST : ''),
    }));
}

/** Returns the bundled scenario whose file has this absolute path, if there is one. */
export function bundledAt(absolutePath: string): BundledScenario | undefined {
  return bundledScenarios().find(({ path }) => path === absolutePath);
}

/** The bundled scenarios that the name of one, or of a group, stands for. */
export function bundledNamed(word: string): readonly BundledScenario[] {
  const wanted = word.replace(/\/$/, '');
  return bundledScenarios().filter(({ name, group }) =>
    [name, group.name, `${group.name}/${name}`].includes(wanted),
  );
}

/** The name of a bundled scenario or group that a word may misspell. */
export function closestBundledName(word: string): string | undefined {
  const names = [...SCENARIO_GROUPS, ...bundledScenarios()].map(({ name }) => name);
  return word.startsWith('.') ? undefined : closest(word, names);
}
