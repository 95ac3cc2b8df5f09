import type { AnimationScene, ChainAnimation } from '../../draw/table/animation-scenes.js';
import { type TableRow, tableWords } from '../../draw/table/table.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { count } from '../../support/text/count.js';
import { runToEnd } from '../../support/work.js';
import { SKETCH_REMARK } from '../chain/status.js';
import { chainDecisions, supposition } from './chain-decisions.js';
import { chainScenes } from './table/chain-scenes.js';
import { chainSteps } from './table/chain-steps.js';
import { excerptTable } from './table/excerpt-table.js';
import type { TableOptions } from './table/planned-row.js';

/** How long each kind of scene is shown. */
const SECONDS = { opening: 3.5, link: 2, conclusion: 7 };

/**
 * Animates consecutive executions of a chain, with one scene per link. If they lead to a
 * contradiction, a last scene shows its two executions, and a first scene may introduce them.
 */
export function chainAnimation(listed: Excerpt, options: TableOptions): ChainAnimation {
  const excerpt = { ...listed, isList: false };
  const { model, isSketch } = excerpt;
  const decided = chainDecisions(excerpt, options);
  const { decisions, reasoning, conclusion, contradiction: shown = [0, 0] } = decided;
  const steps = runToEnd(chainSteps(excerpt, options, decided));
  const { opening, links, closing } = chainScenes(excerpt, steps, decided, options);
  const kind = isSketch ? 'sketch' : 'chain';
  const title = `An animated ${kind} of ${count(steps.length, 'execution')}`;
  const rows = closing ? [...links, closing] : links;
  const { notes, definitions = [] } = excerptTable(excerpt, { title, steps, rows }, options);
  const captioned = (row: TableRow, words = row.remark?.shown): TableRow => {
    const sentences = [words, isSketch && SKETCH_REMARK, ...definitions];
    return { ...row, remark: tableWords(sentences.filter(Boolean).join(' ')) };
  };
  const scenes = links.map(
    (row, i): AnimationScene => ({
      row: captioned(row),
      shown: [i, i + 1],
      reached: i + 1,
      seconds: i + 1 < links.length || closing ? SECONDS.link : SECONDS.conclusion,
    }),
  );
  const assumption = supposition(model);
  if (opening)
    scenes.unshift({
      row: captioned(opening, assumption),
      shown,
      reached: 0,
      seconds: SECONDS.opening,
    });
  if (closing)
    scenes.push({
      row: captioned(closing),
      shown,
      reached: links.length,
      seconds: SECONDS.conclusion,
    });
  const description = reasoning ? [assumption, reasoning, conclusion].join(' ').trim() : title;
  return { title, description, scenes, notes, decisions };
}
