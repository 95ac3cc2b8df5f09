import { type Answer, listedAnswers } from '../../../report/answer.js';
import { renderDiagnostic } from '../../../report/diagnostic.js';
import { groupBy } from '../../../support/collections/groups.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { withoutOthers } from '../../../support/input/diagnostic.js';
import { secondsSince, type TaskDescription } from '../../../support/work.js';
import { CommandError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { performEach } from '../../framework/host/perform.js';
import { sourceName } from '../../framework/input/input.js';
import { withScenariosHint } from '../../framework/input/scenarios-hint.js';
import { failedAnswer } from '../../framework/output/failed-answer.js';

/** Why a file or folder has no verdict. */
export interface InputError {
  readonly source: string;
  readonly error: CommandError;
  /** How long the attempt to check it has taken. */
  readonly seconds?: number;
}

/** Processes each path in turn. An error, such as a missing file, does not stop the others. */
export function attemptEach<Result>(
  context: Context,
  task: Omit<TaskDescription, 'total'>,
  paths: readonly string[],
  resultOf: (path: string) => Promise<Result>,
): Promise<readonly (Result | InputError)[]> {
  return performEach(context, task, paths, async (path): Promise<Result | InputError> => {
    const start = Date.now();
    try {
      return await resultOf(path);
    } catch (error) {
      if (!(error instanceof CommandError)) {
        throw error;
      }
      if (error.source && error.text) {
        context.addSource(error.source, error.text);
      }
      const explained = await withScenariosHint(error, context);
      return { source: sourceName(path), error: explained ?? error, seconds: secondsSince(start) };
    }
  });
}

export function isInputError(attempt: unknown): attempt is InputError {
  return Object(attempt).error instanceof CommandError;
}

/**
 * Leaves out repeated errors. `--fix` meets an error twice, because it checks each file twice. If
 * no file has a verdict, an error that several share is probably about an option.
 */
export function distinctErrors(
  errors: readonly InputError[],
  { hasVerdicts }: { readonly hasVerdicts: boolean },
): readonly InputError[] {
  const groups = groupBy(errors, ({ source, error }) =>
    JSON.stringify([hasVerdicts ? source : error.source, error.message]),
  );
  return [...groups.values()].map((group) => itemAt(group, 0));
}

/** Returns an error as the verdict on its file, which is how `verify` reports it. */
export function errorVerdict({ source, error, seconds }: InputError): Answer {
  const { diagnostic, source: place = source } = error;
  const { outcome } = failedAnswer('verify', error);
  return {
    outcome,
    text: ({ style }) => `${renderDiagnostic(diagnostic, place, style)}\n`,
    data: {
      verdict: outcome,
      verified: false,
      shortfalls: [],
      file: source,
      diagnostics: [withoutOthers(diagnostic)],
    },
    findings: [{ source: place, diagnostic, seconds }],
  };
}

/**
 * Adds errors to the verdicts of `check`. The first error decides the exit code and the top-level
 * JSON fields, as it does if it is the only result. All errors go to standard error.
 */
export function withErrors<Verdicts extends Answer>(
  verdicts: Verdicts,
  errors: readonly InputError[],
): Verdicts {
  const [first] = errors;
  if (first === undefined) {
    return verdicts;
  }

  const failure = failedAnswer('check', first.error);
  const failures = errors.map(errorVerdict);
  const { files } = listedAnswers([verdicts, ...failures]).data as { readonly files: unknown };
  return {
    ...verdicts,
    outcome: failure.outcome,
    inputError: first.error,
    data: { ...failure.data, files, verified: false },
    findings: [...failures.flatMap(({ findings = [] }) => findings), ...(verdicts.findings ?? [])],
    stderr: (screen) => failures.map(({ text }) => text?.(screen)).join(''),
  };
}
