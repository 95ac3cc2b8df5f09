import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { assert, describe, expect, test } from 'vitest';
import {
  isRollback,
  runExcerpt,
  stepDiagram,
  sweepingLine,
} from '../../../src/app/step-page/step-diagram.js';
import type { Event } from '../../../src/model/events/run.js';
import { replicationSubject } from '../../../src/topics/replication/page/subject.js';
import { playStory } from '../../../src/topics/replication/story/play-story.js';
import { readStory } from '../../../src/topics/replication/story/read-story.js';
import { readRun } from '../../../src/topics/rollback-recovery/format/read.js';
import { recoverySubject } from '../../../src/topics/rollback-recovery/page/subject.js';
import { draws, law } from '../../law.js';

const DOMINO = 'scenarios/recovery/recover-domino/domino.run';

describe('the domino effect step by step', async () => {
  const result = await readRun([readFileSync(DOMINO)]);
  if (result.kind !== 'run') throw new Error('not a run');
  const page = recoverySubject(result, 'domino.run');
  if (page.kind !== 'subject' || page.subject.kind !== 'run') throw new Error('no page');
  const { subject } = page;
  const { steps, run } = subject;

  test('marks each orphan message before its receiver rolls back because of it', () => {
    const falls = steps.flatMap(({ kept }, i) => (isRollback(steps[i - 1]?.kept, kept) ? [i] : []));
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

  test('animates the cut only backwards, from its old to its new position', () => {
    const [from, to] = [stepDiagram(subject, 3), stepDiagram(subject, 4)];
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

test('the last step draws a message that is lost in transit as lost, not as undone', async () => {
  const result = await readRun([Buffer.from('p0: m1! [] m2?\np1: [] m1? m2! x\n')]);
  assert(result.kind === 'run');
  const page = recoverySubject(result, 'lost.run');
  assert(page.kind === 'subject' && page.subject.kind === 'run');

  expect(stepDiagram(page.subject, page.subject.steps.length - 1).arrows).toMatchObject([
    { label: 'm1', fate: 'lost', emphasis: 'plain' },
    { label: 'm2', fate: 'received', emphasis: 'muted' },
  ]);
  expect(stepDiagram(page.subject, 0).arrows[0]?.fate).toBe('received');
});

/** Requests in a row, while messages of one server come late. */
async function pageOf(requests: number) {
  const steps = Array.from({ length: requests }, (_, i) => [
    { request: `a${i + 1} x=${i}`, to: 0 },
    { deliver: { to: 1 + (i % 2) } },
  ]).flat();
  const story = {
    format: 'sameview/replication',
    version: 1,
    servers: 3,
    steps: [{ campaign: 0 }, { deliver: 'all' }, ...steps],
  };
  const result = await readStory([Buffer.from(JSON.stringify(story))]);
  if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
  const page = replicationSubject({ story: result.story, found: playStory(result.story) }, 'story');
  if (page.kind === 'invalid' || page.subject.kind !== 'run') throw new Error('no page');
  return page.subject;
}

law([fc.integer({ min: 1, max: 20 }), fc.nat(), fc.nat()], { numRuns: draws(100) })(
  'an excerpt of a run has all events between two steps and both ends of each message',
  async (requests, one, other) => {
    const { run, steps } = await pageOf(requests);
    expect(steps.length).toBeGreaterThan(2 * requests);
    const [first, last] = [one % steps.length, other % steps.length].sort((a, b) => a - b);
    const [from, to] = [steps[first!]!.kept, steps[last!]!.kept];
    const part = runExcerpt(run, from, to);
    const messages = new Set(part.run.events.flat().flatMap(messageOf));
    for (const [p, log] of run.events.entries()) {
      const own = part.run.events[p]!;
      for (const event of log.slice(from[p], to[p])) expect(own).toContain(event);
      expect(own).toEqual(log.filter((event) => own.includes(event)));
      expect(own.flatMap(messageOf)).toEqual(
        log.flatMap(messageOf).filter((message) => messages.has(message)),
      );
      const upTo = log.slice(0, to[p]).filter((event) => own.includes(event));
      expect(part.lengthsOf(to)[p]).toBe(upTo.length);
    }
  },
);

function messageOf(event: Event): readonly number[] {
  return 'message' in event ? [event.message] : [];
}
