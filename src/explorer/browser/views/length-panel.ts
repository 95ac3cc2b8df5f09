import { linkCount } from '../../../draw/model/outline.js';
import type { ProofLevel } from '../../../lower-bound/levels/level.js';
import { levelTitle } from '../../../lower-bound/levels/level-words.js';
import { abbreviated, count, grouped } from '../../../text/count.js';
import { shareBefore } from '../../position.js';
import { fill, h, label } from '../dom.js';
import type { ChainContext, Panel, ShownLink } from '../proof/panel.js';
import { textButton } from '../widgets/controls.js';
import { explained } from './glossary-panel.js';

/** The number of levels shown at the top and at the bottom when there are many. */
const [TOP, BOTTOM] = [4, 4];

/** Parts narrower than this fraction of the bar are not labelled. */
const MIN_LABELLED_SHARE = 0.09;

/**
 * Shows the chain as a bar, with the expanded part below it, and so on down to the current link.
 * This explains how a chain of 10^192 links fits on a page.
 */
export function lengthPanel(page: ChainContext): Panel | undefined {
  if (page.subject.kind === 'given') return undefined;
  const element = h('section');
  const show = ({ level }: ShownLink): void => {
    const levels = (level.isLink ? level : level.deeper).path.slice(1);
    const bars = (some: readonly ProofLevel[]) => some.map((it) => bar(it.parent!, it.index, page));
    const hidden = levels.length - TOP - BOTTOM;
    const gap = h('p', { class: 'notes' }, `… ${hidden} more levels …`);
    fill(
      element,
      h('p', { class: 'lead' }, explained(explanation(levels))),
      hidden > 1 ? [bars(levels.slice(0, TOP)), gap, bars(levels.slice(-BOTTOM))] : bars(levels),
    );
  };
  return { name: 'length', title: 'Map of the proof', element, hasViewer: false, show };
}

function bar(lemma: ProofLevel, opened: number, { go, names }: ChainContext): HTMLElement {
  const buttons = Array.from({ length: lemma.size }, (_, i) => {
    const level = lemma.part(i);
    const [name, links] = [levelTitle(level, names), linkCount(level.links)];
    const share = shareBefore(level.links, { first: 0n, last: lemma.links });
    const [shown, unseen] = share < MIN_LABELLED_SHARE ? ['', name] : [name, ''];
    const words = [label(shown), h('span', { class: 'hidden' }, `${unseen}: ${links}`)];
    return textButton(words, () => go({ level }), {
      title: `${name}: ${links}`,
      'aria-current': i === opened && 'true',
      style: `flex-grow: ${share}`,
    });
  });
  const heading = h('span', { class: 'length' }, label(linkCount(lemma.links)));
  return h('div', { class: 'level' }, heading, h('div', { class: 'lemma-parts' }, buttons));
}

function explanation(levels: readonly ProofLevel[]): string {
  const parts = levels.reduce((sum, level) => sum + level.parent!.size, 0);
  const links = abbreviated(levels[0]?.parent?.links ?? 1n);
  return (
    `The chain has ${links} links, but there is no need to list them. It consists of nested ` +
    `lemmas: ${count(levels.length, 'level')} with ${grouped(parts)} parts lead here. ` +
    'Select a part to zoom in.'
  );
}
