import fc from 'fast-check';
import { expect } from 'vitest';
import { viewOf } from '../../../src/model/view.js';
import { processView } from '../../../src/report/chain/process-view.js';
import { anExecution, smallVariant } from '../../arbitraries.js';
import { law } from '../../law.js';
import { isUp, nestedView, sendersTo } from '../../oracle/views.js';

const any = smallVariant
  .filter(({ rounds }) => rounds < 4)
  .chain((model) => fc.tuple(fc.constant(model), anExecution(model)));

law([any])(
  'the messages and known inputs reported for a process match its full-information view',
  ([model, execution]) => {
    const allProcesses = [...execution.inputs.keys()];
    for (const process of allProcesses) {
      const { rounds } = processView(viewOf(model, execution, process), execution);
      const up = Array.from({ length: model.rounds }, (_, i) => i + 1).filter((round) =>
        isUp(execution, process, round),
      );
      expect(rounds.map(({ round }) => round)).toEqual(up);
      for (const { round, hears, misses, knows } of rounds) {
        expect(hears).toEqual(sendersTo(execution, process, round));
        expect([...hears, ...misses, process].sort()).toEqual(allProcesses);
        expect(knows.map((it) => `(p${it.process} ${it.input})`)).toEqual(
          inputsIn(nestedView(execution, process, round)),
        );
      }
    }
  },
);

/** Every input that stands in a view, once each. */
function inputsIn(view: string): readonly string[] {
  return [...new Set(view.match(/\(p\d+ \d+\)/g))].sort();
}
