import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { replicationSubject } from '../../../src/explorer/subject/replication.js';
import type { SubjectResult } from '../../../src/explorer/subject/result.js';
import type { RunStep } from '../../../src/explorer/subject/subject.js';
import { traceSubject } from '../../../src/explorer/subject/trace.js';
import { SlotGrid } from '../../../src/explorer/views/slot-grid.js';
import { slotState } from '../../../src/present/replication/slot-state.js';
import type { Server } from '../../../src/replication/protocol/server.js';
import { EVERY_FAULT, randomSchedule } from '../../../src/replication/search/schedule.js';
import { playStory } from '../../../src/replication/story/play-story.js';
import { readStory } from '../../../src/replication/story/read-story.js';
import { recordTrace } from '../../../src/replication/trace/check.js';
import { formatTrace, traceOf } from '../../../src/replication/trace/trace-of.js';
import { law } from '../../law.js';

const SLIDES = fileURLToPath(
  new URL('../../../scenarios/replicate-slides/slides.json', import.meta.url),
);

describe('the slots by servers', () => {
  test('are those of the servers after each step of the slides’ case', async () => {
    const result = await readStory([readFileSync(SLIDES)]);
    if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
    const { story } = result;
    const found = playStory(story);
    const grid = new SlotGrid(stepsOf(replicationSubject({ story, found }, 'slides.json')));
    expect(grid.earlier).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    let servers = story.start;
    expectGrid(grid, 0, servers);
    for (const [i, event] of found.events.entries()) {
      if (event.kind === 'action') servers = event.transition.servers;
      expectGrid(grid, i + 1, servers);
    }
  });

  const cluster = { servers: 4, leaders: 2, slots: 4, fill: 'no-op', broken: undefined } as const;
  law([fc.nat()], { numRuns: 60 })('can be read off the trace of a system, too', async (seed) => {
    const { events, servers } = randomSchedule({ ...EVERY_FAULT, cluster, seed });
    const trace = await recordTrace([Buffer.from(formatTrace(traceOf(cluster, events)))]);
    if (trace.kind === 'invalid') throw new Error(trace.diagnostic.message);
    const steps = stepsOf(traceSubject(trace, 'log'));
    expectGrid(new SlotGrid(steps), steps.length - 1, servers);
  });

  test('show what is learned in a step as new', () => {
    const state = { kind: 'chosen', value: 'a1' } as const;
    const step = { words: '', kept: [0], blamed: undefined };
    const grid = new SlotGrid([step, { ...step, learned: [{ server: 0, slot: 3, state }] }, step]);
    const cells = [0, 1, 2].map((i) => grid.at(i)[0]!.cells[0]);
    expect(cells).toEqual([
      { state: { kind: 'unknown' }, isNew: false },
      { state, isNew: true },
      { state, isNew: false },
    ]);
  });
});

function stepsOf(result: SubjectResult): readonly RunStep[] {
  if (result.kind !== 'subject' || result.subject.kind !== 'run') throw new Error('not a run');
  return result.subject.steps;
}

function expectGrid(grid: SlotGrid, step: number, servers: readonly Server[]): void {
  const states = grid.at(step).map(({ cells }) => cells.map(({ state }) => state));
  expect(states).toEqual(servers.map((it) => grid.slots.map((slot) => slotState(it, slot))));
}
