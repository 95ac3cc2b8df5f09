import { formatNumbered } from '../../model/notation/notation.js';
import { smallLinks } from '../../similarity/connect/small-links.js';
import { compare } from '../../similarity/link/comparison.js';
import type { Work } from '../../support/work.js';
import type { FaultyDraft, FixCandidate } from './draft.js';
import { replacingSign, signWith, typedSign } from './typed-sign.js';

/** The maximum number of links that take the place of the invalid one. */
const MAX_LINKS = 6;

/** The executions that are missing before a step, unless that step has variables or is a gap. */
export function* missingLinks(draft: FaultyDraft): Work<readonly FixCandidate[]> {
  const {
    fault,
    model,
    at,
    lines,
    checked: { first },
  } = draft;
  const sign = typedSign(draft);
  if (fault.kind !== 'rejected' || fault.isGap || at.variables || !sign) return [];
  const { before, execution, fault: cause } = fault.rejected;
  if (!before || !execution || !('standings' in cause)) return [];
  const path = yield* smallLinks(model, [before, execution], MAX_LINKS);
  if (path === undefined || path.length < 3) return [];
  const witnesses = path.slice(1).map((it, i) => compare(model, path[i]!, it).witnesses);
  if (witnesses.some((it) => it.length === 0)) return [];
  const signs = witnesses.map(([it]) => (sign.witness ? signWith(sign, it! + first) : sign.sign));
  const keepsWitness = 'witness' in cause && witnesses.at(-1)!.includes(cause.witness);
  const steps = path.slice(1, -1).map((it, i) => `${signs[i]} ${formatNumbered(it, first)}`);
  const indent = lines[at.line - 1]!.slice(0, sign.column - 1);
  const text = [...steps, keepsWitness ? sign.text : signs.at(-1)].join(
    indent.trim() === '' ? `\n${indent}` : ' ',
  );
  const missing = steps.length === 1 ? 'an execution' : `${steps.length} executions`;
  const question = `did you leave out ${missing} before this one?`;
  return [{ edits: [replacingSign(sign, text)], question, added: steps.length }];
}
