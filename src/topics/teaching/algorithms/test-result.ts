import { render } from '../../../draw/output/render.js';
import { failuresName } from '../../../model/failures/adversary.js';
import { quotedNamed } from '../../../model/notation/notation.js';
import { namesFor, valueNamesOf } from '../../../model/problem/describe.js';
import { PLAIN } from '../../../report/style.js';
import { type Diagnostic, diagnosticOf } from '../../../support/input/diagnostic.js';
import { count } from '../../../support/text/count.js';
import { visible } from '../../../support/text/escape.js';
import type { Names } from '../../../support/text/names.js';
import type { Assumption } from '../../algorithms/algorithm/assumption.js';
import { diagnoseNamed } from '../../algorithms/algorithm/diagnose.js';
import type { AlgorithmFault } from '../../algorithms/algorithm/fault.js';
import {
  brokenProperty,
  explainUncounted,
  violationClause,
} from '../../algorithms/analyses/explanation.js';
import type { NotFound, Proven, Refuted } from '../../algorithms/analyses/plan/refutation.js';
import type { TestedCode } from '../../algorithms/engine/runtime/tested-code.js';
import { assumptionSentences } from '../../algorithms/report/refute/assumptions.js';
import { faultDiagnostic } from '../../algorithms/report/refute/fault.js';
import { executionFigure } from '../../algorithms/report/refute/figure.js';
import { renderJudgement } from '../../algorithms/report/refute/judgement.js';
import {
  type Reproduction,
  reproduceLine,
  reproductionOf,
} from '../../algorithms/report/refute/reproduce.js';
import { CODES } from '../../algorithms/reported-codes.js';
import { teachingCode } from '../codes.js';
import type { AlgorithmTest } from '../grading/assignment.js';
import type { TestResult } from '../grading/grade.js';
import {
  doubtAbout,
  type Evidence,
  evidenceOf,
  type RunContext,
  type TestRun,
} from './evidence.js';
import { REVIEW_REASONS, type ReviewReason, reviewOf } from './review-reasons.js';

/** Where a program was run, and the command line that repeats one of its executions. */
export interface TestContext extends RunContext {
  readonly directory: string;
  readonly names: Names;
  readonly again: (
    reproduction: Reproduction,
    flags?: { isPiped: boolean; isTraced: true },
  ) => string;
}

/**
 * A test's grade, and its explanation for the student. Students cannot change a test's options, so
 * the explanation suggests none.
 *
 * The status is `right`, `wrong`, or `open` if the instructor must review the result.
 */
export function resultOf(test: AlgorithmTest, run: TestRun, context: TestContext): TestResult {
  const { n, f } = test.setting;
  const evidence = evidenceOf(test, run, context);
  const note =
    'uncounted' in run &&
    run.uncounted &&
    explainUncounted(run.uncounted, context.names.first, valueNamesOf(run.model));
  const result = {
    title: `n=${n}, f=${f}, ${failuresName(test.setting)}`,
    weight: test.weight,
    status: evidence.status,
    ...(note && { note }),
  };
  if (evidence.status === 'right') return result;
  const explained = explanationOf(test, run, evidence, context);
  if (evidence.status === 'wrong') return { ...result, ...explained };
  const { cause, assumption } = evidence;
  const { title, action } = reviewOf(cause);
  const { diagnostic } = explained;
  const runtime =
    cause === 'syntax' || cause === 'exception' ? `run with ${context.runtime}` : undefined;
  const detail = assumption?.kind ?? runtime;
  return {
    ...result,
    ...explained,
    diagnostic: {
      hint: REVIEW_REASONS[cause].hint,
      ...diagnostic,
      ...(runtime && { message: `${diagnostic.message} (${runtime})` }),
    },
    review: { title: detail ? `${title} (${detail})` : title, action },
    ...(PROPOSES_ZERO.includes(cause) && { proposed: 'wrong' }),
  };
}

/** The causes for which the program failed, so that it earns nothing unless a review says so. */
const PROPOSES_ZERO: readonly ReviewReason[] = [
  'import',
  'syntax',
  'exception',
  'result',
  'message',
];

/** Leaves a test open, with the reason, if the tested code may not be what the student meant. */
export function withDoubts(result: TestResult, tested: TestedCode | undefined): TestResult {
  const doubt = tested && doubtAbout(result.proposed ?? result.status, tested);
  if (doubt === undefined) return result;

  const { diagnostic } = unproven('no counterexample was found');
  const found = result.diagnostic ?? diagnostic;
  const reasons = doubt.warnings.map(({ reason }) => reason).join('; ');
  const hints = new Set(doubt.warnings.map(({ hint }) => hint));
  return {
    ...result,
    status: 'open',
    diagnostic: {
      ...found,
      message: `${found.message}. However, ${visible(reasons)}`,
      hint: [...hints].join('; '),
    },
    review: reviewOf(doubt.cause),
    ...(result.status !== 'open' && { proposed: result.status }),
  };
}

type Explanation = Pick<TestResult, 'failure' | 'report' | 'figure'> & {
  readonly diagnostic: Diagnostic;
};

/**
 * Explains why a test did not pass: the algorithm takes too many rounds, has a counterexample
 * (`refuted`), fails to run (`faulty`), timed out (`stopped`), or has no unconditional proof.
 */
function explanationOf(
  test: AlgorithmTest,
  run: TestRun,
  evidence: Evidence,
  context: TestContext,
): Explanation {
  if ('rounds' in evidence) {
    const failure = `takes ${count(evidence.rounds, 'round')}`;
    const message = `the algorithm ${failure}, but the limit is ${test.maxRounds}`;
    return {
      diagnostic: diagnosticOf(teachingCode('submission.rounds'), undefined, message),
      failure,
    };
  }
  switch (run.kind) {
    case 'refuted':
      return explainCounterexample(test, run, context);
    case 'faulty':
      return explainFault(test, run.fault, context);
    case 'stopped':
      return unproven(`the search did not finish in ${test.limits.totalTimeout} s`);
    default:
      return explainUnproven(run, 'assumption' in evidence ? evidence.assumption : undefined);
  }
}

function explainCounterexample(
  { setting }: AlgorithmTest,
  refuted: Refuted,
  { again, names }: TestContext,
): Explanation {
  const { tested: _tested, suggestions = [], ...rest } = refuted;
  const shown = { ...rest, suggestions: suggestions.filter((it) => CODE_SUGGESTIONS.includes(it)) };
  const { counterexample } = refuted.shrunk;
  const { violation, ...outcome } = counterexample;
  const command = (found: Refuted, isPiped: boolean): string =>
    again(reproductionOf(setting, found), { isPiped, isTraced: true });
  const violates = `violates ${brokenProperty(violation)}`;
  const how = violationClause(counterexample, namesFor(refuted.model, names));
  const message = `the algorithm ${violates}: ${how}`;
  // Without `sent`, the execution is too large to draw.
  const picture = refuted.sent && executionFigure({ ...refuted, outcome, violation }, { names });
  return {
    diagnostic: diagnosticOf(teachingCode('algorithm.refuted'), undefined, message),
    failure: `${violates} in ${quotedNamed(outcome.execution, names)}`,
    report: renderJudgement(shown, PLAIN, {
      names,
      remark: (found) => reproduceLine(command, found),
    }),
    figure: picture && { title: picture.title, svg: render(picture, { format: 'svg' }) },
  };
}

/** The suggestions that ask for a change of the code. */
const CODE_SUGGESTIONS: Refuted['suggestions'] & {} = ['own-message', 'empty-signatures'];

function explainFault(
  { setting }: AlgorithmTest,
  fault: AlgorithmFault,
  { directory, again, names: { first = 0 } }: TestContext,
): Explanation {
  const { details = [], ...bare } = fault;
  const { code, message, hint } = diagnoseNamed(bare, { first });
  const isThrown = code === 'algorithm.threw';
  const report = isThrown
    ? (faultDiagnostic(fault, setting, directory, again, { first }).hint ?? '').split('\n')
    : details;
  const advice = KEEPS_USUAL_HINT.includes(fault.code) ? hint : STUDENT_HINTS[fault.code];
  return withoutFolder(directory, {
    diagnostic: diagnosticOf(code, undefined, message, advice),
    failure: CODES[fault.code],
    report: report.map(visible).join('\n'),
  });
}

/** The faults whose usual hint asks for a change of the code. */
const KEEPS_USUAL_HINT: readonly AlgorithmFault['code'][] = [
  'algorithm.shape',
  'algorithm.rounds',
  'algorithm.built-in-changed',
  'algorithm.async',
  'algorithm.inbox-changed',
  'algorithm.message',
];

/** Replacements for the usual hints. A fault in neither list gets no hint. */
const STUDENT_HINTS: Partial<Record<AlgorithmFault['code'], string>> = {
  'algorithm.decision': 'decide one of the possible input values, or nothing if it is too early',
  'algorithm.time': 'look for an infinite loop, or for code that runs on import',
  'algorithm.memory': 'look for a collection that keeps growing',
};

/** Removes the temporary folder from paths, because it is gone when the student reads them. */
function withoutFolder(directory: string, explanation: Explanation): Explanation {
  const folder = JSON.stringify(directory).slice(1, -1);
  const text = JSON.stringify(explanation);
  return JSON.parse(
    text.replaceAll(`${folder}/`, '').replaceAll(`${folder}\\\\`, ''),
  ) as Explanation;
}

function explainUnproven(run: Proven | NotFound, assumption: Assumption | undefined): Explanation {
  if (assumption === undefined) {
    const { changes } = run.sideEffects ?? {};
    const reason = changes ? `the algorithm changes ${changes}` : 'the search is incomplete';
    return unproven(visible(`no counterexample was found, but ${reason}`));
  }
  const { kind, subject } = assumption;
  // These assumptions concern how the search was run, which a student cannot change.
  const isAboutOptions = kind === 'whole-messages' || kind === 'unchecked';
  return {
    ...unproven(`the proof is conditional on ${subject} (${kind})`),
    report: assumptionSentences(isAboutOptions ? [] : [assumption]).join('\n'),
  };
}

function unproven(message: string): Explanation {
  return { diagnostic: diagnosticOf(teachingCode('algorithm.not-proven'), undefined, message) };
}
