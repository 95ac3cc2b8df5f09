import { renderAnimation } from '../../../draw/output/render-animation.js';
import { chainAnimation } from '../../../report/figure-content/chain-animation.js';
import { excerptFacts } from '../../../report/figure-content/facts.js';
import { usageError } from '../../framework/command-error.js';
import { tooLarge } from '../../framework/output/figure-limits.js';
import type { DrawRequest } from '../request.js';
import type { Composition } from '../stages.js';
import { type ExcerptSubject, linksIn } from '../subjects/subject.js';
import { prepareExcerpt } from './excerpt.js';

/** An animation of this many links takes more than two minutes. */
const MAX_LINKS = 63n;

/**
 * Composes an animated SVG that shows a chain link by link.
 * @throws CommandError if there are no links to animate, or too many
 */
export function composeAnimation(subject: ExcerptSubject, request: DrawRequest): Composition {
  const links = linksIn(subject);
  if (links === 0n) {
    throw usageError('--animate requires at least two executions');
  }
  if (links > MAX_LINKS) {
    throw tooLarge(
      `cannot animate more than ${MAX_LINKS} links`,
      `select part of the chain, such as --strip 0..${MAX_LINKS}`,
    );
  }

  const { selected, shown, style, notesBefore } = prepareExcerpt(subject, request);
  return {
    svg: renderAnimation(chainAnimation(shown, style), style),
    facts: () => excerptFacts(selected, {}),
    notesBefore,
  };
}
