import fc from 'fast-check';
import { expect } from 'vitest';
import { replicationSubject } from '../../../src/explorer/subject/replication.js';
import { runExcerpt } from '../../../src/explorer/views/step-diagram.js';
import { playStory } from '../../../src/replication/story/play-story.js';
import { readStory } from '../../../src/replication/story/read-story.js';
import type { Event } from '../../../src/run/run.js';
import { law } from '../../law.js';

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

law([fc.integer({ min: 1, max: 20 }), fc.nat(), fc.nat()], { numRuns: 100 })(
  'a part of a run has all events between two steps, and its messages as a whole',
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
