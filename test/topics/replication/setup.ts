import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import type { Cluster } from '../../../src/topics/replication/protocol/cluster.js';
import type { StoryResult } from '../../../src/topics/replication/story/parse-story.js';
import { playStory } from '../../../src/topics/replication/story/play-story.js';
import { readStory } from '../../../src/topics/replication/story/read-story.js';
import { ROOT } from '../../folder.js';

export const CLUSTER: Cluster = {
  servers: 3,
  leaders: 2,
  slots: undefined,
  fill: 'no-op',
  broken: undefined,
};

export const anyCluster: fc.Arbitrary<Cluster> = fc
  .record({
    servers: fc.integer({ min: 1, max: 7 }),
    leaders: fc.integer({ min: 1, max: 3 }),
    slots: fc.constantFrom(undefined, 4),
    fill: fc.constantFrom('no-op', 'commands'),
  })
  .map((it) => ({ ...CLUSTER, ...it, leaders: Math.min(it.leaders, it.servers) }));

export const SLIDES = JSON.parse(
  readFileSync(join(ROOT, 'scenarios/replication/replicate-slides/slides.json'), 'utf8'),
);

/** Reads a story with these fields. It has three servers and no steps, unless they say more. */
export function readFields(fields: object): Promise<StoryResult> {
  const usual = { format: 'sameview/replication', version: 1, servers: 3, steps: [] };
  return readStory(JSON.stringify({ ...usual, ...fields }));
}

export async function played(fields: object) {
  const result = await readFields(fields);
  if (result.kind === 'invalid') throw new Error(result.diagnostic.message);
  return { story: result.story, ...playStory(result.story) };
}
