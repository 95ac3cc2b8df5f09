import fc from 'fast-check';
import { changes } from '../../src/draw/model/changes.js';
import { type Diagram, diagram } from '../../src/draw/model/diagram.js';
import { linkDiagrams } from '../../src/draw/model/link-diagrams.js';
import { defaultZoom, viewportOf } from '../../src/draw/model/viewport.js';
import { unfold } from '../../src/model/events/unfold.js';
import { compare } from '../../src/similarity/link/comparison.js';
import { linkReason } from '../../src/similarity/link/link-reason.js';
import { stageDiagram } from '../../src/topics/rollback-recovery/report/rollback-diagram.js';
import { type Pair, pairs, smallVariant } from '../arbitraries.js';
import { anyRun } from '../model/events/any-run.js';
import { run } from './examples.js';

const ofChain = pairs(smallVariant).map(({ model: { rounds }, a, b }) =>
  diagram(unfold(b, rounds), { changes: changes(unfold(b, rounds), unfold(a, rounds)) }),
);

/** Both executions as the web page draws them. */
export function pageDiagrams({ model, a, b }: Pair, viewer?: number) {
  const comparison = compare(model, a, b);
  const viewport = viewportOf(comparison, defaultZoom(model));
  return linkDiagrams({
    comparison,
    reason: linkReason(comparison),
    viewer,
    viewport,
    messages: 'all',
  });
}

const ofLink = pairs(smallVariant).map((pair) => pageDiagrams(pair, 0)[1]);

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
