import { expect, test } from 'vitest';
import { readStory } from '../../../../src/topics/replication/story/read-story.js';

test.each([
  [{ drop: { to: 1 } }, /"campaign", .*"lose", .* or "stop-waiting"/],
  [{ crash: 'all' }, /see the schema/],
  [{ lose: { whom: 1 } }, /see the schema/],
])('the hint for the step %j lists the actions only if its own is unknown', async (step, hint) => {
  const story = { format: 'sameview/replication', version: 1, servers: 3, steps: [step] };
  expect(await readStory(JSON.stringify(story))).toMatchObject({
    diagnostic: { code: 'format.schema', hint: expect.stringMatching(hint) },
  });
});
