import { type ResultOf, reportOf } from '../../../../commands/framework/declare/result.js';

interface ReportedStudent {
  readonly name: string;
  readonly submissions: readonly { readonly part: string; readonly points: number | null }[];
}

interface ReportedSummary {
  readonly parts: readonly { readonly part: string; readonly of: number }[];
}

/**
 * The maximum points in all and for each part, and the points of each student for each part. An
 * open grade is null.
 */
export const GRADE_RESULT: ResultOf = (answer) => {
  const { points: maximum, students, summary } = reportOf(answer)!;
  const points = (students as readonly ReportedStudent[]).map(
    ({ name, submissions }) =>
      [name, byName(submissions.map((it) => [it.part, it.points]))] as const,
  );
  const maxima = (summary as ReportedSummary).parts.map(({ part, of }) => [part, of] as const);
  return { maximum, maxima: byName(maxima), points: byName(points) };
};

/** Two students may have the same name, so a repeated one gets a number. */
function byName(entries: readonly (readonly [string, unknown])[]): object {
  const named = new Map<string, unknown>();
  for (const [i, [name, value]] of entries.entries())
    named.set(named.has(name) ? `${name} (${i + 1})` : name, value ?? null);
  return Object.fromEntries(named);
}
