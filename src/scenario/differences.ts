import { isDeepStrictEqual } from 'node:util';
import type { Facts } from '../report/answer.js';
import { withInstancesMerged } from './merged-instances.js';
import type { PipelineResult } from './pipeline.js';
import type { Scenario } from './scenario.js';

interface Difference {
  readonly message: string;
  /** True if the message refers to standard output without quoting what was printed. */
  readonly needsOutput?: boolean;
}

/** Lists the ways in which a result differs from a scenario's expectations. */
export function differences(
  { exit, stdout, stderr, reports }: PipelineResult,
  expected: Scenario['expect'],
): readonly Difference[] {
  const { facts = {}, earlierFacts, numberings = [] } = reports.at(-1) ?? {};
  const known = { ...earlierFacts, ...facts };
  return [
    ...(exit === expected.exit ? [] : [{ message: exitText(exit, expected.exit, stderr) }]),
    ...Object.entries(withInstancesMerged(expected.result ?? {}, known))
      .flatMap(([name, value]) => factDifferences(known[name], value, `/${name}`))
      .map((it) => ({ message: factText(it, numberings) })),
    ...missingTexts('standard output', stdout, expected.stdout).map((it) => ({
      ...it,
      needsOutput: true,
    })),
    ...(isSketch(facts) && !expectsSketch(expected) ? [{ message: UNEXPECTED_SKETCH }] : []),
    ...missingTexts('standard error', stderr, expected.stderr),
    ...(expected.json === undefined ? [] : jsonDifferences(stdout, expected.json)),
  ];
}

const UNEXPECTED_SKETCH = 'the chain is only a sketch, but the scenario does not expect one';

/** A sketch exits with 0, so a scenario that checks little else would take it for a proof. */
function expectsSketch({ result, json, stdout = [] }: Scenario['expect']): boolean {
  return [result, json].some(isSketch) || stdout.some((it) => /\bsketch(?![\w.-])/.test(it));
}

function isSketch(facts: unknown): boolean {
  const { verdict, files, verdicts = files } = Object(facts);
  return verdict === 'sketch' || (Array.isArray(verdicts) && verdicts.some(isSketch));
}

interface FactDifference {
  readonly pointer: string;
  readonly found: unknown;
  readonly expected: unknown;
}

/** Every place in which two values differ. */
function factDifferences(
  found: unknown,
  expected: unknown,
  pointer: string,
): readonly FactDifference[] {
  if (isDeepStrictEqual(found, expected)) return [];
  // An error that is expected without a place may be anywhere.
  if (isRecord(found) && isDeepStrictEqual({ code: found['code'] }, expected)) return [];
  if (![found, expected].every(isRecord) && ![found, expected].every(Array.isArray))
    return [{ pointer, found, expected }];
  const [now, before] = [found, expected].map((it) => new Map(Object.entries(it as Facts)));
  return [...new Set([...before!.keys(), ...now!.keys()])].flatMap((key) =>
    factDifferences(now!.get(key), before!.get(key), `${pointer}/${key}`),
  );
}

/** Facts number the processes from 0, so a difference is translated to its file's numbering. */
function factText(
  { pointer, found, expected }: FactDifference,
  numberings: readonly number[],
): string {
  const [, file = 0] = /^\/(?:verdicts|files)\/(\d+)/.exec(pointer) ?? [];
  const first = numberings[Number(file)] ?? 0;
  const path = pointer.split('/');
  const [now, before] = [found, expected].map((it) => shown(renumbered(it, path, first)));
  return `${pointer} is ${now}, expected ${before}`;
}

/** The facts that hold executions. Other texts, such as an error's link, are as the user wrote. */
const EXECUTION_FACTS = new Set(['start', 'end', 'executions', 'levels', 'rows']);

function renumbered(value: unknown, path: readonly string[], first: number): unknown {
  if (Array.isArray(value)) return value.map((item) => renumbered(item, path, first));
  if (isRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, renumbered(item, [...path, key], first)]),
    );
  if (typeof value !== 'string' || !path.some((key) => EXECUTION_FACTS.has(key))) return value;
  // A label follows the #, and is the author's own text.
  return value.replace(/(#.*)|p(\d+)/g, (_, label, p) => label ?? `p${Number(p) + first}`);
}

function exitText(found: number | undefined, expected: number, stderr: string): string {
  const [reason = '', next = ''] = stderr.trim().split('\n');
  const hint = next.replace(/^\s*hint: (.*)|.*/, (_, advice) => (advice ? ` (${advice})` : ''));
  return `exit ${found}, expected ${expected}${reason === '' ? '' : `: ${reason}${hint}`}`;
}

function missingTexts(
  name: string,
  text: string,
  expected: readonly string[] = [],
): readonly Difference[] {
  return expected
    .filter((it) => !text.includes(it))
    .map((it) => ({ message: `${name} does not contain ${JSON.stringify(it)}` }));
}

function jsonDifferences(text: string, expected: unknown): readonly Difference[] {
  const found = jsonIn(text);
  return found === undefined
    ? [{ message: 'standard output is not JSON', needsOutput: true }]
    : dataDifferences(found, expected, '').map((message) => ({ message }));
}

/** The value in a JSON text, or undefined if the text is not JSON. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Compares only the expected fields of objects, but all elements of arrays. Locations are JSON
 * pointers. A diagnostic code also matches the name that it had in the first release, and null
 * matches a missing field.
 */
function dataDifferences(found: unknown, expected: unknown, pointer: string): readonly string[] {
  if (Array.isArray(expected) && Array.isArray(found))
    return Array.from({ length: Math.max(expected.length, found.length) }, (_, i) => i).flatMap(
      (i) => dataDifferences(found[i], expected[i], `${pointer}/${i}`),
    );
  if (isRecord(expected) && isRecord(found))
    return Object.keys(expected)
      .filter((key) => expected[key] !== null || key in found)
      .filter((key) => key !== 'code' || found['earlierCode'] !== expected[key])
      .flatMap((key) => dataDifferences(found[key], expected[key], `${pointer}/${key}`));
  if (isDeepStrictEqual(found, expected)) return [];
  return [`${pointer || '/'} is ${shown(found)}, expected ${shown(expected)}`];
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function shown(value: unknown): string {
  return value === undefined ? 'missing' : JSON.stringify(value);
}
