import { failuresName } from '../../model/failures/adversary.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { editedLines } from '../../support/input/fix.js';
import { count } from '../../support/text/count.js';
import { checkAgain } from '../check/check-again.js';
import type { CheckedChain } from '../check/checked-chain.js';
import { type ChainFault, codeOf, positionOf } from '../faults/faults.js';
import { codeIn, type FaultyDraft, inserting, replacing, tokensOf } from '../fix/draft.js';
import type { FaultCause } from './cause.js';

/* Errors that are not in the text, but come from the size at which it is checked. */

/** A text needs executions that a model lacks, and no other text could prove the bound there. */
export async function noProofCause(draft: FaultyDraft): Promise<FaultCause | undefined> {
  const { fault, model, modelLine, checked, at } = draft;
  const { claim, from, to, leavesRoundsOpen } = checked.requirements;
  if (!isOutsideModel(fault) || claim === 'similar' || (from && to)) return undefined;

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
  const rounds = tokensOf(draft, 'round').reduce((most, it) => Math.max(most, Number(it.text)), 1);
  // A round that is a letter gives NaN, and may be the last one.
  if (!(rounds < model.rounds)) return undefined;
  if ((await checkWithRounds(draft, rounds)).status !== 'proof') return undefined;

  const hint =
    `this chain rules out ${count(rounds, 'round')}, but ${model.rounds} rounds need a ` +
    `new proof, not a fix. Start in the last round: let p${checked.first} crash in round ` +
    `${model.rounds}, and remove its messages one at a time. Before a process misses a message ` +
    'in an earlier round, silence it in the next one. A proof with lemmas does this for every f';
  return { hint, isBeyondFix: true };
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
  if (modelLine === undefined) return lines;
  const { line, column } = modelLine.at('rounds');
  const code = codeIn(lines[line - 1]);
  const stated = modelLine.word('rounds');
  if (stated === undefined) {
    return editedLines(lines, [inserting(line, code.length, ` rounds=${rounds}`)]);
  }
  const from = code.indexOf(stated, column - 1);
  return editedLines(lines, [replacing({ line, from, to: from + stated.length }, `${rounds}`)]);
}
