import { MAX_STRIP_LINKS } from '../../proof/levels/row-cuts.js';
import type { Arrangement } from '../../report/figure-content/compose-excerpt.js';
import type { AsyncWork } from '../../support/work.js';
import type { DrawRequest } from './request.js';
import type { ChosenFigure } from './stages.js';
import { type DrawSubject, type ExcerptSubject, linksIn } from './subjects/subject.js';

const GENERAL_FIGURES = { anyN: 'general', anyF: 'induction' } as const;

/**
 * Chooses the figure for a subject: the one that the user asked for, or else a table, unless a
 * whole proof is too long for one. This function has no side effects. It is asynchronous only
 * because the alternatives for a long proof are imported on demand.
 */
export async function* chooseFigure(
  subject: DrawSubject,
  request: DrawRequest,
): AsyncWork<ChosenFigure> {
  const { figure, selection } = request;
  if (subject.kind === 'general') {
    return { kind: GENERAL_FIGURES[subject.size], subject };
  }
  if (subject.kind === 'faulty') {
    return { kind: 'false-step', subject };
  }
  if (subject.kind === 'computed' && figure === 'levels') {
    return { kind: figure, subject };
  }
  if (subject.kind === 'list' && figure === 'detour') {
    return { kind: figure, subject };
  }
  if (subject.kind === 'computed' && figure === 'outline') {
    return { kind: figure, subject, chain: subject.chain, annotations: subject.annotations };
  }
  if (figure === 'ends' || figure === 'animation') {
    return { kind: figure, subject };
  }

  if (subject.kind === 'list') {
    return { kind: 'table', subject, arrangement: arrangementOfList(subject) };
  }
  if (selection !== undefined) {
    return { kind: 'table', subject, arrangement: selection.arrangement };
  }
  if (linksIn(subject) <= MAX_STRIP_LINKS) {
    return { kind: 'table', subject, arrangement: 'strip' };
  }

  const { chooseForLongChain, chooseForLongFile } = await import('./long-proof.js');
  return subject.kind === 'computed'
    ? yield* chooseForLongChain(subject, request)
    : yield* chooseForLongFile(subject, request);
}

/** Two listed executions are compared, and more form a row. */
function arrangementOfList(subject: ExcerptSubject): Arrangement {
  const links = linksIn(subject);
  if (links === 0n) {
    return 'single';
  }
  return links === 1n ? 'link' : 'strip';
}
