import { isUnanimous } from '../../kernel/model/execution.js';
import type { Diagnostic, FixEdit } from '../../support/input/diagnostic.js';
import { editedLines, fixOf } from '../../support/input/fix.js';
import { checkAgain } from '../check/check-again.js';
import type { RejectedChain } from '../check/checked-chain.js';
import { linesIn, MAX_DRAFT_LINES } from '../check/draft-lines.js';
import { inserting } from '../fix/draft.js';
import { type DraftTerm, draftTerms, termIndexAt } from '../fix/draft-terms.js';
import { verdictAfter } from '../fix/edit-verdict.js';
import { EditGate } from '../fix/gate.js';
import { validSteps } from '../next/valid-steps.js';
import { lastingReason } from '../verdict/explain-shortfall.js';
import { nounOf } from '../verdict/goal.js';

/**
 * If a chain is a whole proof before its first error, returns the fix that turns the later steps
 * into comments. Like every fix, it is offered only after the edited text has been checked.
 */
export async function surplusStepsFix(
  checked: RejectedChain,
): Promise<Required<Pick<Diagnostic, 'hint' | 'fix'>> | undefined> {
  const { source, model, faulty, statements } = checked;
  const lines = linesIn(source);
  const isShortChain = !statements?.isPath && faulty.right <= MAX_DRAFT_LINES;
  if (!source || !model || !lines || !isShortChain || faulty.faults[0].kind !== 'rejected') {
    return undefined;
  }

  const steps = await validSteps(source);
  const lastInput = steps[0] && isUnanimous(steps[0].execution, 1) ? 0 : 1;
  const end = steps.findLast(({ execution }) => isUnanimous(execution, lastInput));
  if (end === undefined) {
    return undefined;
  }

  const { terms } = draftTerms(lines, source);
  const edits = commentsAfter(terms, termIndexAt(terms, end.at), lines);
  const text = editedLines(lines, edits).join('\n');
  const edited = await checkAgain({ ...source, text }, { all: false });
  if (edited.status !== 'proof') {
    return undefined;
  }
  if (!(await new EditGate({ source, lines, model }).admits(edits, [model.n]))) {
    return undefined;
  }

  const { shortfalls } = await verdictAfter({ source, lines }, edits);
  const reason = lastingReason(shortfalls);
  const progress = reason ? 'the chain already reaches its end' : 'the proof is already complete';
  const caveat = reason ? ` Even so, the ${nounOf(source.goal)} ${reason}.` : '';
  return {
    hint:
      `${progress} at line ${end.at.line}, so the later steps can go. ` +
      `Delete them, or turn them into comments.${caveat}`,
    fix: fixOf(lines, edits, source.reading.lineEnd),
  };
}

/** The edits that comment out the steps after a term and its other spellings, as in `α^3 = 111`. */
function commentsAfter(
  terms: readonly DraftTerm[],
  index: number,
  lines: readonly string[],
): readonly FixEdit[] {
  const firstSurplus = terms.findIndex(({ sign }, i) => i > index && sign?.text !== '=');
  const lastKept = terms[firstSurplus - 1];
  if (lastKept === undefined) {
    return [];
  }

  const spans = terms.slice(firstSurplus).flatMap(({ sign, body }) => (sign ? [sign, body] : body));
  return spans
    .filter(({ line }, i) => line !== spans[i - 1]?.line)
    .map(({ line, from }) => {
      const isLatex = lines[line - 1]?.includes('\\');
      return inserting(line, line === lastKept.body.line ? from : 0, isLatex ? '% ' : '# ');
    });
}
