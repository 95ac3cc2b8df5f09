import { expect, test } from 'vitest';
import { PackedExecution } from '../../../../src/kernel/model/packed-execution.js';
import { withMessageToggled } from '../../../../src/model/failures/edits.js';
import { FAILURES } from '../../../../src/model/failures/failure-kinds.js';
import { hashOf, placeAt } from '../../../../src/topics/algorithms/page/place.js';

test.each(FAILURES)(
  'with %s, a click drops a message, the URL preserves that, and a second click restores it',
  (failures) => {
    const model = { n: 3, f: 1, rounds: 2, failures };
    const [run, slot] = [
      { inputs: [0, 1, 1], crashes: [] },
      { from: 0, to: 2, round: 1 },
    ];
    const place = { execution: withMessageToggled(run, slot, model), round: 1, coin: 0.25 };
    const packed = new PackedExecution(model);
    expect(packed.load(place.execution)).toBeUndefined();
    expect([packed.hears(1, 0, 1), packed.hears(2, 0, 1)]).toEqual([true, false]);
    expect(placeAt(hashOf(place), model)).toEqual(place);
    expect(withMessageToggled(place.execution, slot, model)).toEqual(run);
  },
);
