import { expect, test } from 'vitest';
import { legendOf } from '../../../../src/draw/layout/legend.js';
import type { Diagram } from '../../../../src/draw/model/diagram.js';
import type { Event, Run } from '../../../../src/model/events/run.js';
import { recover, withCrashes } from '../../../../src/topics/rollback-recovery/index.js';
import { recoverySlides } from '../../../../src/topics/rollback-recovery/report/picture.js';
import { stepCells } from '../../../../src/topics/rollback-recovery/report/step-cells.js';
import { draws, law, premise, slowTest } from '../../../law.js';
import { aCase } from '../runs.js';

function legendWords(...diagrams: readonly Diagram[]): readonly string[] {
  return legendOf(diagrams).map(({ words }) => words);
}

/** The application messages whose receipt is kept and whose send is not. */
function orphansOf({ events, messages }: Run, kept: readonly number[]): readonly number[] {
  const before = events.flatMap((log, p) => log.slice(0, kept[p]));
  const has = (kind: 'send' | 'receive', m: number): boolean =>
    before.some((it) => it.kind === kind && it.message === m);
  return [...messages.keys()].filter(
    (m) => !messages[m]!.control && has('receive', m) && !has('send', m),
  );
}

law([aCase], { numRuns: draws(800) })(
  'each step marks the orphans of its own cut, and only the last cut is the recovery line',
  (given) => {
    const run = withCrashes(given.run, given.crashed);
    const recovery = recover(run, given.logged);
    const { steps, pattern } = recovery;
    if (!premise(steps.length > 0)) return;
    const subject = { run, names: run.events.map((_, p) => `p${p}`) };
    const [running, crashed, ...cuts] = stepCells(subject, recovery, run).map((it) => it.diagram);
    expect(legendWords(running!)).not.toContain('crash');
    expect(legendWords(crashed!)).toContain('crash');
    expect(legendWords(running!, crashed!).join()).not.toMatch(/orphan|cut|recovery|kept|undone/);
    expect(cuts).toHaveLength(steps.length);
    const kept = run.events.map((log) => log.length);
    for (const [i, { process, to }] of steps.entries()) {
      kept[process] = pattern.states[process]![to]!.kept;
      const drawn = cuts[i]!;
      const orphans = orphansOf(run, kept);
      const marked = drawn.arrows.filter((it) => it.changed).map((it) => it.message);
      expect(new Set(marked)).toEqual(new Set(orphans));
      expect(legendWords(drawn).includes('orphan message')).toBe(orphans.length > 0);
      const isRecoveryLine = i === steps.length - 1 && drawn.cut !== undefined;
      expect(legendWords(drawn).includes('recovery line')).toBe(isRecoveryLine);
    }
  },
);

test('the last step names a message whose receipt alone is undone', () => {
  const messages = [{ from: 0, to: 1, lost: false }];
  const events: Event[][] = [[{ kind: 'send', message: 0 }], [{ kind: 'receive', message: 0 }]];
  const lastStep = (crashed: number) => {
    const run = withCrashes({ events, messages }, [crashed]);
    return stepCells({ run, names: ['p0', 'p1'] }, recover(run), run).at(-1)!.name;
  };
  expect(lastStep(1)).toMatch(/recovery line\. In transit across it: m1\.$/);
  expect(lastStep(0)).toMatch(/recovery line\.$/);
});

function dominoSlides(length: number, steps: boolean) {
  const messages = Array.from({ length }, (_, m) => ({
    from: m % 2,
    to: 1 - (m % 2),
    lost: false,
  }));
  const events = [0, 1].map((p) =>
    messages.flatMap(({ from }, message): readonly Event[] =>
      from === p
        ? [{ kind: 'send', message }]
        : [{ kind: 'receive', message }, { kind: 'checkpoint' }],
    ),
  );
  const run = withCrashes({ events, messages }, [1]);
  return recoverySlides({ run, names: ['p0', 'p1'] }, recover(run), steps);
}

slowTest('a large run gets fewer slides, because each repeats all of its messages', () => {
  expect(dominoSlides(500, false).cells).toHaveLength(2 + 4);
});

slowTest(
  'slides skip to the end of a long cascade and say so, unless all steps are asked for',
  () => {
    const slides = (steps: boolean) => dominoSlides(40, steps);
    expect(slides(false).cells).toHaveLength(2 + 31);
    expect(slides(false).notes).toEqual(['the slides skip from rollback 30 to rollback 41']);
    expect(slides(true).cells).toHaveLength(2 + 41);
    expect(slides(true).notes).toEqual([]);
  },
);
