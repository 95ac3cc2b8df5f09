import type { Item } from './figure.js';
import type { Geometry } from './geometry.js';
import { box, text } from './items.js';
import { type CentredBox, type Label, placeLabels } from './label-places.js';
import { measure } from './measure.js';

/** What is written at an arrow: its name, or its letter at an end that is in another panel. */
interface Writing extends Label {
  readonly content: string;
  readonly hidden: boolean | undefined;
}

/**
 * The names of the messages that are sent in a panel, and letters by which those that are cut can
 * be found in another panel.
 */
export function arrowLabels(geometry: Geometry): readonly Item[] {
  const { rows, arrows, marks } = geometry.diagram;
  if (arrows.every(({ label, cut }) => label === undefined && cut === undefined)) return [];
  const { small, dot } = geometry.metrics;
  const height = 1.1 * small;
  const stretches = arrows.map((arrow) => {
    return { from: geometry.point(arrow.from), to: geometry.tip(arrow) };
  });
  const letters = arrows.flatMap(({ letter: content = '', cut, hidden }, i): readonly Writing[] => {
    if (cut === undefined) return [];
    const width = Math.max(height, measure(content, small) + small / 2);
    return [{ arrow: stretches[i]!, content, hidden, near: cut, width, height }];
  });
  const names = arrows.flatMap(({ label: content, cut, hidden }, i): readonly Writing[] => {
    if (content === undefined || cut === 'from') return [];
    return [{ arrow: stretches[i]!, content, hidden, width: measure(content, small), height }];
  });
  const lines = rows.map((_, row) => geometry.y(row));
  const decisions = marks.filter(({ kind }) => kind === 'decide');
  const boxes = [...geometry.margins(), ...decisions.map((mark) => geometry.decision(mark))];
  const letterPlaces = placeLabels(letters, { boxes, lines, arrows: stretches });
  const heads = stretches.map(({ to }) => ({ at: to, width: 3 * dot, height: 3 * dot }));
  const taken = [...boxes, ...letterPlaces, ...heads];
  const namePlaces = placeLabels(names, { boxes: taken, lines, arrows: stretches });
  return [
    ...letters.flatMap((it, i) => written(it, letterPlaces[i]!, small)),
    ...names.flatMap((it, i) => written(it, namePlaces[i]!, small)),
  ];
}

/** A letter has a circle around it, and a name covers the lines behind it. */
function written(
  { content, hidden, near }: Writing,
  { at, width, height }: CentredBox,
  size: number,
): readonly Item[] {
  if (hidden) return [];
  return near === undefined
    ? [box(at, width, height, 2, 'paper'), text(at, 'middle', content, size, 'label')]
    : [
        box(at, width, height, height / 2, 'value', 'muted'),
        text(at, 'middle', content, size, 'value'),
      ];
}
