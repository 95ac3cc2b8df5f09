import { failuresName } from '../../model/failures/adversary.js';
import { compare } from '../../similarity/link/comparison.js';
import { linkReason } from '../../similarity/link/link-reason.js';
import { editedLines } from '../../support/input/fix.js';
import { checkAgain } from '../check/check-again.js';
import { type ChainFault, codeOf, positionOf } from '../faults/faults.js';
import { type FaultyDraft, replacing } from '../fix/draft.js';
import { termIndexAt } from '../fix/draft-terms.js';
import type { FaultCause } from './cause.js';
import { writtenCrashes } from './written-crashes.js';

/**
 * The author lists the processes that a crash misses after `:`, which lists those that it reaches.
 * With `-` throughout, the false link holds, and so does every link that held before.
 */
export async function colonCause(draft: FaultyDraft): Promise<FaultCause | undefined> {
  const { fault, model, lines, terms, failing } = draft;
  if (!codeOf(fault).startsWith('link.') || failuresName(model) !== 'crash') return undefined;
  const crashes = terms
    .flatMap(writtenCrashes)
    .filter(({ sign, listed }) => sign?.text === ':' && listed !== '');
  if (crashes.length === 0) return undefined;

  const edits = crashes.map(({ sign }) => replacing(sign!, sign!.typed.replace(':', '-')));
  const edited = editedLines(lines, edits);
  const [next = Infinity] = await falseTerms(draft, edited, { all: false });
  if (next <= failing) return undefined;

  const before = await falseTerms(draft, lines, { all: true });
  const after = await falseTerms(draft, edited, { all: true });
  if (after.includes(failing) || after.some((term) => !before.includes(term))) return undefined;
  // The other sign also rescues a single link that has the wrong witness, or the wrong name.
  const isInLink = writtenCrashes(terms[failing]!).some(({ sign }) => sign?.text === ':');
  const isLikelyAlone = isInLink && !isOneChange(fault, draft);
  const repairsSeveral = before.length - after.length >= 2;
  if (!repairsSeveral && !isLikelyAlone) return undefined;

  const { span, listed } =
    crashes.find((crash) => crash.span.line >= draft.at.line) ?? crashes.at(-1)!;
  const others = crashes.length > 1 ? ', and likewise in the other crashes' : '';
  const hint =
    `":" lists the processes that a crash still reaches, so ${span.typed} reaches only ` +
    `${listed}; to list those that it misses, write "${span.typed.replace(':', '-')}"${others}`;
  return { hint, edits };
}

/** The indices of the terms that have an error, in a text with the same terms as the draft. */
async function falseTerms(
  { source, terms, at }: FaultyDraft,
  lines: readonly string[],
  { all }: { readonly all: boolean },
): Promise<readonly number[]> {
  const checked = await checkAgain({ ...source, text: lines.join('\n') }, { all });
  const faults = checked.status === 'rejected' ? checked.faulty.faults : [];
  return faults
    .filter((fault) => !codeOf(fault).startsWith('claim.'))
    .map((fault) => termIndexAt(terms, positionOf(fault) ?? at));
}

function isOneChange(fault: ChainFault, { model }: FaultyDraft): boolean {
  const { before, execution } = fault.kind === 'rejected' ? fault.rejected : {};
  if (!before || !execution) return true;
  const { changes } = linkReason(compare(model, before, execution));
  return changes.reduce((sum, it) => sum + ('messages' in it ? it.messages.length : 1), 0) <= 1;
}
