import type { Diagnostic } from '../../input/diagnostic.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import type { UncountedAnswer } from '../../refute/counterexample/uncounted-answer.js';
import { brokenProperty, explainUncounted, explainViolation } from '../../refute/explanation.js';
import { unreached } from '../../refute/reach.js';
import type { Judgement, Refuted } from '../../refute/refutation.js';
import type { Replayed } from '../../refute/replay.js';
import { count } from '../../text/count.js';
import type { Answer, Finding } from '../answer.js';
import type { Style } from '../style.js';
import { againLine } from './again.js';
import { renderDecisions } from './decisions.js';
import { judgementData, replayData } from './json.js';
import {
  coinWords,
  isVacuous,
  lookedWords,
  missingWords,
  propertyNames,
  renderJudgement,
  scopeOf,
  setting,
} from './judgement.js';
import { sideEffectWords } from './side-effects.js';
import { renderTrace } from './trace.js';
import { trialsWords } from './trials.js';

/** What the report on a judgement says besides. */
export interface JudgementRemarks {
  /** The algorithm, as the user named it. */
  readonly source: string;
  /** Sentences for the end of the report. */
  readonly notes: readonly string[];
  /** The command that runs a counterexample again. */
  readonly again: (refuted: Refuted) => string;
  /** Where nothing was found, that is enough, though it proves nothing. */
  readonly acceptUnproven: boolean;
  /** Whether the text says how a counterexample was found. */
  readonly why: boolean;
}

export function judgementAnswer(
  judgement: Judgement,
  { source, notes, again, acceptUnproven, why }: JudgementRemarks,
): Answer {
  const remark = (refuted: Refuted) => againLine(again(refuted), refuted);
  const all = [...notes, ...uncountedNote(judgement)];
  const effects = sideEffectWords(judgement);
  const isEnough =
    judgement.kind === 'not-found' && acceptUnproven && unreached(judgement).length === 0;
  const outcome = isVacuous(judgement) ? 'fails' : OUTCOMES[judgement.kind];
  return {
    outcome: isEnough ? 'holds' : outcome,
    text: ({ style }) => renderJudgement(judgement, style, { remark, why }) + notesText(all),
    data: judgementData(judgement, [...effects, ...all], again),
    findings: [judgementFinding(judgement, source, isEnough)],
  };
}

const OUTCOMES = { refuted: 'fails', proven: 'holds', 'not-found': 'incomplete' } as const;

function judgementFinding(judgement: Judgement, source: string, isEnough: boolean): Finding {
  const { algorithm, model, problem } = judgement;
  const subject = `${algorithm}, ${setting(model)},`;
  if (judgement.kind === 'refuted') {
    const { counterexample } = judgement.shrunk;
    const message =
      `${subject} breaks ${brokenProperty(counterexample.violation)}: ` +
      `${explainViolation(counterexample)}, in ${formatExecution(counterexample.execution)}` +
      coinWords(judgement);
    return failure(source, 'algorithm.refuted', message);
  }
  const satisfies = `${subject} satisfies ${propertyNames(problem)}`;
  const effects = sideEffectWords(judgement);
  if (judgement.kind === 'proven')
    return {
      source,
      verdict: 'proven',
      conclusion: `${satisfies} in every execution. ${[...scopeOf(model), ...effects].join(' ')}`,
    };
  const conclusion = [
    `${satisfies} ${lookedWords(judgement)}.`,
    missingWords(judgement),
    ...effects,
  ].join(' ');
  if (isVacuous(judgement)) return failure(source, 'algorithm.not-reached', conclusion);
  return isEnough
    ? { source, verdict: 'not refuted', conclusion }
    : failure(source, 'algorithm.not-proven', conclusion);
}

/** An algorithm in one execution. */
export function replayAnswer(replayed: Replayed, source: string): Answer {
  const { algorithm, problem, outcome, violations } = replayed;
  const notes = uncountedNote(replayed);
  const where = `in ${formatExecution(outcome.execution)}${coinWords(replayed)}`;
  const conclusion = `${algorithm} satisfies ${propertyNames(problem)} ${where}.`;
  const broken = violations.map((violation) => {
    const how = explainViolation({ ...outcome, violation });
    const message = `${algorithm} breaks ${brokenProperty(violation)} ${where}: ${how}`;
    return failure(source, 'algorithm.refuted', message);
  });
  return {
    outcome: violations.length === 0 ? 'holds' : 'fails',
    text: ({ style }) => renderReplay(replayed, style) + notesText(notes),
    data: replayData(replayed, notes),
    findings: broken.length === 0 ? [{ source, verdict: 'holds', conclusion }] : broken,
  };
}

function failure(source: string, code: Diagnostic['code'], message: string): Finding {
  return { source, diagnostic: { code, at: undefined, message } };
}

function uncountedNote({ uncounted }: { readonly uncounted: UncountedAnswer | undefined }) {
  return uncounted === undefined ? [] : [explainUncounted(uncounted)];
}

function notesText(notes: readonly string[]): string {
  return notes.map((note) => `\n${note}\n`).join('');
}

/** An algorithm in one execution, for a person. */
function renderReplay(replayed: Replayed, style: Style): string {
  const { algorithm, model, problem, outcome, violations, trace, coin, trials } = replayed;
  const { n, f, rounds } = model;
  const failures = model.failures === undefined ? '' : `, ${model.failures}`;
  const head = `${algorithm}, ${count(rounds, 'round')}, n=${n}, f=${f}${failures}`;
  const broken = violations.map(
    (violation) =>
      `${style.bad(brokenProperty(violation))}: ` +
      `${explainViolation({ ...outcome, violation })}.`,
  );
  const holds =
    `${style.good('holds')}: ${propertyNames(problem)} in this ` +
    `execution${coinWords(replayed)}.`;
  const shown = broken.length === 0 ? 'The last trial is shown.' : 'The first failure is shown.';
  const paragraphs = [
    `${head}${coin === undefined ? '' : `, coin ${coin}`}\n`,
    renderDecisions(outcome, replayed, violations[0], style),
    ...(trace === undefined ? [] : [renderTrace(trace)]),
    `${broken.length === 0 ? holds : [...broken, ...(replayed.causes ?? [])].join('\n')}\n`,
    ...(trials === undefined ? [] : [`${trialsWords(trials)}. ${shown}\n`]),
  ];
  return paragraphs.join('\n');
}
