import type { Picture } from '../../draw/model/picture.js';
import type { ChainTable } from '../../draw/table/chain-table.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { hasBlanks } from './blanks.js';
import { linkTo, longName, titleOf } from './chain-picture.js';
import { notationLine, pairRow } from './table/pair-row.js';
import { drawsAllMessages, type TableOptions, undrawnNotes } from './table/planned-row.js';
import { titleValues } from './title-values.js';

/** With more processes or rounds, the full diagram is better, because it zooms in on the change. */
const MAX_SIZE = 10;

/** One execution or link of a chain in text: with its notation, and a link as a compact pair. */
export function textExcerpt(
  picture: Picture,
  excerpt: Excerpt,
  options: TableOptions,
): Picture | ChainTable {
  const { blank, values, labels, marks, names } = options;
  // The notation would give away what these options hide.
  if (blank || hasBlanks(options) || values === false || labels === false) return picture;
  const { model } = excerpt;
  const steps = excerpt.steps.map((it) => ({ ...it, name: titleOf(it) }));
  const definitions = steps.map((it) => notationLine(it, names));
  const full = { ...picture, notes: [...definitions, ...picture.notes] };
  const isLarge = Math.max(model.n, model.rounds) > MAX_SIZE;
  if (steps.length !== 2 || isLarge || drawsAllMessages(model, options)) return full;
  const { relation } = linkTo(excerpt, 1);
  const shownFor = titleValues(model, excerpt.steps, names);
  const hasNews = marks !== false && relation.kind !== 'connected';
  return {
    ...picture,
    kind: 'chain-table',
    lead: [],
    notes: [
      ...(shownFor ? [`shown for ${shownFor}`] : []),
      ...longName(excerpt.steps[1]!),
      ...undrawnNotes(model, options),
    ],
    definitions,
    rows: [pairRow(model, steps, { relation, marks: hasNews ? 'news' : 'none' }, options)],
    strip: () => full,
  };
}
