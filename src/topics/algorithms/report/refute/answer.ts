import { isByzantine } from '../../../../model/failures/adversary.js';
import { quotedNamed } from '../../../../model/notation/notation.js';
import { namesFor } from '../../../../model/problem/describe.js';
import type { Answer, Finding } from '../../../../report/answer.js';
import type { Style } from '../../../../report/style.js';
import { count, groupedCount } from '../../../../support/text/count.js';
import { DEFAULT_NAMES, type Names } from '../../../../support/text/names.js';
import { phraseText } from '../../algorithm/phrase.js';
import { nameOfProperty } from '../../algorithm/property.js';
import type { RunSetting } from '../../algorithm/setting.js';
import { brokenProperty, uncountedText, violationClause } from '../../analyses/explanation.js';
import type { Judgement, Refuted } from '../../analyses/plan/refutation.js';
import { unreachedChecks } from '../../analyses/plan/refutation.js';
import type { Replayed } from '../../analyses/replay.js';
import { type AlgorithmCode, algorithmCode } from '../../codes.js';
import { assumptionSentences, conditionText } from './assumptions.js';
import { describeByzantineSends } from './byzantine-sends.js';
import { renderDecisions } from './decisions.js';
import { illFormedWords, malformedText, SUGGESTIONS } from './forgeries.js';
import { judgementData, replayData } from './json.js';
import {
  broadcastWords,
  coinNote,
  coinText,
  type Extras,
  executionScope,
  inputValuesSentence,
  isVacuous,
  missingText,
  modelText,
  problemWords,
  propertyNames,
  refutedText,
  renderJudgement,
  scopeOf,
  searchedText,
  searchScope,
} from './judgement.js';
import { readingWords } from './reading.js';
import { reproduceLine } from './reproduce.js';
import { sideEffectWords } from './side-effects.js';
import { stopWords } from './stop.js';
import { codeWarnings, testedWords } from './tested-code.js';
import { renderTrace } from './trace.js';
import { trialsText } from './trials.js';
import { directSearchWords } from './why.js';

/*
 * The answers of `refute` and `run`. A judgement is the verdict of `refute` on an algorithm:
 * refuted, proven, or no counterexample found. `Replayed` is the result of running one execution.
 */

/** Extra information for the report on a judgement. */
export interface JudgementRemarks extends Omit<Extras, 'remark' | 'waiver'> {
  /** The algorithm, as the user named it. */
  readonly source: string;
  readonly asked: RunSetting;
  /** The names in the text. JSON always numbers the processes from 0. */
  readonly names: Names;
  /** Sentences for the end of the report. */
  readonly notes: readonly string[];
  /** Returns the command that reproduces a counterexample. `isPiped`: from standard input. */
  readonly reproduce: (refuted: Refuted, isPiped?: boolean) => string;
  /** Whether finding no counterexample counts as success, even without a proof. */
  readonly acceptUnproven: boolean;
  /** Whether a proof only counts as success if it has no assumptions. */
  readonly unconditional: boolean;
}

export function judgementAnswer(judgement: Judgement, given: JudgementRemarks): Answer {
  const { source, asked, notes, warnings = [], reproduce, reproduceMalformed, why } = given;
  const succeeds = isSuccess(judgement, given);
  const isRejectedAsConditional = judgement.kind === 'proven' && !succeeds;
  const names = namesFor(judgement.model, given.names);
  const leadingNotes = (shown: Names) => [
    ...warnings,
    ...uncountedNote(judgement, shown),
    ...(isRejectedAsConditional ? [NOT_UNCONDITIONAL] : []),
  ];
  const jsonNotes = [
    ...sideEffectWords(judgement),
    ...assumptionSentences(judgement.assumptions),
    ...(judgement.kind !== 'refuted' || why ? directSearchWords(judgement) : []),
    ...notes,
    ...leadingNotes(DEFAULT_NAMES),
    ...readingWords(judgement),
    ...forgeryNotes(judgement),
  ];
  // A counterexample's diagram shows the decision that counts.
  const isDecisionInDiagram =
    judgement.kind === 'refuted' && judgement.uncounted?.counts !== undefined;
  const extras = {
    ...given,
    warnings: isDecisionInDiagram && !why ? warnings : leadingNotes(names),
    names,
    remark: (refuted: Refuted) => reproduceLine(reproduce, refuted),
  };
  // Vacuous means that no execution reaches one of the algorithm's `sometimes` checks.
  const outcome = isVacuous(judgement) || judgement.kind === 'refuted' ? 'fails' : 'incomplete';
  return {
    outcome: succeeds ? 'holds' : outcome,
    text: ({ style }) => renderJudgement(judgement, style, extras) + notesText(notes),
    data: judgementData(judgement, asked, jsonNotes, reproduce, reproduceMalformed),
    findings: [judgementFinding(judgement, source, succeeds, names)],
  };
}

/** Suggestions and malformed-message attacks as JSON notes. The text report has them already. */
function forgeryNotes(judgement: Judgement): readonly string[] {
  if (judgement.kind === 'refuted')
    return (judgement.suggestions ?? []).map((it) => SUGGESTIONS[it]);
  const attack = judgement.kind === 'proven' && judgement.malformed;
  return attack ? [malformedText(attack, DEFAULT_NAMES).replaceAll('\n', ' ')] : [];
}

const NOT_UNCONDITIONAL = 'The proof is conditional, so it fails because of --unconditional.';

/** Whether a judgement is as strong as the caller requires. */
export function isSuccess(
  judgement: Judgement,
  { acceptUnproven, unconditional }: Pick<JudgementRemarks, 'acceptUnproven' | 'unconditional'>,
): boolean {
  if (judgement.kind === 'proven') return !(unconditional && judgement.assumptions?.length);
  return (
    judgement.kind === 'not-found' && acceptUnproven && unreachedChecks(judgement).length === 0
  );
}

/** The verdict as a single paragraph, which is a diagnostic unless the judgement succeeds. */
function judgementFinding(
  judgement: Judgement,
  source: string,
  succeeds: boolean,
  names: Names,
): Finding {
  const { algorithm, model, problem } = judgement;
  if (judgement.kind === 'refuted') {
    const { counterexample } = judgement.shrunk;
    const message =
      `${refutedText(judgement)}: ` +
      `in execution ${quotedNamed(counterexample.execution, names)}, ` +
      violationClause(counterexample, names) +
      byzantineSendsText([
        ...problemWords(judgement),
        ...describeByzantineSends(counterexample.execution, judgement.sent, names),
        ...assumptionSentences(judgement.assumptions),
        ...codeWarnings(judgement),
      ]);
    return failure(source, 'algorithm.refuted', message);
  }
  const satisfies = `${algorithm} satisfies ${propertyNames(problem)}`;
  const assumed = [
    ...problemWords(judgement),
    ...assumptionSentences(judgement.assumptions),
    ...testedWords(judgement),
  ];
  const effects = sideEffectWords(judgement);
  if (judgement.kind === 'proven') {
    const proof = [
      `${satisfies} in ${executionScope(judgement)}`,
      inputValuesSentence(model),
      ...assumed,
      ...broadcastWords(judgement),
      ...scopeOf(judgement),
      ...effects,
      ...(judgement.malformed ? [malformedText(judgement.malformed, names)] : []),
    ]
      .join(' ')
      .replace(/\n */g, ' ');
    return succeeds
      ? { source, verdict: `proven${conditionText(judgement.assumptions)}`, conclusion: proof }
      : failure(source, 'algorithm.not-proven', `${NOT_UNCONDITIONAL} ${proof}`);
  }
  const conclusion = [
    `No counterexample was found in ${modelText(model)}.`,
    `${satisfies} ${searchedText(judgement)}.`,
    missingText(judgement),
    ...assumed,
    ...stopWords(judgement),
    ...searchScope(judgement),
    ...effects,
  ]
    .join(' ')
    .replace(/\n */g, ' ');
  if (isVacuous(judgement)) return failure(source, 'algorithm.not-reached', conclusion);
  return succeeds
    ? { source, verdict: 'not refuted', conclusion }
    : failure(source, 'algorithm.not-proven', conclusion);
}

/** The answer of `run`. Only its text has the given names; JSON always numbers from 0. */
export function replayAnswer(
  replayed: Replayed,
  source: string,
  given: Names,
  warnings: readonly string[] = [],
): Answer {
  const { algorithm, problem, outcome, violations } = replayed;
  const names = namesFor(replayed.model, given);
  const notesWith = (shown: Names) => [
    ...uncountedNote(replayed, shown),
    ...illFormedWords(replayed.illFormed ?? [], shown),
  ];
  const suggestions = (replayed.suggestions ?? []).map((it) => SUGGESTIONS[it]);
  const notes = [
    ...extraRoundsNote(replayed),
    ...notesWith(DEFAULT_NAMES),
    ...readingWords(replayed),
    ...suggestions,
    ...codeWarnings(replayed),
  ];
  const notation = quotedNamed(outcome.execution, names);
  const where = `in execution ${notation}${coinText(replayed)}`;
  const holds = `${algorithm} satisfies ${propertyNames(problem)} ${where}.`;
  const conclusion = [holds, ...codeWarnings(replayed)].join(' ');
  const byzantineSends = byzantineSendsText([
    ...describeByzantineSends(outcome.execution, replayed.sent, names),
    ...codeWarnings(replayed),
  ]);
  const broken = violations.map((violation) => {
    const how = violationClause({ ...outcome, violation }, names);
    const message =
      `${algorithm} violates ${brokenProperty(violation)} ` + `${where}: ${how}${byzantineSends}`;
    return failure(source, 'algorithm.refuted', message);
  });
  return {
    outcome: violations.length === 0 ? 'holds' : 'fails',
    text: ({ style }) =>
      renderReplay(replayed, style, names, [
        ...suggestions,
        ...warnings,
        ...codeWarnings(replayed),
      ]) + notesText([...extraRoundsNote(replayed), ...notesWith(names)]),
    data: replayData(replayed, notes),
    findings: broken.length === 0 ? [{ source, verdict: 'holds', conclusion }] : broken,
  };
}

/** Continues a diagnostic's message, which has no final full stop. */
function byzantineSendsText(byzantineSends: readonly string[]): string {
  return byzantineSends.map((sentence) => `. ${sentence.slice(0, -1)}`).join('');
}

function failure(source: string, code: AlgorithmCode, message: string): Finding {
  return { source, diagnostic: { code: algorithmCode(code), at: undefined, message } };
}

/** Points out a result of `decide` that was ignored, such as a change to an earlier decision. */
function uncountedNote({ uncounted, model }: Pick<Replayed, 'uncounted' | 'model'>, names: Names) {
  return uncounted === undefined ? [] : [uncountedText(uncounted, namesFor(model, names))];
}

function sentLine({ model, messages = 0 }: Replayed): string {
  const senders = isByzantine(model) ? 'The correct processes' : 'The processes';
  return `${senders} send ${groupedCount(messages, 'message')}.\n`;
}

function extraRoundsNote({ algorithm, model, ownRounds }: Replayed): readonly string[] {
  if (ownRounds === undefined) return [];
  return [
    `${algorithm} takes ${count(ownRounds, 'round')} here, but ran for ${model.rounds} because ` +
      `the execution names round ${model.rounds}.`,
  ];
}

function notesText(notes: readonly string[]): string {
  return notes.map((note) => `\n${note}\n`).join('');
}

/** The text report on one execution: the verdict, then the details. */
function renderReplay(
  replayed: Replayed,
  style: Style,
  names: Names,
  warnings: readonly string[],
): string {
  const { algorithm, model, problem, outcome, violations, trace, trials } = replayed;
  const verdict =
    violations.length === 0
      ? `${style.good('holds')}: ${algorithm} satisfies ${propertyNames(problem)}`
      : `${style.bad('violated')}: ${algorithm} fails to satisfy ` +
        propertyNames({ ...problem, properties: violations.map(nameOfProperty) });
  const reasons = [
    ...violations.map(
      (violation) =>
        `${style.bad(brokenProperty(violation))}: ` +
        `${violationClause({ ...outcome, violation }, names)}.`,
    ),
    ...(replayed.causePhrases ?? []).map((it) => phraseText(it, names)),
  ];
  const shown = violations.length === 0 ? 'last trial' : 'first failure';
  const paragraphs = [
    [
      `${verdict} in this execution`,
      ...problemWords(replayed),
      ...warnings,
      `The execution has ${modelText(model)}${coinNote(replayed)}.`,
      sentLine(replayed),
    ].join('\n'),
    renderDecisions(outcome, { ...replayed, names }, violations[0], style),
    ...(trace === undefined ? [] : [renderTrace(trace, names)]),
    ...(reasons.length === 0 ? [] : [`${reasons.join('\n')}\n`]),
    ...(trials === undefined ? [] : [`${trialsText(trials)}. The ${shown} is shown.\n`]),
  ];
  return paragraphs.join('\n');
}
