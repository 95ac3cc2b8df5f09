import { modelValues } from '../../../model/notation/index-expression.js';
import { formatPattern } from '../../../model/notation/pattern.js';
import { isAt, knownPattern } from '../../../proof/check/places.js';
import { isAboutEnd } from '../../../proof/check/read-excerpt.js';
import { brokenLink, isMereList, whyBroken } from '../../../report/figure-content/chain-links.js';
import { hasBlanks, hides } from '../../../report/figure-content/hidden-parts.js';
import { asClaimed, withHighlightedWitness } from '../../../report/figure-content/shown-links.js';
import {
  MAX_LABEL_LENGTH,
  omittedLabels,
  withLabels,
  withoutStaleLabels,
} from '../../../report/figure-content/step-titles.js';
import { isWordless, withWordlessTitles } from '../../../report/figure-content/wordless.js';
import { length } from '../../../similarity/chain/derivation.js';
import { excerpt as cutExcerpt, type Excerpt } from '../../../similarity/chain/excerpt.js';
import { inNames } from '../../../similarity/chain/name.js';
import { assertChainDrawable } from '../../framework/output/figure-limits.js';
import { askedPlaces, outOfRangeError } from '../places.js';
import type { DrawRequest, DrawStyle } from '../request.js';
import { namesIn, styleFor } from '../style.js';
import type { ExcerptSubject } from '../subjects/subject.js';

/** Consecutive executions that are ready for a table or an animation. */
interface PreparedExcerpt {
  /** All selected executions as they were read, which is what the facts describe. */
  readonly selected: Excerpt;
  /** The executions to draw, with the titles and signs that the figure shows. */
  readonly shown: Excerpt;
  readonly style: DrawStyle;
  readonly notesBefore: readonly string[];
}

/**
 * Prepares the selected executions of a subject for drawing, or only a part of them.
 * @throws CommandError if they are out of range or too many, or the highlight is no process
 */
export function prepareExcerpt(
  subject: ExcerptSubject,
  request: DrawRequest,
  part?: Excerpt,
): PreparedExcerpt {
  const selected = excerptOf(subject, request);
  const excerpt = part ? withLabels(part) : selected;
  const { shown, style } = present(excerpt, subject, request);
  return { selected, shown, style, notesBefore: notesOn(excerpt, subject, request) };
}

/**
 * Returns the selected executions of a subject. Those of a computed chain are built only now.
 * @throws CommandError if they are out of range, or do not fit in one figure
 */
function excerptOf(subject: ExcerptSubject, request: DrawRequest): Excerpt {
  if (subject.kind !== 'computed') {
    // Whoever asks for the witnesses means a chain, and a missing blank would give away an answer.
    const { excerpt } = subject;
    return withLabels(request.style.blankWitnesses ? { ...excerpt, isList: false } : excerpt);
  }

  const { chain, range } = subject;
  const last = length(chain.derivation);
  if (range.to > last) {
    throw outOfRangeError(range.to, last);
  }
  assertChainDrawable(chain.model, Number(range.to - range.from) + 1);
  return cutExcerpt(inNames(chain, namesIn(subject, request)), range.from, range.to);
}

/**
 * Gives an excerpt the titles and signs that the figure shows, and returns the style for it.
 * @throws CommandError if the highlighted process does not exist
 */
function present(
  excerpt: Excerpt,
  subject: ExcerptSubject,
  request: DrawRequest,
): { readonly shown: Excerpt; readonly style: DrawStyle } {
  const style = styleFor(subject, request);
  const isGenerated = subject.kind === 'computed' && subject.isGenerated;

  let shown = withAskedNames(excerpt, request);
  shown = withoutStaleLabels(shown, namesIn(subject, request), subject.first);
  if (isWordless(style)) {
    shown = withWordlessTitles(shown);
  }

  shown = withHighlightedWitness(shown, { highlight: style.highlight, isGenerated });
  // A key must not repeat the false claim that its question makes.
  if (hidesMistakes(excerpt, request) && !style.solution) {
    return { shown: asClaimed(shown), style };
  }
  return { shown, style: hasWrongEnd(subject) ? { ...style, decisions: false } : style };
}

/** Titles executions as the options call them, or else as their statement does. */
function withAskedNames(excerpt: Excerpt, request: DrawRequest): Excerpt {
  const { definitions, statedNames } = excerpt;
  if (definitions === undefined) {
    return excerpt;
  }

  const labels = new Set(excerpt.steps.map(({ name }) => name));
  const texts = askedPlaces(request).filter((place) => typeof place === 'string');
  const asked = texts.flatMap((place) => {
    const pattern = knownPattern(place, definitions);
    if (pattern?.start.kind !== 'name') {
      return [];
    }

    // If a step has this very name as its label, other steps with the same execution keep theirs.
    const name = formatPattern(pattern, modelValues(definitions.model));
    const ownLabel = [formatPattern(pattern), name].find((spelling) => labels.has(spelling));
    const matches: ReturnType<typeof isAt> = ownLabel
      ? ({ label }) => label === ownLabel
      : isAt(place, definitions);
    return { name: ownLabel ?? name, matches };
  });

  const steps = excerpt.steps.map((step, i) => {
    const askedName = asked.find(({ matches }) => matches({ ...step, label: step.name }))?.name;
    return { ...step, name: askedName ?? statedNames?.[i] ?? step.name };
  });
  return { ...excerpt, steps };
}

/** Executions that are only listed claim no link, so their signs stay true even without marks. */
function hidesMistakes({ isList }: Excerpt, { style }: DrawRequest): boolean {
  return hides(style, 'mistakes') && !isList;
}

/** Whether validity does not force the decision at an end, so the figure must not show one. */
function hasWrongEnd(subject: ExcerptSubject): boolean {
  return (
    subject.kind === 'file' &&
    subject.checked.status === 'rejected' &&
    subject.checked.faulty.faults.some(isAboutEnd)
  );
}

/** Returns notes on the user's labels that are left out, and on a link that is invalid. */
function notesOn(
  excerpt: Excerpt,
  subject: ExcerptSubject,
  request: DrawRequest,
): readonly string[] {
  if (subject.kind === 'computed') {
    return [];
  }

  const notes = omittedLabels(excerpt).map(
    (index) =>
      `note: execution ${index}'s label is left out, ` +
      `because it has more than ${MAX_LABEL_LENGTH} characters\n`,
  );

  const { output, format, style } = request;
  const isOnScreen = output === '-' && (format === 'text' || format === 'ascii');
  const isEvident = isOnScreen && !hidesMistakes(excerpt, request) && !hasBlanks(style);
  const invalidLink = isEvident || isMereList(excerpt) ? undefined : brokenLink(excerpt);
  if (invalidLink !== undefined) {
    const reason = whyBroken(excerpt, invalidLink, { first: subject.first });
    const isGap = excerpt.steps.some(({ index, gap }) => index === invalidLink && gap);
    const fault = isGap ? `step ${invalidLink} is false` : `link ${invalidLink} is invalid`;
    notes.push(`note: ${fault}, because ${reason}\n`);
  }
  return notes;
}
