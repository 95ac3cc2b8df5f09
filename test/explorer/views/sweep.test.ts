import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { recoverySubject } from '../../../src/explorer/subject/recovery.js';
import { stepDiagram } from '../../../src/explorer/views/step-diagram.js';
import { isFall, sweepingLine } from '../../../src/explorer/views/sweep.js';
import { readRun } from '../../../src/run/format/read.js';

const DOMINO = fileURLToPath(
  new URL('../../../scenarios/recover-domino/domino.run', import.meta.url),
);

describe('the domino effect step by step', async () => {
  const result = await readRun([readFileSync(DOMINO)]);
  if (result.kind !== 'run') throw new Error('not a run');
  const page = recoverySubject(result, 'domino.run');
  if (page.kind !== 'subject' || page.subject.kind !== 'run') throw new Error('no page');
  const { subject } = page;
  const { steps, run } = subject;

  test('marks each orphan before its receiver goes back because of it', () => {
    const falls = steps.flatMap(({ kept }, i) => (isFall(steps[i - 1]?.kept, kept) ? [i] : []));
    expect(falls.length).toBe(10);
    for (const fall of falls.slice(1)) {
      const [marked, fallen] = [steps[fall - 1]!, steps[fall]!];
      expect(marked.blamed).toBe(fallen.blamed);
      const { from, to } = run.messages[marked.blamed!]!;
      const at = (p: number, kind: 'send' | 'receive'): number =>
        run.events[p]!.findIndex((it) => it.kind === kind && it.message === marked.blamed);
      expect(at(from, 'send')).toBeGreaterThanOrEqual(marked.kept[from]!);
      expect(at(to, 'receive')).toBeLessThan(marked.kept[to]!);
      expect(at(to, 'receive')).toBeGreaterThanOrEqual(fallen.kept[to]!);
    }
  });

  test('moves the recovery line only back, from where it was to where it will be', () => {
    const [from, to] = [stepDiagram(subject, 2), stepDiagram(subject, 3)];
    const columns = [0, 0.25, 0.5, 0.75, 1].map((share) =>
      sweepingLine(from, to, share).map((spot) => (typeof spot === 'string' ? spot : spot.column)),
    );
    const places = (line: typeof to.cut): readonly unknown[] =>
      line!.map((spot) => {
        if (spot === 'before') return -1;
        return spot === 'after' ? to.columns.length - 1 : spot.column;
      });
    expect(columns[0]).toEqual(places(from.cut));
    expect(columns.at(-1)).toEqual(places(to.cut));
    for (const row of [0, 1]) {
      const path = columns.map((line) => Number(line[row]));
      expect(path).toEqual(path.toSorted((a, b) => b - a));
    }
  });
});
