import type { FixEdit } from '../../support/input/diagnostic.js';
import { type FaultyDraft, replacing } from '../fix/draft.js';
import type { FaultCause } from './cause.js';

/** The input that changes is the failing process's, but only if one counts from the right. */
export function reversedInputsCause(draft: FaultyDraft): FaultCause | undefined {
  const { fault, model, checked } = draft;
  if (fault.kind !== 'rejected' || fault.isGap) return undefined;
  const standings = 'standings' in fault.rejected.fault ? fault.rejected.fault.standings : [];
  const [changed, other] = standings.filter((it) => it.difference?.cause.kind === 'input');
  if (!changed || other || changed.faulty || standings.some((it) => it.witness)) return undefined;

  const mirrored = model.n - 1 - changed.process;
  if (!standings.some((it) => it.process === mirrored && it.faulty === 'both')) return undefined;

  const [leftmost, actual, meant] = [0, changed.process, mirrored].map(
    (process) => `p${process + checked.first}`,
  );
  const reason =
    `inputs start with ${leftmost} on the left, so this changes ${actual}'s input, ` +
    `but it is ${meant} that fails`;
  return {
    hint: `${reason}; reverse the order of the inputs`,
    reason,
    edits: reversingEdits(draft),
    isSecondChoice: true,
    isAlwaysNamed: true,
    needsChange: true,
  };
}

/** Reverses every list of inputs that is written out. Returns undefined if that changes nothing. */
function reversingEdits({ terms, model }: FaultyDraft): readonly FixEdit[] | undefined {
  const edits = terms.flatMap(({ body, tokens }) => {
    const inputs = tokens[0]?.kind === 'input' ? /^\d+/.exec(body.typed)?.[0] : undefined;
    if (inputs?.length !== model.n) return [];
    const reversed = [...inputs].reverse().join('');
    return reversed === inputs ? [] : replacing({ ...body, to: body.from + model.n }, reversed);
  });
  return edits.length > 0 ? edits : undefined;
}
