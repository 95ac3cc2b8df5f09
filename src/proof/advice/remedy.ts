import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines } from '../../support/input/fix.js';
import type { ChainFault } from '../faults/faults.js';
import { FixBudget } from '../fix/budget.js';
import { codeIn, type FaultyDraft, inserting, replacing } from '../fix/draft.js';
import { FixTrials } from '../fix/trials.js';
import type { Remedy } from '../read/step.js';

type Respelling = Extract<Remedy, { readonly kind: 'edit' }>;

/** The edits that do what the reader's own hint says, if that says exactly what to write. */
export async function remedyEdits(draft: FaultyDraft): Promise<readonly FixEdit[] | undefined> {
  const { fault, lines, at, modelLine } = draft;
  const remedy = remedyFor(fault);
  if (remedy?.kind === 'edit') return correctingThroughout(draft, remedy);
  if (remedy === undefined || modelLine === undefined) return undefined;

  const { line } = modelLine.at('n');
  const fields = codeIn(lines[at.line - 1]);
  return [
    inserting(line, codeIn(lines[line - 1]).length, ` ${fields.trim()}`),
    replacing({ line: at.line, from: 0, to: fields.length }, ''),
  ];
}

function remedyFor(fault: ChainFault): Remedy | undefined {
  // A line that starts a piece may be right as it is, so only the search adds its ~.
  return fault.kind === 'unreadable' && !fault.startsPiece ? fault.remedy : undefined;
}

/**
 * Corrects a slip wherever it occurs. The reader reports only the first error of a line, so the
 * text is read again until the slip is gone, or the budget is used up.
 */
async function correctingThroughout(
  draft: FaultyDraft,
  { edit, slips }: Respelling,
): Promise<readonly FixEdit[]> {
  const budget = new FixBudget();
  const trials = new FixTrials(draft, budget);
  const editsByLine = new Map([[edit.line, edit]]);
  const edits = () => [...editsByLine.values()].sort((one, other) => one.line - other.line);

  const remainingEdits = async (): Promise<readonly FixEdit[]> => {
    const checked = await trials.check(edits(), { all: true, gaps: 'reject' });
    const faults = checked.status === 'rejected' ? checked.faulty.faults : [];
    return faults.flatMap((fault) => {
      const remedy = remedyFor(fault);
      const isSameSlip = remedy?.kind === 'edit' && remedy.slips.some((it) => slips.includes(it));
      return isSameSlip ? remedy.edit : [];
    });
  };

  await budget.within(1, async () => {
    for (let more = await remainingEdits(); more.length > 0; more = await remainingEdits()) {
      for (const next of more) {
        const earlier = editsByLine.get(next.line);
        editsByLine.set(next.line, earlier ? combined(draft.lines, earlier, next) : next);
      }
    }
  });
  return edits();
}

/** The edit that has the effect of two edits to one line, made one after the other. */
function combined(lines: readonly string[], first: FixEdit, second: FixEdit): FixEdit {
  const { line } = first;
  const edited = editedLines(editedLines(lines, [first]), [second]);
  return replacing({ line, from: 0, to: lines[line - 1]?.length ?? 0 }, edited[line - 1] ?? '');
}
