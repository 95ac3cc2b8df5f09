import { availableParallelism } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import type { Diagnostic } from '../input/diagnostic.js';
import { commandsOf } from './command-line.js';
import type { ScenarioPermissions } from './permissions.js';
import { type PipelineResult, PipelineStopped, runPipeline } from './pipeline.js';
import type { Scenario } from './scenario.js';

/** A scenario, and the folder in which it was found and is replayed. */
export interface FoundScenario {
  readonly name: string;
  readonly folder: string;
  /** Whether it may run code and write files. */
  readonly isTrusted: boolean;
  readonly manifest: string;
  readonly scenario: Scenario;
}

/** A file that should describe a scenario, but does not. */
export interface BrokenScenario {
  readonly manifest: string;
  readonly diagnostic: Diagnostic;
}

/** Replays all scenarios, one per core at a time. The outcomes are in input order. */
export function replayAll(
  found: readonly FoundScenario[],
  seconds: number,
  signal: AbortSignal,
): readonly Promise<ScenarioOutcome>[] {
  const last: Promise<unknown>[] = [];
  return found.map(({ scenario, folder, isTrusted }, i) => {
    const lane = i % availableParallelism();
    const outcome = (last[lane] ?? Promise.resolve()).then(() =>
      replay(scenario, { folder, isTrusted }, seconds, signal),
    );
    last[lane] = outcome;
    return outcome;
  });
}

/**
 * The result of a scenario: how it differs from what was expected, what it printed, and how long it
 * took.
 */
export interface ScenarioOutcome {
  readonly differences: readonly string[];
  readonly printed: string;
  /** True if `printed` is needed to understand a difference. */
  readonly needsOutput?: boolean;
  /** Missing if the commands did not finish. */
  readonly result?: PipelineResult;
  /** True if the scenario's file was rewritten, so that the differences are gone. */
  readonly isUpdated?: boolean;
  readonly seconds: number;
}

/** Runs a scenario in the folder of its manifest. It times out after `seconds`. */
async function replay(
  scenario: Scenario,
  permissions: ScenarioPermissions,
  seconds: number,
  signal: AbortSignal,
): Promise<ScenarioOutcome> {
  if (signal.aborted) return { differences: ['interrupted'], printed: '', seconds: 0 };
  const start = performance.now();
  const time = (): number => (performance.now() - start) / 1000;
  try {
    const result = await runPipeline(commandsOf(scenario.run), permissions, seconds, signal);
    const found = differences(result, scenario.expect);
    return {
      differences: found.map((it) => it.message),
      printed: result.stdout,
      result,
      needsOutput: found.some((it) => it.needsOutput),
      seconds: time(),
    };
  } catch (error) {
    if (!(error instanceof PipelineStopped)) throw error;
    return { differences: [error.message], printed: '', seconds: time() };
  }
}

interface Difference {
  readonly message: string;
  /** True if the message refers to standard output without quoting what was printed. */
  readonly needsOutput?: boolean;
}

/** Lists the ways in which a result differs from a scenario's expectations. */
export function differences(
  { exit, stdout, stderr }: PipelineResult,
  expected: Scenario['expect'],
): readonly Difference[] {
  return [
    ...(exit === expected.exit ? [] : [{ message: exitText(exit, expected.exit, stderr) }]),
    ...missingTexts('standard output', stdout, expected.stdout).map((it) => ({
      ...it,
      needsOutput: true,
    })),
    ...(isUnexpectedSketch(stdout, expected) ? [{ message: UNEXPECTED_SKETCH }] : []),
    ...missingTexts('standard error', stderr, expected.stderr),
    ...(expected.json === undefined ? [] : jsonDifferences(stdout, expected.json)),
  ];
}

const UNEXPECTED_SKETCH = 'the chain is only a sketch, but the scenario does not expect one';

/** A sketch exits with 0, so a scenario that checks little else would take it for a proof. */
function isUnexpectedSketch(stdout: string, expected: Scenario['expect']): boolean {
  const verdict = /^sketch: |"verdict": ?"sketch"/m;
  const isExpected =
    verdict.test(JSON.stringify(expected)) || expected.stdout?.some((it) => /^sketch\b/.test(it));
  return verdict.test(stdout) && !isExpected;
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
