import type { Model } from '../../../kernel/model/model.js';
import { formatExecution } from '../../../model/notation/notation.js';
import { ProofLevel } from '../../../proof/levels/level.js';
import type { Facts } from '../../../report/answer.js';
import { levelRowFacts } from '../../../report/figure-content/facts.js';
import {
  levelsPicture,
  mostLabelled,
} from '../../../report/figure-content/table/levels-picture.js';
import { statementsPicture } from '../../../report/figure-content/table/statements-picture.js';
import { groupedCount } from '../../../support/text/count.js';
import { usageError } from '../../framework/command-error.js';
import { assertChainDrawable, tooLarge } from '../../framework/output/figure-limits.js';
import type { DrawRequest } from '../request.js';
import type { Composition } from '../stages.js';
import { proofStyleFor } from '../style.js';
import type { ComputedSubject } from '../subjects/subject.js';
import { sizeFacts } from './outline.js';

/** Beyond these, the diagrams are too small to read on any page. */
const MAX_PROCESSES = 12;
const MAX_ROUNDS = 10;

/**
 * Composes a row for each statement of a file, or for each level of the recursion down to one link.
 * @throws CommandError if the model is too large, or the chain has no such link
 */
export function composeLevels(subject: ComputedSubject, request: DrawRequest): Composition {
  const { model, chain, annotations } = subject;
  if (!hasLevels(model)) {
    throw tooLarge(
      `--levels draws at most ${MAX_PROCESSES} processes and ${MAX_ROUNDS} rounds`,
      'use "sameview explore", which shows one level at a time',
    );
  }

  const whole = new ProofLevel(chain);
  const link = linkToOpen(whole, subject, request);
  const style = { ...proofStyleFor(subject, request), ...annotations };
  const facts = (): Facts => ({
    ...sizeFacts(chain),
    levels: link.path.map((level) => [formatExecution(level.first), formatExecution(level.last)]),
    rows: levelRowFacts(link),
  });

  const { statements } = annotations;
  if (statements === undefined) {
    return { drawable: levelsPicture(link, style), facts };
  }

  const examples = [statements.theorem ?? [], statements.others].flat();
  assertChainDrawable(model, examples.flatMap(({ steps }) => steps).length);
  const instances = examples.map(({ line, values }) => ({ line, values }));
  return {
    drawable: statementsPicture(whole, statements, style),
    facts: () => ({ ...facts(), statements: instances }),
  };
}

export function hasLevels({ n, rounds }: Model): boolean {
  return n <= MAX_PROCESSES && rounds <= MAX_ROUNDS;
}

/** Returns the selected link, or else the one whose levels tell the most. */
function linkToOpen(
  whole: ProofLevel,
  { annotations, range }: ComputedSubject,
  { selection }: DrawRequest,
): ProofLevel {
  const { statements, ownLabels } = annotations;
  const link = selection ? range.to : 1n;
  if (!statements && link > whole.links) {
    throw usageError(
      `there is no link ${link}, because the chain has ${groupedCount(whole.links, 'link')}`,
    );
  }

  if (selection) {
    return whole.link(link);
  }
  return ownLabels ? mostLabelled(whole, ownLabels) : whole.deepest;
}
