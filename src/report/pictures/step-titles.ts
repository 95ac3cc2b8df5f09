import type { Model } from '../../kernel/model/model.js';
import type { Excerpt, NumberedStep } from '../../lower-bound/chain/excerpt.js';
import { textbookNameOf } from '../../lower-bound/chain/textbook-name.js';
import { compare } from '../../lower-bound/link/comparison.js';
import { shortNotation } from '../../lower-bound/link/execution-summary.js';
import { linkReason } from '../../lower-bound/link/link-reason.js';
import { changeSentences } from '../../lower-bound/link/reason-sentences.js';
import { DEFAULT_NAMES, type Names } from '../../text/names.js';

/** A longer name, such as a path through the lemmas, is not used as a title. */
export const MAX_NAME_LENGTH = 20;

/** A title describes a change only if that takes a few lines, and is quick to compute. */
const [MAX_CHANGE_LENGTH, MAX_DESCRIBED_PROCESSES] = [70, 10];

/** The execution's own name if it fits above a diagram, or else its textbook name. */
export function shortName({ name, index, execution }: NumberedStep): string | undefined {
  const isUsable = name !== undefined && name.length <= MAX_NAME_LENGTH && name !== String(index);
  return isUsable ? name : textbookNameOf(execution);
}

/**
 * The title of execution `i` in a row: its name, or else its number and what its link changes.
 * @param isAfterBlank whether the previous execution is blank, so that the change is a secret
 */
export function stepTitle(
  { model, steps }: Excerpt,
  i: number,
  names: Names = DEFAULT_NAMES,
  isAfterBlank = false,
): string {
  const [before, step] = [isAfterBlank ? undefined : steps[i - 1], steps[i]!];
  const name = shortName(step);
  if (name !== undefined) return name;
  const words =
    before && !step.gap
      ? changeText(model, before, step, names)
      : shortNotation(step.execution, names);
  return words === undefined ? String(step.index) : `${step.index}: ${words}`;
}

function changeText(
  model: Model,
  before: NumberedStep,
  step: NumberedStep,
  names: Names,
): string | undefined {
  if (model.n > MAX_DESCRIBED_PROCESSES) return undefined;
  const reason = linkReason(compare(model, before.execution, step.execution));
  const sentences = changeSentences(reason, names).map((it) => it.replace(/\.$/, ''));
  const texts = [sentences.join('; '), `${sentences[0]}, and more`];
  return texts.find((text) => text.length <= MAX_CHANGE_LENGTH);
}
