import { expect, test } from 'vitest';
import { runToEnd } from '../../../../../src/support/work.js';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import {
  modelWith,
  type Setting,
} from '../../../../../src/topics/algorithms/algorithm/setting-model.js';
import { MergedSearches } from '../../../../../src/topics/algorithms/analyses/stages/merged.js';
import { CoveringHistories } from '../../../../../src/topics/algorithms/engine/plain-runs/covering-histories.js';
import { guarded } from '../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { Simulator } from '../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../../../../src/topics/algorithms/engine/search/extent.js';

test.each([
  ['floodset', 'symmetric', { n: 4, f: 2 }],
  ['floodset', 'states', { n: 4, f: 2 }],
  ['early-floodset', 'states', { n: 3, f: 1, failures: 'general-omission' }],
  ['eig', 'histories', { n: 4, f: 1 }],
  ['phase-king', 'states', { n: 5, f: 1, failures: 'byzantine' }],
] as const)(
  'the message histories replayed to confirm a proof of %s (%s search) cover every ' +
    'transition, and can all occur',
  (name, kind, setting: Setting) => {
    const algorithm = guarded(bundled.get(name)!);
    const model = modelWith(setting, algorithm.rounds(setting.n, setting.f));
    const simulator = new Simulator(algorithm, model, undefined, {});
    const problem = { properties: [], agreement: 1, validity: 'proposed' } as const;
    const searches = new MergedSearches({ simulator, problem });
    runToEnd(
      searches.run({
        kind: 'merged',
        role: 'required',
        tables: kind,
        limits: limitsFor(),
        isForced: true,
      }),
    );
    const tables = searches.passed!.recorded;
    const all = [...new Array(tables.rows).keys()].filter((row) => tables.stepIn(row));
    const covering = new CoveringHistories(tables);
    const taken = new Set<number>();
    for (const { process, input, rows } of covering) {
      const { size } = taken;
      let local = tables.begin(process, input);
      for (const [i, row] of rows.entries()) {
        const { source, round, result } = tables.stepIn(row)!;
        expect([source, round]).toEqual([
          tables.afterSending(tables.send(local, process, i + 1)),
          i + 1,
        ]);
        if (!tables.isAnonymous) expect(tables.messageInRow(row, process)).toBe(0);
        local = result;
        taken.add(row);
      }
      expect([rows.length, taken.size > size]).toEqual([model.rounds, true]);
    }
    expect(all.length).toBeGreaterThan(20);
    expect([taken.size, covering.covered, covering.total]).toEqual([
      all.length,
      all.length,
      all.length,
    ]);
  },
);
