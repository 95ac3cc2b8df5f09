import { similarity } from '../../kernel/chain/similarity.js';
import { list } from '../../support/text/list.js';
import type { FixCandidate } from './draft.js';
import type { OwnNotation } from './own-notation.js';

const MAX_TRIED = 6;

/** Each witness of the failing instance, and then none, unless one is required. */
export function otherWitnesses(notation: OwnNotation): readonly FixCandidate[] {
  const { fault, model, checked, at, terms, failing } = notation.draft;
  const { sign, witness } = terms[failing]!;
  const { before, execution, fault: cause } = fault.kind === 'rejected' ? fault.rejected : {};
  if (!witness || !before || !execution || !cause?.code.startsWith('link.')) return [];
  const compared = similarity(model, before, execution);
  const witnesses = (compared.kind === 'compared' ? compared.witnesses : [])
    .slice(0, MAX_TRIED)
    .map((it) => it + checked.first);
  const choice = list(
    witnesses.map((it) => `p${it}`),
    'or',
  );
  const named = witnesses.map((it) => ({
    edits: [notation.edit(witness, String(it))],
    question: `did you mean ${at.variables ? `p${it}` : choice} as the witness?`,
  }));
  if (named.length === 0 || !at.variables || checked.requirements.witnesses) return named;
  const question =
    'did you mean to leave out the witness, ' +
    `which is ${choice} here but may differ for other values?`;
  return [...named, { edits: [notation.edit(sign!, sign!.text)], question }];
}
