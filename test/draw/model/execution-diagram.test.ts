import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { changes } from '../../../src/draw/model/changes.js';
import { type Diagram, diagram } from '../../../src/draw/model/diagram.js';
import { executionDiagram } from '../../../src/draw/model/execution-diagram.js';
import { defaultZoom, viewportOf } from '../../../src/draw/model/viewport.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { CausalPast } from '../../../src/model/causal-past.js';
import { causalPast } from '../../../src/model/events/causal.js';
import { unfold } from '../../../src/model/events/unfold.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { linkMarks } from '../../../src/similarity/link/link-marks.js';
import { linkReason } from '../../../src/similarity/link/link-reason.js';
import { type Pair, pairs, smallVariant } from '../../arbitraries.js';
import { draws, law } from '../../law.js';

/**
 * Leaves out message numbers, which differ but are not drawn, and why a change stays hidden, which
 * a run does not know.
 */
function plain(it: Diagram): Diagram {
  return {
    ...it,
    rows: it.rows.map((row) => ({
      ...row,
      omits: row.omits && { ...row.omits, hides: undefined },
    })),
    arrows: it.arrows.map((arrow) => ({ ...arrow, message: 0, tells: undefined })),
    marks: it.marks.map((mark) => ({ ...mark, hides: undefined })),
  };
}

function drawn(
  model: Model,
  one: Execution,
  two: Execution,
  process: number,
  side: 'first' | 'second',
): Diagram {
  const comparison = compare(model, one, two);
  const shown = comparison[side];
  return executionDiagram({
    model,
    shown,
    marks: linkMarks(linkReason(comparison), model.n),
    past: new CausalPast(shown.delivery, process),
    viewport: viewportOf(comparison, defaultZoom(model)),
  });
}

/** An omission in a round after the crash of its process loses nothing: the crash does. */
const OMITS_AFTER_CRASH: [Pair, number] = [
  {
    model: { n: 5, f: 3, rounds: 2, failures: 'general-omission' },
    a: {
      inputs: [0, 0, 0, 0, 0],
      crashes: [{ process: 0, round: 1, reaches: [] }],
      omissions: [{ process: 0, round: 2, kind: 'send', peers: [1, 2, 4] }],
    },
    b: { inputs: [0, 0, 0, 0, 0], crashes: [{ process: 3, round: 1, reaches: [0, 1, 2, 4] }] },
  },
  0,
];

describe('the diagram of an execution on the page', () => {
  law([pairs(smallVariant), fc.nat(100)], { numRuns: draws(100), examples: [OMITS_AFTER_CRASH] })(
    'equals the static diagram, with the same differences and causal past highlighted',
    ({ model, a: one, b: two }, p) => {
      // A run ends when no process is left; the page goes on, so that two executions line up.
      fc.pre(one.crashes.length < model.n);
      const process = p % model.n;
      const [run, other] = [unfold(one, model.rounds), unfold(two, model.rounds)];
      const expected = diagram(run, { highlight: process, changes: changes(run, other) });
      expect(plain(drawn(model, one, two, process, 'first'))).toEqual(plain(expected));
    },
  );

  law([pairs(smallVariant), fc.nat(100)])(
    'highlights exactly the causal past',
    ({ model, a: one }, p) => {
      const process = p % model.n;
      const run = unfold(one, model.rounds);
      const past = causalPast(run, process);
      const lit = new CausalPast(compare(model, one, one).first.delivery, process);
      for (let q = 0; q < model.n; q++)
        for (let round = 1; round <= model.rounds; round++) {
          const index = run.events[q]!.findIndex(
            (event) => event.kind === 'compute' && event.round === round,
          );
          expect(lit.has(q, round)).toBe(index >= 0 && index < past[q]!);
        }
    },
  );
});
