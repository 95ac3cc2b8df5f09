import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import { formatNamed } from '../../model/notation/notation.js';
import { hasMoreWitnesses } from '../../similarity/link/deadline-witness.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { shellWord, type UserShell } from '../../support/text/shell.js';
import { modelArguments } from '../model/model-of.js';

/** Whether `generate --between` searches the model within seconds. */
function isQuickToSearch({ n, f, rounds, failures = 'crash', values = 2 }: Model): boolean {
  const isCrash = failures === 'crash' || failures === 'one-per-round';
  const choices = isCrash ? (n * rounds * 2 ** (n - 1)) ** Math.min(f, n) : 2 ** (n * n * rounds);
  return values ** n * choices <= 4e6;
}

/** Adds the command that fills the gap to the hint for a link that no process is a witness of. */
export function withBetweenHint(
  diagnostic: Diagnostic,
  rejected: Rejected | undefined,
  { model, first }: { readonly model: Model; readonly first: number | undefined },
  shell: UserShell | undefined,
): Diagnostic {
  if (rejected === undefined) return diagnostic;
  const { fault, before, execution } = rejected;
  if (!('standings' in fault) || fault.standings.some((it) => it.witness)) return diagnostic;
  if (!before || !execution || hasMoreWitnesses(model) || !isQuickToSearch(model))
    return diagnostic;
  const ends = [before, execution]
    .map((it) => shellWord(formatNamed(it, { first }), shell))
    .join(' ');
  const numbering = first ? ` --first ${first}` : '';
  const command = `sameview generate ${modelArguments(model)}${numbering} --between ${ends}`;
  return {
    ...diagnostic,
    hint: `${diagnostic.hint}. To find links to paste here, run: ${command}`,
  };
}
