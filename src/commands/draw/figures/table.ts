import type { NamePattern } from '../../../model/notation/pattern.js';
import { brokenLink } from '../../../report/figure-content/chain-links.js';
import { composeExcerpt } from '../../../report/figure-content/compose-excerpt.js';
import { excerptFacts } from '../../../report/figure-content/facts.js';
import { hasBlankExecutions, hasBlanks } from '../../../report/figure-content/hidden-parts.js';
import { familyTable } from '../../../report/figure-content/table/family-table.js';
import { MAX_QUESTION_EXECUTIONS } from '../../../report/figure-content/table/question-table.js';
import { endsTable } from '../../../report/figure-content/table/small-tables.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { usageError } from '../../framework/command-error.js';
import type { Context } from '../../framework/host/context.js';
import { perform } from '../../framework/host/perform.js';
import { blankIndicesIn } from '../places.js';
import type { DrawRequest } from '../request.js';
import type { ChosenTable, Composition } from '../stages.js';
import type { ExcerptSubject } from '../subjects/subject.js';
import { prepareExcerpt } from './excerpt.js';

/** Composes one execution, a pair to compare, or a row. @throws CommandError */
export async function composeTable(
  context: Context,
  { subject, arrangement, part }: ChosenTable,
  request: DrawRequest,
): Promise<Composition> {
  const { selected, shown, style, notesBefore } = prepareExcerpt(subject, request, part);

  const { blanks, selection } = request;
  const blankIndices = blanks && blankIndicesIn(shown, blanks, subject.first);
  const showsNotation = selection !== undefined && arrangement !== 'strip';
  const options = { ...style, blankIndices, showsNotation };
  const family = familyToDefine(subject, request);
  const work = family
    ? familyTable(shown, family, options)
    : composeExcerpt(shown, arrangement, options);
  const task = { doing: 'drawn', unit: 'executions', total: shown.steps.length };

  return {
    drawable: await perform(context, task, work),
    facts: () => excerptFacts(selected, {}),
    notesBefore: [...notesBefore, ...notesOnSmallBlanks(shown, request)],
  };
}

/** A family's slide is its definition, unless it is an exercise. */
function familyToDefine(
  subject: ExcerptSubject,
  { format, style }: DrawRequest,
): NamePattern | undefined {
  const isDefinition = format === 'beamer' && !hasBlanks(style) && !style.blank;
  return isDefinition && subject.kind === 'list' ? subject.family : undefined;
}

function notesOnSmallBlanks({ steps }: Excerpt, { style, format }: DrawRequest): readonly string[] {
  const isForPaper = format === 'svg' || format === 'tikz';
  if (!isForPaper || !hasBlankExecutions(style) || steps.length <= MAX_QUESTION_EXECUTIONS) {
    return [];
  }
  return [
    `note: for larger blanks, select at most ${MAX_QUESTION_EXECUTIONS} executions with --strip\n`,
  ];
}

/**
 * Composes only the first and the last execution, joined by ≈.
 * @throws CommandError if a link between them is invalid, since the ≈ would then be unfounded
 */
export function composeEnds(subject: ExcerptSubject, request: DrawRequest): Composition {
  const { selected, shown, style, notesBefore } = prepareExcerpt(subject, request);

  const invalidLink = brokenLink(selected);
  if (invalidLink !== undefined) {
    throw usageError(`--ends: link ${invalidLink} is invalid`, 'draw it without --ends to see why');
  }

  return {
    drawable: endsTable(shown, style),
    facts: () => excerptFacts(selected, { ends: true }),
    notesBefore,
  };
}
