import type { Answer, Facts } from '../../../report/answer.js';
import { answerData } from '../../../report/answer.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import { jsonDocument } from '../../../support/text/json.js';

/**
 * Declares the facts that are a command's result, which scenarios record and compare. A fact must
 * not depend on wording, file names, the output format or the course of a search. Stored scenarios
 * compare each fact as a whole, so give a new fact a name of its own.
 */
export type ResultOf = (answer: Answer) => Facts | undefined;

/** For a command of which a scenario can only check the exit code. */
export const NO_RESULT: ResultOf = () => undefined;

/** For a command without a JSON report, whose answer or document brings its own facts. */
export const OWN_FACTS: ResultOf = ({ facts, document }) =>
  (facts ?? (typeof document === 'object' ? document.facts : undefined))?.();

/** The facts of an error. A new recording has the link or statement in place of the line. */
export const DIAGNOSTICS = ['diagnostics.code', 'diagnostics.at.line'];

/** For a command whose result is part of its JSON report. See `selected`. */
export function reportFields(...paths: readonly string[]): ResultOf {
  return (answer) => {
    const report = reportOf(answer);
    return report && selected(report, paths);
  };
}

/** An answer's JSON report as plain data, whichever format the user has chosen. */
export function reportOf(answer: Answer): Facts | undefined {
  const data = answerData(answer);
  const json = data ? jsonDocument(data) : answer.documents?.['json']?.();
  return json && JSON.parse(typeof json === 'string' ? json : [...json.chunks].join(''));
}

/** For a chain in pieces, a scenario has the errors of the chain as it is written. */
function asWritten(key: string, items: readonly Diagnostic[]): readonly unknown[] {
  return key === 'diagnostics' ? items.flatMap((it) => it.asWritten ?? it) : items;
}

/** The fields at paths such as `line.process`. In a list, a path applies to every item. */
export function selected(report: Facts, paths: readonly string[]): Facts {
  const fields = Object.entries(report).flatMap(([key, value]) => {
    if (paths.includes(key)) return [[key, value]];
    const inner = paths
      .filter((it) => it.startsWith(`${key}.`))
      .map((it) => it.slice(key.length + 1));
    const select = (item: unknown): unknown => item && selected(item as Facts, inner);
    return inner.length === 0
      ? []
      : [[key, Array.isArray(value) ? asWritten(key, value).map(select) : select(value)]];
  });
  return Object.fromEntries(fields);
}
