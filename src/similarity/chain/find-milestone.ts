import type { Execution } from '../../kernel/model/execution.js';
import { textbookNameOf } from '../../model/notation/textbook-name.js';
import type { Chain } from './chain.js';
import { withChange } from './changes-between.js';
import { children, type Derivation, effect, length } from './derivation.js';

/** α_j^i ends a part on the third level of a chain: the turn, its phase, and one message. */
const LEVELS = 3;

/** The index of an execution with a textbook name among a chain's outermost lemmas. */
export function findMilestone({ start, derivation }: Chain, wanted: Execution): bigint | undefined {
  const name = textbookNameOf(wanted);
  const hasInputs = ({ inputs }: Execution): boolean =>
    inputs.every((input, p) => input === wanted.inputs[p]);
  const find = (lemma: Derivation, from: Execution, level: number): bigint | undefined => {
    let [before, index] = [from, 0n];
    for (const part of children(lemma)) {
      const after = effect(part).reduce(withChange, before);
      if (textbookNameOf(after) === name) return index + length(part);
      const mayContain = level < LEVELS && (hasInputs(before) || hasInputs(after));
      const inside = mayContain ? find(part, before, level + 1) : undefined;
      if (inside !== undefined) return index + inside;
      [before, index] = [after, index + length(part)];
    }
    return undefined;
  };
  return textbookNameOf(start) === name ? 0n : find(derivation, start, 1);
}
