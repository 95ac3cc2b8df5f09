import { modelFault } from '../../kernel/model/model.js';
import { failuresName } from '../../model/failures/adversary.js';
import { provableRounds, whyNoProof } from '../../similarity/generate/provable.js';
import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines } from '../../support/input/fix.js';
import type { ModelLine } from '../../support/input/header.js';
import { count } from '../../support/text/count.js';
import { checkAgain } from '../check/check-again.js';
import type { CheckedChain } from '../check/checked-chain.js';
import { deadEndHint } from '../faults/dead-end.js';
import { type ChainFault, codeOf, isFalseStep, positionOf } from '../faults/faults.js';
import { type FaultyDraft, settingField, tokensOf } from '../fix/draft.js';
import { asksForBound } from '../requirements/requirements.js';
import { causeWith, type FaultCause } from './cause.js';
import { existingRoundEdits } from './numbering.js';

/* Errors that are not in the steps, but come from the size at which they are checked. */

/**
 * The model line has another n than the inputs below it, or more rounds than any chain rules out.
 * A field that an option requires is left alone, because the edited text would then not match it.
 */
export function modelLineCause(draft: FaultyDraft): FaultCause | undefined {
  const { fault, modelLine, checked } = draft;
  if (modelLine === undefined || codeOf(fault) === 'format.syntax') return undefined;

  const { model: required, leavesRoundsOpen } = checked.requirements;
  const isRoundsFixed = required?.rounds !== undefined && !leavesRoundsOpen;
  return (
    (required?.n === undefined ? processCountCause(draft, modelLine) : undefined) ??
    (isRoundsFixed ? undefined : tooManyRoundsCause(draft, modelLine))
  );
}

function processCountCause(draft: FaultyDraft, modelLine: ModelLine): FaultCause | undefined {
  const { fault, model, lines, terms, checked } = draft;
  const isStated = modelLine.number('n') === model.n;
  if (!isStated || codeOf(fault) !== 'execution.inputs-length') return undefined;

  const lengths = terms
    .filter(({ tokens }) => !tokens.some(({ kind }) => kind === 'length'))
    .map(({ tokens }) => tokens.filter(({ kind }) => kind === 'input').length)
    .filter((length) => length > 0);
  const [n = model.n] = lengths;
  const uses = lengths.filter((length) => length === n).length;
  // A single number among names is more likely a stray one than a sign of another n.
  const isUsual = uses > lengths.length / 2 && (uses > 1 || terms.length <= 2);
  const namesMore = tokensOf(draft, 'process', 'witness').some(
    ({ text }) => Number(text) >= n + checked.first,
  );
  if (n === model.n || !isUsual || namesMore) return undefined;

  const resized = { ...model, n };
  const reason = `the executions have ${count(n, 'input')}, but the model line has n=${model.n}`;
  const remedy = `write ${count(model.n, 'input')} in each execution`;
  if (modelFault(resized)) return causeWith(reason, remedy);

  const hasProof = asksForBound(checked.requirements) && !whyNoProof(model);
  if (hasProof && whyNoProof(resized)) {
    return { ...causeWith(reason, remedy), isBeyondFix: true };
  }
  return {
    ...causeWith(reason, `write n=${n} there`),
    edits: [settingField(lines, modelLine, 'n', n)],
    isBeyondFix: true,
  };
}

function tooManyRoundsCause(draft: FaultyDraft, modelLine: ModelLine): FaultCause | undefined {
  const { fault, model, lines, checked } = draft;
  const { requirements, first } = checked;
  // An invalid execution would be just as invalid with fewer rounds.
  if (codeOf(fault).startsWith('execution.') || !asksForBound(requirements)) return undefined;

  const noProof = whyNoProof(model);
  const rounds = provableRounds(model);
  if (!noProof || rounds < 1 || whyNoProof({ ...model, rounds })) return undefined;

  const reason = deadEndHint(fault, { model, requirements, first }) ?? noProof;
  const hint = `${reason}; write rounds=${rounds} in the model line`;
  if (lastRoundIn(draft) > rounds) {
    return { hint: `${hint}, and let no process fail after round ${rounds}`, isBeyondFix: true };
  }
  return {
    hint,
    edits: [settingField(lines, modelLine, 'rounds', rounds)],
    mayLeaveError: true,
    isBeyondFix: true,
  };
}

/** The last round in which a text has a failure. A round that is a letter gives NaN. */
function lastRoundIn(draft: FaultyDraft): number {
  return tokensOf(draft, 'round').reduce((last, { text }) => Math.max(last, Number(text)), 1);
}

/** A failure is after the last round, and more steps hold if the model line has that round. */
export async function tooFewRoundsCause(draft: FaultyDraft): Promise<FaultCause | undefined> {
  const { fault, model, lines, modelLine, checked } = draft;
  const rounds = lastRoundIn(draft);
  const isTooLate = codeOf(fault) === 'execution.round-range' && rounds > model.rounds;
  if (!isTooLate || !modelLine || checked.requirements.model?.f !== undefined) return undefined;

  // Without a number of rounds, the model has f of them.
  const key = modelLine.word('rounds') === undefined ? 'f' : 'rounds';
  const longer = { ...model, rounds, [key]: rounds };
  if (modelFault(longer) || whyNoProof(longer)) return undefined;

  const edits = [settingField(lines, modelLine, key, rounds)];
  const errors = await errorsAfter(draft, edits);
  const errorsInLastRound = await errorsAfter(draft, existingRoundEdits(draft));
  // A line that states fewer rounds than f is suspect by itself.
  const isBetter = key === 'rounds' ? errors <= errorsInLastRound : errors < errorsInLastRound;
  if (!isBetter) return undefined;

  const reason = `this chain uses ${count(rounds, 'round')}, but its model has ${model.rounds}`;
  return { ...causeWith(reason, `write ${key}=${rounds} in the model line`), edits };
}

/** Counts the errors in the steps of an edited draft. */
async function errorsAfter(
  { source, lines }: FaultyDraft,
  edits: readonly FixEdit[],
): Promise<number> {
  const text = editedLines(lines, edits).join('\n');
  const checked = await checkAgain({ ...source, text }, { all: true, gaps: 'reject' });
  return checked.status === 'rejected' ? checked.faulty.faults.filter(isFalseStep).length : 0;
}

/** A text needs executions that a model lacks, and no other text could prove the bound there. */
export async function noProofCause(draft: FaultyDraft): Promise<FaultCause | undefined> {
  const { fault, model, modelLine, checked, at } = draft;
  const { leavesRoundsOpen } = checked.requirements;
  if (!isOutsideModel(fault) || !asksForBound(checked.requirements)) return undefined;

  const noProof = whyNoProof(model);
  if (noProof) return { hint: noProof, isBeyondFix: true };

  // Where f rounds cannot be ruled out, a model line without rounds may stand for fewer.
  const hasFewerRounds = leavesRoundsOpen && modelLine?.word('rounds') === undefined;
  const whyFewer = hasFewerRounds && whyNoProof({ ...model, rounds: model.f });
  if (!whyFewer) return undefined;
  const other = await checkWithRounds(draft, model.f);
  const isStillOutside =
    other.status === 'rejected' &&
    other.faulty.faults.some((it) => isOutsideModel(it) && positionOf(it)?.line === at.line);
  if (isStillOutside) return undefined;
  const remedy = `for ${count(model.f, 'round')}, use at least ${model.f + 2} processes`;
  return { hint: `${whyFewer}; ${remedy}`, isBeyondFix: true };
}

function isOutsideModel(fault: ChainFault): boolean {
  const lacksInstance = fault.kind === 'unreadable' && fault.lacksInstance === true;
  return lacksInstance || codeOf(fault) === 'execution.round-range';
}

/** A link fails because the text is a complete proof for fewer rounds than the model has. */
export async function fewerRoundsCause(draft: FaultyDraft): Promise<FaultCause | undefined> {
  const { fault, model, checked } = draft;
  const isCrashLink = codeOf(fault).startsWith('link.') && failuresName(model) === 'crash';
  if (!isCrashLink || whyNoProof(model)) return undefined;
  const rounds = lastRoundIn(draft);
  // A round that is a letter may be the last one.
  if (!(rounds < model.rounds)) return undefined;
  if ((await checkWithRounds(draft, rounds)).status !== 'proof') return undefined;

  const hint =
    `this chain rules out ${count(rounds, 'round')}, but ${model.rounds} rounds need a ` +
    `new proof, not a fix. Start in the last round: let p${checked.first} crash in round ` +
    `${model.rounds}, and remove its messages one at a time. Before a process misses a message ` +
    'in an earlier round, silence it in the next one. A proof with lemmas does this for every f';
  return { hint, isBeyondFix: true, needsInduction: true };
}

/** Checks the text as if its model had this number of rounds. */
function checkWithRounds(draft: FaultyDraft, rounds: number): Promise<CheckedChain> {
  const { source } = draft;
  const { requirements = {} } = source.options;
  const model = requirements.model && { ...requirements.model, rounds };
  return checkAgain(
    { ...source, text: linesWithRounds(draft, rounds).join('\n') },
    { all: false, gaps: 'reject', requirements: { ...requirements, model } },
  );
}

function linesWithRounds({ lines, modelLine }: FaultyDraft, rounds: number): readonly string[] {
  return modelLine ? editedLines(lines, [settingField(lines, modelLine, 'rounds', rounds)]) : lines;
}
