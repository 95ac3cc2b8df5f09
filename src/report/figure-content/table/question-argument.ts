import type { ChainTable } from '../../../draw/table/table.js';
import type { ChainDecisions } from '../chain-decisions.js';

/** It claims nothing about any one link, because a question may have a link without a witness. */
const LINK_RULE =
  'A link that has a witness preserves the decision, because the witness decides the same value ' +
  'in both executions, and the others must agree with it.';

/** Concludes a chain that stops short of the contradiction. */
const OUTLOOK =
  'Beyond this task: if further links lead to an execution in which validity requires another ' +
  'decision, then no such algorithm exists.';

/**
 * Returns the sentences that place a question in the proof: what it assumes, above its cells, and
 * what follows, below them.
 * @param premises the opening sentences of the same chain without blanks
 */
export function questionArgument(
  premises: readonly string[],
  { decisions, conclusion }: ChainDecisions,
): Pick<ChainTable, 'lead' | 'caption'> {
  const [first] = decisions;
  const excerptNote =
    first?.reason === 'link'
      ? `This is part of a longer chain, and is known to start with the decision ${first.value}.`
      : '';
  const lead = [...premises, excerptNote].filter(Boolean).join(' ');

  const isCarried = decisions.some((decision) => decision?.reason === 'link');
  return {
    lead: lead ? [lead] : [],
    caption: isCarried ? `${LINK_RULE} ${conclusion ?? OUTLOOK}` : undefined,
  };
}
