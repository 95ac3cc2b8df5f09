import { normalize } from 'pathe';
import { EXIT } from '../../../commands/framework/host/host.js';
import { passes, type VerdictWord } from '../../../proof/verdict/judge.js';
import type { CheckReport } from '../../../report/chain/check-report.js';
import type { Captured } from '../../program/capture.js';
import type { VerdictSummary } from '../program.js';
import { missingIn, verdictOf } from './verdict.js';

/** The fields that `check` and `verify` report for each file, and for each size of a range. */
type FileReport = Pick<CheckReport, 'file' | 'verdict' | 'verified'>;

/** The outcome for each file of `check` or `verify`. Undefined unless there are several. */
export function fileResultsOf(
  command: string | undefined,
  { data }: Pick<Captured, 'data'>,
): ReadonlyMap<string, VerdictSummary> | undefined {
  if (command !== 'check' && command !== 'verify') return undefined;
  const reports = (data?.['files'] ?? []) as readonly FileReport[];
  const results = new Map<string, VerdictSummary>();
  for (const name of new Set(reports.map(({ file }) => file))) {
    const own = reports.filter(({ file }) => file === name);
    results.set(normalize(name), command === 'check' ? checked(own) : verified(own));
  }

  return results.size > 1 ? results : undefined;
}

/** The open goals in the report on one file. */
export function goalsIn(report: object | undefined): VerdictSummary['goals'] {
  const { file, next } = (report ?? {}) as Partial<CheckReport>;
  return file !== undefined && next ? { file: normalize(file), next } : undefined;
}

function checked(reports: readonly FileReport[]): VerdictSummary {
  const data = { files: reports };
  const failure = reports.find(({ verdict }) => !passes(verdict));
  const exit = failure === undefined ? EXIT.holds : exitFor(failure.verdict);
  const verdict = verdictOf({ exit, data, findings: [] });
  return { exit, verdict, missing: missingIn({ data }), goals: goalsIn(failure ?? reports[0]) };
}

function verified(reports: readonly FileReport[]): VerdictSummary {
  return reports.every((report) => report.verified)
    ? { exit: EXIT.holds, verdict: 'verified' }
    : { exit: EXIT.fails, verdict: 'not verified', missing: checked(reports).missing };
}

function exitFor(failure: VerdictWord): number {
  if (failure === 'invalid') return EXIT.invalid;
  return failure === 'incomplete' ? EXIT.incomplete : EXIT.fails;
}
