import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Geometry } from '../../../src/draw/layout/diagram/geometry.js';
import { METRICS } from '../../../src/draw/layout/diagram/metrics.js';
import { slice, withLetters } from '../../../src/draw/layout/diagram/panels.js';
import { layOutPicture } from '../../../src/draw/layout/lay-out-picture.js';
import { changes } from '../../../src/draw/model/changes.js';
import { describe } from '../../../src/draw/model/describe.js';
import { diagram, rowName } from '../../../src/draw/model/diagram.js';
import { single, strip } from '../../../src/draw/model/picture.js';
import { svg } from '../../../src/draw/render/svg.js';
import { text } from '../../../src/draw/render/text.js';
import { view } from '../../../src/model/events/view.js';
import { largest, law, slowTest } from '../../law.js';
import { anyRun } from '../../model/events/any-run.js';
import { run, stretch } from '../examples.js';

law([anyRun])('every message of a run is drawn once, from its sender to its receiver', (any) => {
  const { arrows } = diagram(any);
  expect(arrows.map((arrow) => arrow.message).sort((a, b) => a - b)).toEqual([
    ...any.messages.keys(),
  ]);
  for (const { message, from, to } of arrows)
    expect([from.row, to.row]).toEqual([any.messages[message]!.from, any.messages[message]!.to]);
});

law([anyRun])(
  'a message that spans panels is drawn only in those where it is sent and received',
  (any) => {
    const whole = diagram(any);
    const panels = whole.columns.map((_, column) => slice(whole, column, column + 1));
    for (const { message, from, to } of whole.arrows) {
      const parts = panels.flatMap((panel, column) =>
        panel.arrows
          .filter((part) => part.message === message)
          .map((part) => ({ ...part, column })),
      );
      expect(parts.map(({ column, cut }) => [column, cut])).toEqual(
        from.column === to.column
          ? [[from.column, undefined]]
          : [
              [from.column, 'to'],
              [to.column, 'from'],
            ],
      );
    }
  },
);

law([anyRun])('both parts of an arrow split across panels share a letter and a row', (any) => {
  const whole = diagram(any);
  const middle = Math.ceil(whole.columns.length / 2);
  const ranges = [[0, middle] as const, [middle, whole.columns.length] as const];
  const [before, after] = ranges.map(([from, to]) => slice(withLetters(whole, ranges), from, to));
  const ends = before!.arrows.flatMap((it) => (it.cut ? [[it.letter, it.to.row]] : []));
  const starts = after!.arrows.flatMap((it) => (it.cut ? [[it.letter, it.from.row]] : []));
  expect(ends).toEqual(starts);
  expect(new Set(ends.map(([letter]) => letter)).size).toBe(ends.length);
});

test('a message sent after a decision starts to the right of the decision’s box', () => {
  const geometry = new Geometry(
    diagram({
      events: [
        [
          { kind: 'decide', value: 'a long value' },
          { kind: 'send', message: 0 },
        ],
        [{ kind: 'receive', message: 0 }],
      ],
      messages: [{ from: 0, to: 1, lost: false }],
    }),
    METRICS.full,
  );
  const { at, width } = geometry.decision(geometry.diagram.marks[0]!);
  const { x } = geometry.point(geometry.diagram.arrows[0]!.from);
  expect(x).toBeGreaterThanOrEqual(at.x + width / 2);
});

law([anyRun, fc.nat()])(
  'highlighting a process highlights every message that it receives',
  (any, p) => {
    const highlight = p % any.events.length;
    const lit = new Set(
      diagram(any, { highlight }).arrows.flatMap((arrow) =>
        arrow.emphasis === 'lit' ? [arrow.message] : [],
      ),
    );
    for (const event of view(any, highlight))
      if (event.kind === 'receive') expect(lit.has(event.message)).toBe(true);
  },
);

test(
  'every message of a run in rounds is drawn: received, lost, or sent to a process that has ' +
    'crashed',
  () => {
    const { arrows, notes } = diagram(run('0101 p0@1-p3 p2@2', 3));
    const count = (fate: string) => arrows.filter((arrow) => arrow.fate === fate).length;
    expect([arrows.length, count('received'), count('lost'), count('unseen')]).toEqual([
      27, 12, 3, 12,
    ]);
    expect(notes).toEqual([]);
  },
);

test('a message to a crashed process is not drawn as lost, even if its sender crashes too', () => {
  const fates = (execution: string) =>
    diagram(run(execution, 2))
      .arrows.filter(({ to }) => to.row === 0)
      .map(({ fate }) => fate);
  expect(fates('0000 p0@1 p3@2-p0,p2')).toEqual(Array(6).fill('unseen'));
  expect(fates('0000 p0@1 p3@2-p0,p2')).toEqual(fates('0000 p0@1'));
  expect(describe(run('0000 p0@1 p3@2-p0,p2', 2))).toContain(
    'p3 crashes in round 2, and its message to p2 is lost.',
  );
});

test('a blank diagram for students to fill in shows no inputs, messages or crashes', () => {
  const { rows, arrows, marks } = diagram(run('011 p0@1', 1), { blank: true, highlight: 1 });
  expect([arrows, marks]).toEqual([[], []]);
  expect(rows.map(({ value, crash, lit, changed }) => [value, crash, lit, changed])).toEqual(
    Array(3).fill(['', undefined, undefined, false]),
  );
});

test('a message that is lost in only one of two executions is marked in both', () => {
  const [first, second] = [run('0000 p0@1-p3', 1), run('0000 p0@1:p1', 1)];
  const named = (marked: ReadonlySet<number>, of: typeof first) =>
    [...marked].map((m) => `p${of.messages[m]!.from}→p${of.messages[m]!.to}`);
  expect(named(changes(first, second).messages, first)).toEqual(['p0→p2']);
  expect(named(changes(second, first).messages, second)).toEqual(['p0→p2']);
  expect(changes(first, second).faults.size).toBe(0);
  expect([...changes(first, run('1000 p0@1-p3', 1)).values]).toEqual([0]);
});

test('a change in which message is omitted, or by which process, is marked', () => {
  const [sender, receiver, nothing] = [
    run('0000 p0!1-p3', 1),
    run('0000 p3?1-p0', 1),
    run('0000 p0!1-', 1),
  ];
  const marked = (one: typeof sender, other: typeof sender) => {
    const { messages, faults } = changes(one, other);
    return [
      [...messages].map((m) => `p${one.messages[m]!.from}→p${one.messages[m]!.to}`),
      [...faults],
    ];
  };
  expect(marked(sender, receiver)).toEqual([[], [0, 3]]);
  expect(marked(sender, nothing)).toEqual([['p0→p3'], []]);
  expect(marked(nothing, run('0000', 1))).toEqual([[], [0]]);
});

test('a process’s label marks send and receive omissions, except in a blank diagram', () => {
  const omitting = run('000 p0!1-p2 p0?1-p1 p2!1-', 1);
  expect(diagram(omitting).rows.map(rowName)).toEqual(['p0!?', 'p1', 'p2!']);
  expect(diagram(omitting, { blank: true }).rows.map(rowName)).toEqual(['p0', 'p1', 'p2']);
});

test('a diagram’s description has a sentence per omission, and shortens long lists', () => {
  const words = (execution: string) =>
    describe(run(execution, 2)).replace(/^.*?No process crashes\. ?/, '');
  expect(words('0000 p0!1 p3?2:p1')).toBe(
    'p0 omits to send to p1, p2 and p3 in round 1. p3 omits to receive from p0 and p2 in round 2.',
  );
  expect(words('0000 p2?1-')).toBe('p2 is faulty, but omits no messages.');
  expect(words('000000000 p0!1')).toBe('p0 omits to send to 8 others in round 1.');
  expect(words('0000')).toBe('');
});

slowTest('the picture of a hundred processes says how many messages it leaves out', () => {
  const picture = single({ run: run(`${'0'.repeat(100)} p3@1-p50`, 2), name: 'n = 100' });
  const { arrows } = picture.cells[0]!.diagram;
  expect(arrows.length).toBe(99);
  expect(picture.notes).toEqual([
    '19602 messages are not shown because their senders do not crash in that round',
  ]);
  expect(svg(layOutPicture(picture))).toContain('19602 messages are not shown');
});

slowTest('a run of a thousand steps is drawn in panels, with all of its messages', () => {
  const messages = Array.from({ length: 500 }, (_, m) => ({
    from: m % 2,
    to: 1 - (m % 2),
    lost: false,
  }));
  const events = [0, 1].map((p) =>
    messages.map(({ from }, message) => ({
      kind: from === p ? ('send' as const) : ('receive' as const),
      message,
    })),
  );
  const picture = single({ run: { messages, events }, name: 'ping-pong' });
  const figure = layOutPicture(picture);
  expect(figure.width).toBeLessThanOrEqual(900);
  expect(svg(figure).match(/class="sv-message sv-head"|<use/g)?.length).toBeGreaterThanOrEqual(40);
  const lines = text(picture).split('\n');
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
  expect(text(picture, { legend: false }).match(/[▼▲]/g)?.length).toBe(500);
});

slowTest.each([{ count: 200, bytes: 270_000 }, ...largest({ count: 1806, bytes: 1_620_000 })])(
  'an SVG of $count executions (n=5, f=3) reuses equal parts to stay under $bytes bytes',
  ({ count, bytes }) => {
    expect(svg(layOutPicture(strip(stretch(5, 3, count)))).length).toBeLessThan(bytes);
  },
);
