import { CODES } from '../../input/codes.js';
import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import { isIncomplete } from '../../input/incomplete-codes.js';
import { quotedExecution } from '../../lower-bound/chain/notation.js';
import { failuresName } from '../../lower-bound/failures/adversary.js';
import type { Unjudged } from '../../refute/algorithm/fault.js';
import { brokenProperty, explainViolation } from '../../refute/explanation.js';
import type { Judgement, NotFound, Proven, Refuted } from '../../refute/plan/refutation.js';
import { render } from '../../report/pictures/render.js';
import { againLine, type Repetition, repetitionOf } from '../../report/refute/again.js';
import { executionFigure } from '../../report/refute/figure.js';
import { faultDiagnostic, renderJudgement } from '../../report/refute/judgement.js';
import { PLAIN } from '../../report/style.js';
import { count } from '../../text/count.js';
import { visible } from '../../text/escape.js';
import type { AlgorithmTest } from '../grading/assignment.js';
import type { TestResult } from '../grading/grade.js';

/** How one test of a student's program ended. `stopped` means that it was ended from outside. */
export type TestRun =
  | Judgement
  | Unjudged
  | { readonly kind: 'stopped'; readonly rounds?: number | undefined };

/** Where a program was run, and the command line that repeats one of its executions. */
export interface TestPlace {
  readonly directory: string;
  readonly again: (repetition: Repetition, flags?: { isPiped: boolean; isTraced: true }) => string;
}

/** Decides whether a run passes its test. */
export function resultOf(test: AlgorithmTest, run: TestRun, place: TestPlace): TestResult {
  const { n, f } = test.setting;
  const title = `n=${n}, f=${f}, ${failuresName(test.setting)}`;
  const verdict = tooManyRounds(test, run) ?? verdictOf(test, run, place);
  return { title, weight: test.weight, ...verdict };
}

type Verdict = Omit<TestResult, 'title' | 'weight'>;

function verdictOf(test: AlgorithmTest, run: TestRun, place: TestPlace): Verdict {
  switch (run.kind) {
    case 'refuted':
      return refutedVerdict(test, run, place);
    case 'faulty':
      return faultVerdict(test, run, place);
    case 'stopped':
      return unproven(`the search did not finish in ${test.limits.totalTimeout} s`);
    default: {
      const doubt = doubtAbout(run, test);
      if (doubt === undefined) return { status: 'right' };
      return { ...unproven(doubt), report: renderJudgement(run, PLAIN) };
    }
  }
}

function tooManyRounds({ maxRounds }: AlgorithmTest, run: TestRun): Verdict | undefined {
  const rounds = 'model' in run ? run.model.rounds : run.kind === 'stopped' && run.rounds;
  if (!rounds || maxRounds === undefined || rounds <= maxRounds) return undefined;
  const message = `the algorithm takes ${count(rounds, 'round')}, but the limit is ${maxRounds}`;
  const diagnostic = diagnosticOf('submission.rounds', undefined, message);
  return { status: 'wrong', diagnostic, failure: `takes ${count(rounds, 'round')}` };
}

function refutedVerdict(
  { setting }: AlgorithmTest,
  refuted: Refuted,
  { again }: TestPlace,
): Verdict {
  const { counterexample } = refuted.shrunk;
  const { violation, ...outcome } = counterexample;
  const command = (found: Refuted, isPiped: boolean): string =>
    again(repetitionOf(setting, found), { isPiped, isTraced: true });
  const violates = `violates ${brokenProperty(violation)}`;
  const message = `the algorithm ${violates}: ${explainViolation(counterexample)}`;
  // Without `sent`, the execution is too large to draw.
  const picture = refuted.sent && executionFigure({ ...refuted, outcome, violation });
  return {
    status: 'wrong',
    diagnostic: diagnosticOf('algorithm.refuted', undefined, message),
    failure: `${violates} in ${quotedExecution(outcome.execution)}`,
    report: renderJudgement(refuted, PLAIN, { remark: (found) => againLine(command, found) }),
    figure: picture && { title: picture.title, svg: render(picture, { format: 'svg' }) },
  };
}

/** How Python and Node report an import that they cannot resolve. */
const MISSING_IMPORT = /\bModuleNotFoundError\b|\bCannot find (?:module|package)\b/;

/**
 * An error is the student's, unless the search could not be completed or an import is missing. The
 * file may have been submitted under another name, or the grader may lack the package.
 */
function faultVerdict({ setting }: AlgorithmTest, { fault }: Unjudged, place: TestPlace): Verdict {
  const found = faultDiagnostic(fault, setting, place.directory, place.again);
  const { code, message, hint = '' } = withoutFolder(found, place.directory);
  const isLimit =
    'search' in fault || (isIncomplete(code) && !/^algorithm\.(?:time|memory)$/.test(code));
  return {
    status: isLimit || MISSING_IMPORT.test(message) ? 'open' : 'wrong',
    diagnostic: diagnosticOf(code, undefined, message),
    failure: CODES[code],
    report: hint.split('\n').map(visible).join('\n'),
  };
}

/** The temporary copy no longer exists when the student reads the feedback. */
function withoutFolder(diagnostic: Diagnostic, directory: string): Diagnostic {
  const folder = JSON.stringify(directory).slice(1, -1);
  const text = JSON.stringify(diagnostic);
  return JSON.parse(
    text.replaceAll(`${folder}/`, '').replaceAll(`${folder}\\\\`, ''),
  ) as Diagnostic;
}

/** What keeps a search without a counterexample from counting as correct. */
function doubtAbout(run: Proven | NotFound, { accept }: AlgorithmTest): string | undefined {
  if (run.kind === 'not-found')
    return accept.includes('unproven')
      ? undefined
      : 'no counterexample was found, but the search is incomplete';
  const doubtful = run.assumptions?.find(({ kind }) => !accept.includes(kind));
  return doubtful && `the proof is conditional on ${doubtful.subject} (${doubtful.kind})`;
}

function unproven(message: string): Verdict {
  return { status: 'open', diagnostic: diagnosticOf('algorithm.not-proven', undefined, message) };
}
