import { UNICODE } from '../../draw/render/glyphs.js';
import { legendWords } from '../../draw/table/table-text.js';
import { lineText, textGrid } from '../../draw/table/text-line.js';
import { wrapRows } from '../../draw/table/wrap-rows.js';
import type { ProcessComparison } from '../../kernel/chain/process-comparison.js';
import { failuresName } from '../../model/failures/adversary.js';
import { contradictionAt } from '../../proof/levels/level-words.js';
import { noCrashLeft } from '../../proof/levels/move-words.js';
import { supposition } from '../../report/figure-content/chain-decisions.js';
import { notationLine } from '../../report/figure-content/step-titles.js';
import type { PlannedStep } from '../../report/figure-content/table/planned-row.js';
import { tableRow } from '../../report/figure-content/table/table-row.js';
import type { NumberedStep } from '../../similarity/chain/excerpt.js';
import { propagationSentences } from '../../similarity/link/reason-sentences.js';
import { fixLines } from '../../support/input/fix.js';
import { capitalize } from '../../support/text/capitalize.js';
import { processRanges } from '../../support/text/list.js';
import { DEFAULT_NAMES } from '../../support/text/names.js';
import { executionTitle, rejectionOf } from '../embedded-chain.js';
import { contradictionStop } from '../tour/ends.js';
import { linkRelation, type ShownStep, shownStep } from '../views/shown-step.js';
import { endText } from '../views/spread.js';
import { stepClaim, stepReasons } from '../views/step-words.js';
import { phrases, prose, type ScreenLine, SPACER } from './lines.js';
import { positionLines } from './position-lines.js';
import { type TerminalState, wholeOf } from './state.js';
import { viewLines } from './view-lines.js';

/** Everything that is shown about one ~ or ≈, however long it is. */
export function stepLines(state: TerminalState, width: number): readonly ScreenLine[] {
  const { subject, level, process, hasExtraRound } = state;
  const names = subject.names ?? DEFAULT_NAMES;
  const shown = shownStep(subject, level, { names, hasExtraRound });
  const steps = level.links === 0n ? [shown.before] : [shown.before, shown.after];
  const ends = steps.map((step) => titled(step, state));
  const notation = ends.flatMap((it) => prose(notationLine(it, names), width));
  const words = hasExtraRound ? longerLines(shown, width) : reasonLines(state, shown, width);
  const start = [
    ...positionLines(state, width),
    ...assumptionLines(state, width),
    SPACER,
    ...notation,
    SPACER,
  ];
  if (level.links === 0n) return [...start, ...diagramLines(state, shown, width), SPACER, ...words];
  return [
    ...start,
    ...(process === undefined
      ? [...diagramLines(state, shown, width), SPACER, ...words]
      : viewLines(shown, process, width)),
    SPACER,
    ...phrases(standings(shown), width),
  ];
}

/** Returns the assumption to refute, if the whole proof is shown. */
function assumptionLines({ subject, level }: TerminalState, width: number): readonly ScreenLine[] {
  const isProof = level.parent === undefined && !rejectionOf(subject) && contradictionAt(level, {});
  return isProof ? prose(supposition(subject.model), width) : [];
}

function titled(step: NumberedStep, { subject }: TerminalState): NumberedStep {
  return { ...step, name: step.name ?? executionTitle(subject, step.index) };
}

function diagramLines(
  state: TerminalState,
  shown: ShownStep,
  width: number,
): readonly ScreenLine[] {
  const { before, after, comparison, names, level } = shown;
  // If many things change at once, the paths of all their news would only clutter the diagram.
  const isOneChange = level.isLink || ['input', 'drop', 'resend'].includes(level.action.kind);
  const step = {
    relation: relationOf(state, shown),
    marks: isOneChange ? 'news' : 'changes',
  } as const;
  const steps = [titled(before, state), { ...titled(after, state), ...step }].slice(
    0,
    level.links === 0n ? 1 : 2,
  );
  const rows = [
    tableRow({ role: level.isLink ? 'close-up' : 'segment', steps }, comparison.model, { names }),
  ];
  const grid = textGrid(rows, UNICODE, width);
  const lines = wrapRows(rows, 2)[0]!.lines.flatMap((it) => lineText(it, grid));
  return [
    ...lines.map((it): ScreenLine => ({ text: it.trimEnd(), look: 'diagram' })),
    ...phrases(legendWords(rows, grid), width, 'diagram'),
  ];
}

/** With an extra round, any witness will do, because the proof names none for that model. */
function relationOf(
  { hasExtraRound }: TerminalState,
  { level, fault, claimedWitness, comparison }: ShownStep,
): PlannedStep['relation'] {
  if (!level.isLink) return fault ? undefined : { kind: 'connected', witness: undefined };
  return linkRelation(comparison, hasExtraRound ? undefined : claimedWitness);
}

function reasonLines(
  { subject, level }: TerminalState,
  shown: ShownStep,
  width: number,
): readonly ScreenLine[] {
  const rejection = rejectionOf(subject);
  const passages = [stepClaim(shown), ...stepReasons(shown)].map((it) => it.text);
  const own = prose(passages.filter(Boolean).join(' '), width);
  if (rejection && level.to === wholeOf(level).to) {
    const { place, code, link, message, excerpt, hint, fix } = rejection;
    // The words for an invalid link end with its hint.
    const isHintShown = shown.hint !== undefined;
    const details = link === undefined ? `: ${message}` : '';
    return [
      ...(level.links === 0n ? [] : own),
      ...prose(`${place}: ${code}${details}`, width, 'bad'),
      ...(excerpt?.split('\n') ?? []).map((text) => ({ text })),
      ...(hint && !isHintShown ? prose(`hint: ${hint}`, width) : []),
      ...fixLines(fix).map((text) => ({ text })),
    ];
  }
  if (level.parent) return own;
  if (subject.kind === 'given' && subject.verdict.kind !== 'rejected') {
    const { words, gapLines = [], advice = [] } = subject.verdict;
    const hintLines = advice.flatMap((hint) => `hint: ${hint}`.split('\n'));
    const paragraphs = [capitalize(words.join(' ')), ...gapLines, ...hintLines];
    return [...own, ...paragraphs.flatMap((text) => prose(text, width))];
  }
  const stop = 'theorem' in subject && contradictionStop(level, shown.names, subject.theorem);
  return stop ? [...own, ...prose(`${stop.text![0]![1]} ${stop.result}`, width)] : own;
}

function longerLines(
  { level, comparison, reason, names }: ShownStep,
  width: number,
): readonly ScreenLine[] {
  const { model } = level.chain;
  const isLimit = model.rounds === model.f && failuresName(model) === 'crash' && !model.problem;
  const sentences = [
    ...propagationSentences(reason, names),
    endText(comparison, names),
    ...(isLimit && comparison.witnesses.length === 0 ? [noCrashLeft(model)] : []),
  ];
  return prose(sentences.join(' '), width, 'warning');
}

function standings({ comparison, names, level, fault }: ShownStep): readonly string[] {
  const witnesses = fault ? 'possible witness' : 'witness';
  const who = (test: (compared: ProcessComparison) => unknown): string => {
    const processes = comparison.comparisons.filter(test).map((it) => it.process);
    return processRanges(processes, names).join(' ') || 'none';
  };
  return [
    `notices: ${who((it) => it.difference)}`,
    ...(level.isLink ? [`${witnesses}: ${who((it) => it.witness)}`] : []),
    `faulty${level.isLink ? '' : ' at the ends'}: ${who((it) => it.faulty)}`,
  ];
}
