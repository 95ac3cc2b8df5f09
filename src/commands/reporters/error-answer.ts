import { isIncomplete } from '../../input/code-kinds.js';
import type { Answer } from '../../report/answer.js';
import { renderDiagnostic } from '../../report/diagnostic.js';
import { REFUTATION, RUN_RESULT, VALENCE } from '../../report/refute/formats.js';
import type { CommandError } from '../framework/command-error.js';
import type { CommandAnswer } from '../framework/declare/declaration.js';
import { DIAGNOSTICS, reportFields } from '../framework/declare/result.js';
import { isReporter, type Reporter } from './report.js';

/** The JSON headers of the commands for which `--json` is short for `--reporter json`. */
const HEADERS: Readonly<Record<string, object>> = {
  refute: REFUTATION,
  run: RUN_RESULT,
  valence: VALENCE,
};

/**
 * Turns a `CommandError` into an answer for the requested reporter. The reporter is read from the
 * raw arguments, because parsing them may be what failed.
 */
export function errorAnswer(
  argv: readonly string[],
  { diagnostic, source }: CommandError,
): CommandAnswer {
  const [command = ''] = argv;
  const answer: Answer = {
    outcome: isIncomplete(diagnostic.code) ? 'incomplete' : 'invalid',
    error: ({ style }) => `${renderDiagnostic(diagnostic, source, style)}\n`,
    data: { ...HEADERS[command], verdict: 'invalid', source, diagnostics: [diagnostic] },
    findings: [{ source: source ?? `sameview ${command}`, diagnostic }],
  };
  return {
    command,
    answer,
    result: reportFields(...DIAGNOSTICS),
    form: { reporter: reporterIn(argv) },
  };
}

function reporterIn(argv: readonly string[]): Reporter {
  const words = argv.flatMap((it) => (it.startsWith('--reporter=') ? it.split('=', 2) : [it]));
  const named = words[words.indexOf('--reporter') + 1] ?? '';
  if (words.includes('--reporter') && isReporter(named)) return named;
  return words.includes('--json') && Object.hasOwn(HEADERS, argv[0] ?? '') ? 'json' : 'human';
}
