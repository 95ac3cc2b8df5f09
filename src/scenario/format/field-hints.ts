import { closest } from '../../support/text/closest.js';
import { isRecord, quote } from '../../support/text/json.js';

/** The path of each field of a scenario, with the other names that people give it. */
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  $schema: ['schema'],
  format: [],
  version: [],
  title: ['name', 'description'],
  run: ['command', 'cmd', 'args'],
  directory: ['cwd', 'dir', 'folder'],
  fixtures: ['inputs', 'data', 'testData'],
  expect: ['expected', 'expectation'],
  'expect.exit': ['exitCode', 'status'],
  'expect.result': [],
  'expect.json': [],
  'expect.stdout': ['output', 'contains'],
  'expect.stderr': [],
  'expect.files': ['outputs', 'figure', 'figures'],
  'expect.result.verdict': [],
  'expect.result.claim': [],
  'expect.result.model': [],
  'expect.result.errors': [],
  'expect.result.warnings': [],
};

const PATHS_BY_NAME: ReadonlyMap<string, string> = new Map(
  Object.entries(FIELDS).flatMap(([path, others]) =>
    [path.replace(/.*\./, ''), ...others].map((name) => [name, path] as const),
  ),
);

/** Gives the right name or place for each unknown field of a scenario, as far as it can tell. */
export function fieldHints(scenario: unknown): readonly string[] {
  return [...hintsIn(scenario, ''), ...hintsIn(Object(scenario).expect, 'expect.')];
}

function hintsIn(object: unknown, prefix: string): readonly string[] {
  return Object.entries(isRecord(object) ? object : {}).flatMap(([key, value]) => {
    const meant = meaningOf(key, value);
    if (meant === undefined || meant.path === prefix + key) return [];
    const keys = meant.path.split('.');
    const name = keys.at(-1);
    if (meant.path === prefix + name) return `rename ${quote(key)} to "${name}"`;
    if (keys.length === 1) return `move ${quote(key)} out of "expect", and name it "${name}"`;
    const example = keys.reduceRight((inner, outer) => ({ [outer]: inner }), meant.value);
    const field = JSON.stringify(example).slice(1, -1);
    return `${quote(key)} belongs in "${keys.at(-2)}", as in ${field}`;
  });
}

function meaningOf(
  key: string,
  value: unknown,
): { readonly path: string; readonly value: unknown } | undefined {
  if (key === 'code' && typeof value === 'number') return { path: 'expect.exit', value };
  if ((key === 'code' || key === 'error') && typeof value === 'string')
    return { path: 'expect.result.errors', value: [{ code: value }] };
  const path = PATHS_BY_NAME.get(closest(key, PATHS_BY_NAME.keys()) ?? '');
  return path === undefined ? undefined : { path, value };
}
