import fc from 'fast-check';
import type { Item, Point, SimpleItem } from '../../src/draw/layout/figure.js';
import { moved } from '../../src/draw/layout/plane.js';
import { changes } from '../../src/draw/model/changes.js';
import { type Diagram, diagram } from '../../src/draw/model/diagram.js';
import { unfold } from '../../src/model/events/unfold.js';
import { linkPicture } from '../../src/report/figure-content/chain-picture.js';
import { stageDiagram } from '../../src/topics/rollback-recovery/report/rollback-diagram.js';
import { pairs, smallVariant } from '../arbitraries.js';
import { anyRun } from '../model/events/any-run.js';
import { run } from './examples.js';

const ofChain = pairs(smallVariant).map(({ model: { rounds }, a, b }) =>
  diagram(unfold(b, rounds), { changes: changes(unfold(b, rounds), unfold(a, rounds)) }),
);

const ofLink = pairs(smallVariant).map(({ model, a, b }) => {
  const relation = { kind: 'different', witness: 0 } as const;
  return linkPicture({ model, executions: [a, b], names: ['a', 'b'], relation }).cells[1]!.diagram;
});

const ofCrowd = fc
  .tuple(fc.integer({ min: 7, max: 45 }), fc.nat(), fc.constantFrom('@', '!', '?'))
  .map(([n, peer, sign]) =>
    diagram(run(`${'0'.repeat(n)} p0${sign}1-p${1 + (peer % (n - 1))}`, 1)),
  );

const ofRollback = anyRun.map((it) =>
  stageDiagram(it, { kept: it.events.map((log) => Math.ceil(log.length / 2)) }),
);

/** A diagram of a chain, a link, many processes, an event log or a rollback. */
export const anyDiagram: fc.Arbitrary<Diagram> = fc.oneof(
  ofChain,
  ofLink,
  ofCrowd,
  anyRun.map((it) => diagram(it)),
  ofRollback,
);

/** The items in drawing order, with absolute coordinates. */
export function flattened(items: readonly Item[], origin = { x: 0, y: 0 }): readonly SimpleItem[] {
  const placed = (point: Point) => moved(point, origin.x, origin.y);
  return items.flatMap((it) => {
    if (it.kind === 'group') return flattened(it.items, placed(it.at));
    return it.kind === 'line'
      ? { ...it, from: placed(it.from), to: placed(it.to) }
      : { ...it, at: placed(it.at) };
  });
}
