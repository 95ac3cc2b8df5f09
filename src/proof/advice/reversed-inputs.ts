import type { FixEdit } from '../../support/input/diagnostic.js';
import { isForbiddenGap, linkWithoutWitness } from '../faults/faults.js';
import { type FaultyDraft, replacing } from '../fix/draft.js';
import type { FaultCause } from './cause.js';

/** The input that changes is the failing process's, but only if one counts from the right. */
export function reversedInputsCause(draft: FaultyDraft): FaultCause | undefined {
  const { fault, model, checked } = draft;
  const link = linkWithoutWitness(fault);
  if (!link || isForbiddenGap(fault)) return undefined;
  const { before, after, standings } = link;
  const [changed, other] = standings.filter((it) => it.difference?.cause.kind === 'input');
  if (!changed || other || changed.faulty) return undefined;

  const mirrored = model.n - 1 - changed.process;
  if (!standings.some((it) => it.process === mirrored && it.faulty === 'both')) return undefined;

  // If the failing process's input has already changed, its author counts from the left.
  if (before.inputs[mirrored] === after.inputs[changed.process]) return undefined;

  const [leftmost, actual, meant] = [0, changed.process, mirrored].map(
    (process) => `p${process + checked.first}`,
  );
  const reason =
    `inputs start with ${leftmost} on the left, so this changes ${actual}'s input, ` +
    `but it is ${meant} that fails`;
  return {
    hint: `${reason}; reverse the order of the inputs`,
    reason,
    edits: reversingEdits(draft, `${after.inputs[changed.process]}`),
    isSecondChoice: true,
    isAlwaysNamed: true,
    needsChange: true,
  };
}

/**
 * Reverses every list of inputs that is written out. Returns undefined unless all of them get their
 * new value from the right, because a single one may be a typo.
 */
function reversingEdits(
  { terms, model }: FaultyDraft,
  newValue: string,
): readonly FixEdit[] | undefined {
  const lists = terms.flatMap(({ body, tokens }) => {
    const inputs = tokens[0]?.kind === 'input' ? /^\d+/.exec(body.typed)?.[0] : undefined;
    return inputs?.length === model.n ? { inputs, span: { ...body, to: body.from + model.n } } : [];
  });
  const fromTheRight = new RegExp(`^[^${newValue}]*${newValue}*$`);
  if (!lists.every(({ inputs }) => fromTheRight.test(inputs))) return undefined;

  const edits = lists.flatMap(({ inputs, span }) => {
    const reversed = [...inputs].reverse().join('');
    return reversed === inputs ? [] : replacing(span, reversed);
  });
  return edits.length > 0 ? edits : undefined;
}
