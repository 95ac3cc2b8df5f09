import { isDeepStrictEqual } from 'node:util';
import type { Path } from '../kernel/model/model.js';
import type { Facts } from '../report/answer.js';
import { type ExpectedResult, expectedExit, verdictsIn } from './expectation.js';
import { withInstancesMerged } from './merged-instances.js';
import type { CommandReport, PipelineResult } from './pipeline.js';

/** One way in which a result is not the expected one. `difference-text.ts` puts it into words. */
export type ResultDifference =
  | ({ readonly kind: 'fact' | 'json'; readonly subject?: string | undefined } & ValueDifference)
  | {
      readonly kind: 'exit';
      readonly found: number;
      readonly expected: number;
      readonly stderr: string;
    }
  /** `output` is about standard output, but does not quote what was printed. */
  | { readonly kind: 'output' | 'other'; readonly message: string };

/** `path` starts inside the verdict that the `subject` names, if there are several. */
export interface ValueDifference {
  readonly path: Path;
  readonly found: unknown;
  readonly expected: unknown;
}

/** Lists the ways in which a result differs from a scenario's expectations. */
export function differences(
  { exit, stdout, stderr, reports }: PipelineResult,
  expected: ExpectedResult,
): readonly ResultDifference[] {
  const report = reports.at(-1) ?? {};
  const { facts = {}, otherFacts } = report;
  const known = { ...otherFacts, ...facts };
  return [
    ...(exit === (expected.exit ?? 0) || exit === expectedExit(expected)
      ? []
      : [{ kind: 'exit', found: exit, expected: expectedExit(expected), stderr } as const]),
    ...Object.entries(withInstancesMerged(expected.result ?? {}, known))
      .flatMap(([name, value]) => factDifferences(known[name], value, [name]))
      .map((it) => inItsVerdict(it, report)),
    ...missingTexts('output', stdout, expected.stdout),
    ...(isSketch(facts) && !expectsSketch(expected)
      ? [{ kind: 'other', message: UNEXPECTED_SKETCH } as const]
      : []),
    ...missingTexts('error', stderr, expected.stderr),
    ...(expected.json === undefined ? [] : jsonDifferences(stdout, expected.json)),
  ];
}

const UNEXPECTED_SKETCH = 'the chain is only a sketch, but the scenario does not expect one';

/** A sketch exits with 0, so a scenario that checks little else would take it for a proof. */
function expectsSketch({ result, json, stdout = [] }: ExpectedResult): boolean {
  return [result, json].some(isSketch) || stdout.some((it) => /\bsketch(?![\w.-])/.test(it));
}

function isSketch(facts: unknown): boolean {
  return verdictsIn(facts).some((it) => it['verdict'] === 'sketch');
}

/** Every place in which two values differ. */
function factDifferences(
  found: unknown,
  expected: unknown,
  path: Path,
): readonly ValueDifference[] {
  if (isDeepStrictEqual(found, expected)) return [];
  // An error that is expected without a place may be anywhere.
  if (isRecord(found) && isDeepStrictEqual({ code: found['code'] }, expected)) return [];
  if (![found, expected].every(isRecord) && ![found, expected].every(Array.isArray))
    return [{ path, found, expected }];
  const [now, before] = [found, expected].map((it) => new Map(Object.entries(it as Facts)));
  return [...new Set([...before!.keys(), ...now!.keys()])].flatMap((key) =>
    factDifferences(now!.get(key), before!.get(key), [
      ...path,
      Array.isArray(found) ? Number(key) : key,
    ]),
  );
}

/** Facts number the processes from 0, so a difference is translated to its file's numbering. */
function inItsVerdict(
  { path, found, expected }: ValueDifference,
  { numberings = [], subjects = [] }: CommandReport,
): ResultDifference {
  const [list, index, ...inner] = path;
  const isInList = (list === 'verdicts' || list === 'files') && typeof index === 'number';
  const first = numberings[isInList ? index : 0] ?? 0;
  const subject = isInList && inner.length > 0 ? subjects[index] : undefined;
  return {
    kind: 'fact',
    subject,
    path: subject === undefined ? path : inner,
    found: renumbered(found, path, first),
    expected: renumbered(expected, path, first),
  };
}

/** The facts that hold executions. Other texts, such as an error's link, are as the user wrote. */
const EXECUTION_FACTS = new Set(['start', 'end', 'executions', 'levels', 'rows']);

function renumbered(value: unknown, path: Path, first: number): unknown {
  if (Array.isArray(value)) return value.map((item) => renumbered(item, path, first));
  if (isRecord(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, renumbered(item, [...path, key], first)]),
    );
  if (typeof value !== 'string' || !path.some((key) => EXECUTION_FACTS.has(String(key))))
    return value;
  // A label follows the #, and is the author's own text.
  return value.replace(/(#.*)|p(\d+)/g, (_, label, p) => label ?? `p${Number(p) + first}`);
}

function missingTexts(
  stream: 'output' | 'error',
  text: string,
  expected: readonly string[] = [],
): readonly ResultDifference[] {
  return expected
    .filter((it) => !text.includes(it))
    .map((it) => ({
      kind: stream === 'output' ? stream : 'other',
      message: `standard ${stream} does not contain ${JSON.stringify(it)}`,
    }));
}

function jsonDifferences(text: string, expected: unknown): readonly ResultDifference[] {
  const found = jsonIn(text);
  return found === undefined
    ? [{ kind: 'output', message: 'standard output is not JSON' }]
    : dataDifferences(found, expected, []).map((it) => ({ kind: 'json', ...it }));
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
 * Compares only the expected fields of objects, but all elements of arrays.
 * A diagnostic code also matches the name that it had in the first release, and null
 * matches a missing field.
 */
function dataDifferences(
  found: unknown,
  expected: unknown,
  path: Path,
): readonly ValueDifference[] {
  if (Array.isArray(expected) && Array.isArray(found))
    return Array.from({ length: Math.max(expected.length, found.length) }, (_, i) => i).flatMap(
      (i) => dataDifferences(found[i], expected[i], [...path, i]),
    );
  if (isRecord(expected) && isRecord(found))
    return Object.keys(expected)
      .filter((key) => expected[key] !== null || key in found)
      .filter((key) => key !== 'code' || found['earlierCode'] !== expected[key])
      .flatMap((key) => dataDifferences(found[key], expected[key], [...path, key]));
  if (isDeepStrictEqual(found, expected)) return [];
  return [{ path, found, expected }];
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
