import { expect, test } from 'vitest';
import { parseStory } from '../../../../src/topics/replication/story/parse-story.js';
import { playStory } from '../../../../src/topics/replication/story/play-story.js';
import { slowTest } from '../../../law.js';

function storyBytes(steps: readonly object[], fields: object = {}): Buffer {
  const story = { format: 'sameview/replication', version: 1, servers: 3, ...fields, steps };
  return Buffer.from(JSON.stringify(story));
}

function requests(length: number): readonly object[] {
  return Array.from({ length }, (_, i) => ({ request: `a${i + 1} x+=1`, to: 0 }));
}

/** The diagnostic for a story that cannot be read or played, if there is one. */
function rejection(bytes: Buffer): object | undefined {
  const result = parseStory(bytes);
  if (result.kind === 'invalid') return result.diagnostic;
  const { impossible } = playStory(result.story);
  return impossible && result.impossible(impossible);
}

slowTest.each([10_000, 400_000])('a story with %i steps is rejected at its steps', (length) => {
  const bytes = storyBytes(Array(length).fill({ request: 'a1 x=1', to: 0 }), { title: '"[{,\\' });
  expect(rejection(bytes)).toMatchObject({
    code: 'format.schema',
    at: { line: 1, column: bytes.indexOf('"steps":') + '"steps":'.length + 1, pointer: '/steps' },
    message: 'steps must have at most 9999 entries',
  });
});

slowTest('a story is rejected at the request that would take it over the memory limit', () => {
  expect(rejection(storyBytes(requests(9999)))).toMatchObject({
    code: 'story.too-large',
    at: { pointer: '/steps/8017' },
    message: 'this step takes the story over the memory limit of 450 MB',
  });
});

test('a story may have 9,999 steps if they keep little state', () => {
  const steps = Array.from({ length: 9999 }, (_, i) => (i % 2 ? { recover: 0 } : { crash: 0 }));
  expect(rejection(storyBytes(steps))).toBeUndefined();
});
