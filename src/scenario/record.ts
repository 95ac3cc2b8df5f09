/*
 * Turns a command's result into a scenario's expectation. Only what the compatibility promise
 * covers is recorded: no wording, and no statistics such as the number of links or states.
 */

import type { PipelineResult } from './pipeline.js';
import { isRecord, jsonIn } from './replay.js';
import type { Scenario } from './scenario.js';

type Expectation = Scenario['expect'];

/** The fields of a JSON report that say what was decided, and about which question. */
const VERDICT_FIELDS = ['verdict', 'similar', 'claim', 'problem', 'rounds', 'deadline'];

/** A chain proves another theorem if its model gains one of these fields. */
const OPTIONAL_IN_MODEL = { failures: null, values: null, problem: null };
const OPTIONAL_IN_PROBLEM = { uniform: null, deadline: null };

/** What to expect of a result. It keeps the fields of an `earlier` expectation, with new values. */
export function expectationOf(result: PipelineResult, earlier?: Expectation): Expectation {
  const report = jsonIn(result.stdout);
  const isJsonExpected = earlier === undefined || earlier.json !== undefined;
  const json = isRecord(report) && isJsonExpected ? updated(earlier?.json, report) : undefined;
  const code = errorCodeIn(result);
  const written = earlier?.stderr?.filter((text) => !CODE.test(text)) ?? [];
  const stderr = [...(code === undefined ? [] : [code]), ...written];
  return {
    exit: result.exit,
    ...(json !== undefined && { json }),
    ...(earlier?.stdout && { stdout: earlier.stdout }),
    ...(stderr.length > 0 && { stderr }),
  };
}

const CODE = /^[a-z]+\.[a-z-]+$/;

/** The code of the error that ended a command without a report. */
export function errorCodeIn({ exit, stderr }: PipelineResult): string | undefined {
  return exit === 0 ? undefined : /^\S.*?: (usage|[a-z]+\.[a-z-]+): /m.exec(stderr)?.[1];
}

/** The parts of a report that matter. */
function essentials(report: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const { claim, model, diagnostics, assumptions, files } = report;
  // A chain that does not prove the bound proves only something about its ends.
  const fields = [...VERDICT_FIELDS, ...(claim === 'similar' ? ['start', 'end'] : [])];
  return {
    ...Object.fromEntries(Object.entries(report).filter(([key]) => fields.includes(key))),
    ...(isRecord(model) && { model: claim === undefined ? model : completeModel(model) }),
    ...(Array.isArray(assumptions) && { assumptions: assumptions.map(({ kind }) => ({ kind })) }),
    ...(Array.isArray(diagnostics) && {
      diagnostics: diagnostics.map(({ code, at }) => ({
        code,
        ...(at?.line !== undefined && { at: { line: at.line } }),
      })),
    }),
    ...(Array.isArray(files) && { files: files.filter(isRecord).map(essentials) }),
  };
}

function completeModel(model: Readonly<Record<string, unknown>>): object {
  const { problem } = model;
  const stated = isRecord(problem) && { problem: { ...OPTIONAL_IN_PROBLEM, ...problem } };
  const missing = Object.entries(OPTIONAL_IN_MODEL).filter(([key]) => !(key in model));
  return { ...model, ...Object.fromEntries(missing), ...stated };
}

function updated(earlier: unknown, report: Readonly<Record<string, unknown>>): unknown {
  return merged(earlier, report, essentials(report));
}

/** The `recorded` parts of a value, together with those that were expected `earlier`. */
function merged(earlier: unknown, found: unknown, recorded: unknown): unknown {
  if (earlier === undefined) return recorded === undefined ? found : recorded;
  if (Array.isArray(earlier) && Array.isArray(found)) {
    const known = Array.isArray(recorded) ? recorded : [];
    return found.map((item, i) => merged(earlier[i] ?? earlier[0], item, known[i]));
  }
  if (!isRecord(earlier) || !isRecord(found)) return recorded ?? found ?? null;
  const known = isRecord(recorded) ? recorded : {};
  const keys = Object.keys({ ...earlier, ...known });
  return Object.fromEntries(keys.map((key) => [key, merged(earlier[key], found[key], known[key])]));
}

/** The text of a `scenario.json`. */
export function formatScenario(scenario: Scenario): string {
  return `${JSON.stringify({ format: 'sameview/scenario', version: 1, ...scenario }, null, 2)}\n`;
}

/**
 * Whether a command failed before it could answer: it was mistyped or forbidden, lacks a file, or
 * crashed. Nobody wants to record that.
 */
export function isMishap(result: PipelineResult): boolean {
  const code = errorCodeIn(result) ?? '';
  return result.exit < 0 || result.exit > 3 || /^(?:usage$|file\.|scenario\.)/.test(code);
}
