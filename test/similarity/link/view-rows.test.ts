import fc from 'fast-check';
import { describe, expect } from 'vitest';
import { unfold } from '../../../src/model/events/unfold.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { viewRows } from '../../../src/similarity/link/view-rows.js';
import { pairs, smallVariant } from '../../arbitraries.js';
import { law } from '../../law.js';
import { sameView } from '../../oracle/same-view.js';

describe('the table of a process’s views in both executions', () => {
  law([pairs(smallVariant), fc.nat(5)])(
    'covers every round once and marks rounds equal exactly while the views are equal',
    ({ model, a, b }, p) => {
      const process = p % model.n;
      const comparison = compare(model, a, b);
      const rows = viewRows(comparison, process, model.rounds);
      expect(
        rows.flatMap(({ from, to }) => Array.from({ length: to - from + 1 }, (_, i) => from + i)),
      ).toEqual(Array.from({ length: model.rounds }, (_, i) => i + 1));
      const isCorrect = [a, b].every(({ crashes }) =>
        crashes.every((crash) => crash.process !== process),
      );
      fc.pre(isCorrect);
      const isSame =
        a.inputs[process] === b.inputs[process] && rows.every(({ status }) => status === 'same');
      expect(isSame).toBe(sameView(unfold(a, model.rounds), unfold(b, model.rounds), process));
      expect(rows.filter(({ status }) => status === 'parts').length).toBeLessThanOrEqual(1);
    },
  );

  law([pairs(smallVariant), fc.nat(5)])(
    'diverges where a sender is heard in only one execution or sends a different message',
    ({ model, a, b }, p) => {
      const comparison = compare(model, a, b);
      for (const { status, heard, dead } of viewRows(comparison, p % model.n, model.rounds)) {
        fc.pre(dead === undefined);
        const isDifferent = heard.some((it) => it.side !== 'both' || it.differs);
        if (status === 'parts') expect(isDifferent).toBe(true);
        if (status === 'same') expect(isDifferent).toBe(false);
      }
    },
  );
});
