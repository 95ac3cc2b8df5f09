import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { groupOf, SCENARIO_GROUPS } from '../../../../scenario/groups.js';

const PACKAGE = createRequire(import.meta.url).resolve('sameview/package.json');

/** The folder of the scenarios that come with the program. */
export const BUNDLED = join(dirname(PACKAGE), 'scenarios');

/** Their names, group by group. The numbered slides come first. */
export function bundledScenarios(): readonly string[] {
  const slides = readdirSync(join(BUNDLED, 'slides')).map((name) => `slides/${name}`);
  const others = readdirSync(BUNDLED).filter((name) => !['README.md', 'slides'].includes(name));
  const names = [...slides.sort(), ...others.sort()];
  return SCENARIO_GROUPS.flatMap((group) => names.filter((name) => groupOf(name) === group));
}

/** The bundled scenarios that the name of one, or of a group, stands for. */
export function bundledNamed(given: string): readonly string[] {
  const name = given.replace(/\/$/, '');
  return bundledScenarios().filter((it) => it === name || groupOf(it).name === name);
}
