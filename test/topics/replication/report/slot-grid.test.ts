import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { withKind } from '../../../../src/draw/output/drawable.js';
import { render } from '../../../../src/draw/output/render.js';
import { Random } from '../../../../src/support/random.js';
import { commandsOf } from '../../../../src/topics/replication/protocol/command.js';
import { newServer, type Server } from '../../../../src/topics/replication/protocol/server.js';
import { REPLICATION_FIGURES } from '../../../../src/topics/replication/report/figures/figure-kinds.js';
import { slotFrames } from '../../../../src/topics/replication/report/figures/slot-figure.js';
import type {
  SlotHistory,
  SlotStep,
} from '../../../../src/topics/replication/report/figures/slot-history.js';
import {
  changingSteps,
  PAXOS_WORDS,
  slotTables,
} from '../../../../src/topics/replication/report/slot-grid.js';
import { slotTable } from '../../../../src/topics/replication/report/story.js';
import {
  slotState,
  slotsByEvent,
  slotsByStage,
  statusText,
} from '../../../../src/topics/replication/report/story-slots.js';
import { traceSlots } from '../../../../src/topics/replication/report/trace-slots.js';
import { usedPromises } from '../../../../src/topics/replication/report/used-promises.js';
import { EVERY_FAULT } from '../../../../src/topics/replication/search/schedule.js';
import { playStory } from '../../../../src/topics/replication/story/play-story.js';
import type { Story, StoryStep } from '../../../../src/topics/replication/story/story.js';
import { traceOf } from '../../../../src/topics/replication/trace/trace-of.js';
import { draws, law, slowLaw } from '../../../law.js';
import { randomSchedule } from '../search/random-schedule.js';
import { played, SLIDES } from '../setup.js';
import { recording } from '../trace/log.js';

const cluster = { servers: 3, leaders: 2, slots: 4, fill: 'no-op', broken: undefined } as const;

describe('the slot tables', () => {
  slowLaw([fc.nat()], { numRuns: draws(40) })('match the servers’ slots at every step', (seed) => {
    const story = randomStory(seed);
    const found = playStory(story);
    const [events, stages] = [slotsByEvent(story, found, {}), slotsByStage(story, found, {})];
    for (const [i, event] of found.events.entries())
      if (event.kind === 'action') expectSlots(events, i + 1, event.transition.servers);
    expectSlots(stages, stages.steps.length - 1, found.servers);
    const standings = stages.steps.at(-1)!.standings!.map((it) => it.replace(', but not used', ''));
    expect(standings).toEqual(found.servers.map(statusText));
  });

  slowLaw([fc.nat()], { numRuns: draws(80) })(
    'name promises whose highest reports are the ones that the leader adopts',
    (seed) => {
      const story = randomStory(seed);
      const found = playStory(story);
      const used = usedPromises(story, found);
      const events = found.events
        .filter((it) => it.kind === 'action')
        .flatMap(({ transition }) => transition.events.map((event) => ({ event, transition })));
      for (const { event: proposal } of events) {
        if (proposal.kind !== 'propose') continue;
        const reports = events
          .filter(({ event }) => event.kind === 'promise' && event.ballot === proposal.ballot)
          .filter(({ event }) => used.get(event)!.servers.includes(event.server))
          .flatMap(({ event, transition }) => transition.servers[event.server]!.votes)
          .filter(({ slot, ballot }) => slot === proposal.slot && ballot < proposal.ballot);
        const adopted = proposal.why.kind === 'reported' ? proposal.why.ballot : 0;
        expect(Math.max(0, ...reports.map((it) => it.ballot))).toBe(adopted);
      }
    },
  );

  test('say which promises the leader uses, and that a framed cell is knowledge', async () => {
    const found = await played(SLIDES);
    const text = textOf(slotsByStage(found.story, found, {}), 1);
    expect(text.replaceAll('\n', ' ')).toContain('p0 uses the promises from p0 and p1');
    expect(text).toMatch(/p1 .*promised 4\n +p2 .*promised 4, but not used\n/);
    expect(text).toContain('[v] known to be chosen');
  });

  law([fc.nat()], { numRuns: draws(60) })('can also be built from a trace', async (seed) => {
    const { events, servers } = randomSchedule({ ...EVERY_FAULT, cluster, seed });
    expectSlots(await logged(traceOf(cluster, events)), events.length, servers);
  });

  test('show each stage of the textbook Multi-Paxos leader change', async () => {
    const found = await played(SLIDES);
    const history = slotsByStage(found.story, found, {});
    const { tables, columns } = slotTables(history, changingSteps(history));
    const changed = tables.map(({ rows }) => columns.filter((_, i) => rows[2]!.cells[i]!.mark));
    expect(changed.map(String)).toEqual(['', '', '14,16', '11,12', '11,12,13,14,15,16']);
    expect(tables[1]!.asked.map((i) => columns[i])).toEqual(['11', '12', '14', '16', '17…']);
  });

  test('mark the cell at which a trace is rejected', async () => {
    const events = [{ event: 'execute', server: 'b', slot: 1, value: 'x' }] as const;
    const history = await logged({ header: { servers: ['a', 'b'] }, events });
    expect(textOf(history, 1)).toContain('  a     -\n  b     [x]✓×\n');
  });

  test('mark what a step adds or removes, in frames of one size', () => {
    const removed = { words: '', learned: [{ ...held(7), state: { kind: 'unknown' } }] } as const;
    const added = { words: 'a long caption '.repeat(9), learned: [held(7)] };
    const history = historyOf(added, { words: '' }, removed);
    const rows = [0, 1, 2, 3].map((i) => / a +(.*)\n\n/.exec(textOf(history, i))![1]);
    expect(rows).toEqual(['-', 'x @1*', 'x @1', '-*']);
    expect(changingSteps(history)).toEqual([0, 1, 3]);
    const frames = slotFrames(slotTables(history, [0, 1, 3]), 400, Infinity);
    expect(new Set(frames.map(({ width, height }) => `${width} ${height}`)).size).toBe(1);
  });

  test('keep the slot that breaks a rule, however long the log is', () => {
    const step = { words: '', learned: [held(1), held(1e9)], broken: [{ server: 0, slot: 5 }] };
    const { columns } = slotTables(historyOf(step), [1], 2);
    expect(columns).toEqual(['1–4', '5', '6–999999998', '999999999', '1000000000']);
  });

  test.each(['text', 'svg', 'tikz', 'beamer'] as const)('escape commands in %s', (format) => {
    const value = { text: '\u001b[2J', svg: '<b>', tikz: '\\bye', beamer: '\\bye' }[format];
    const step = { words: value, standings: [value], learned: [held(1, value, value)] };
    const drawn = render(withKind(slotTables(historyOf(step), [1]), REPLICATION_FIGURES), {
      format,
    });
    expect(drawn).toMatch(
      { text: '[2J', svg: '&#60;b&#62;', tikz: '{}bye', beamer: '{}bye' }[format],
    );
    expect(drawn).not.toContain(value);
  });
});

function held(slot: number, value = 'x', ballot = '1') {
  return { server: 0, slot, state: { kind: 'accepted', value, ballot } } as const;
}

function historyOf(...steps: readonly SlotStep[]): SlotHistory {
  return { title: '', names: ['a'], words: PAXOS_WORDS, steps: [{ words: '' }, ...steps] };
}

function textOf(history: SlotHistory, step: number): string {
  return render(withKind(slotTables(history, [step]), REPLICATION_FIGURES), { format: 'text' });
}

async function logged({ header, events }: ReturnType<typeof traceOf>): Promise<SlotHistory> {
  return traceSlots(await recording(events, header), {});
}

/** Two leaders compete, messages overtake each other, and p2 crashes now and then. */
function randomStory(seed: number): Story {
  const [random, steps] = [new Random(seed), [] as StoryStep[]];
  const start = [0, 1, 2].map((id) => newServer(id, commandsOf(id, 2)));
  const story = { title: undefined, cluster, start, steps, isRequested: () => true };
  while (steps.length < 40) {
    const { underway, servers } = playStory(story);
    const [message, chance] = [random.shuffled(underway)[0], random.fraction()];
    if (!message || chance < 0.07) steps.push({ kind: 'campaign', server: random.below(2) });
    else if (chance < 0.12) steps.push({ kind: servers[2]!.isUp ? 'crash' : 'recover', server: 2 });
    else {
      const { kind, from, to } = message;
      const which = { kind, from, to, ...('slot' in message && { slot: message.slot }) };
      steps.push({ kind: 'deliver', which });
    }
  }
  return story;
}

function expectSlots(history: SlotHistory, step: number, servers: readonly Server[]): void {
  const { columns, tables } = slotTables(history, [step]);
  const cellsOf = (server: number) =>
    [1, 2, 3, 4].map(
      (slot) => tables[0]!.rows[server]!.cells[columns.indexOf(`${slot}`)] ?? { kind: 'unknown' },
    );
  expect(servers.map(({ id }) => cellsOf(id))).toMatchObject(
    servers.map((it) => [1, 2, 3, 4].map((slot) => slotState(it, slot))),
  );
}

const command = (request: number) => commandsOf(0, request).at(-1)!;

test('chosen, accepted and unknown slots look different', () => {
  const server = {
    ...newServer(0),
    chosen: [{ slot: 2, value: command(2) }],
    votes: [{ slot: 3, ballot: 2, value: command(3) }],
  };
  expect(slotTable([server])).toBe(
    '  slot  1  2     3\n  p0    -  [a2]  a3 @2  promised nothing\n',
  );
});

test('a table that is wider than a terminal is cut into panels', () => {
  const votes = Array.from({ length: 30 }, (_, i) => ({
    slot: i + 1,
    ballot: 1,
    value: command(i + 1),
  }));
  const lines = slotTable([{ ...newServer(0), votes }]).split('\n');
  expect(lines.every((line) => line.length <= 80)).toBe(true);
  expect(lines.filter((line) => line.startsWith('  slot'))).toHaveLength(4);
  expect(lines.join(' ').match(/@1/g)).toHaveLength(30);
});
