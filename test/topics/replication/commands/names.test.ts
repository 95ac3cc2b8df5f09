import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';

const folder = sharedFolder();
const [story, trace] = [join(folder, 'story.json'), join(folder, 'trace.ndjson')];
const TITLE = 'Why p0 fails';
const BROKEN = 'replicate explore --break own-value';

beforeAll(async () => {
  const { stdout } = await sameview(`${BROKEN} --format story`);
  writeFileSync(story, JSON.stringify({ ...JSON.parse(stdout), title: TITLE }));
  await sameview(`${BROKEN} --format trace -o ${trace}`);
});

test.each([
  ...['', ' --messages all', ' --slots', ' --slots --steps'].map((it) => `replicate STORY${it}`),
  ...['', ' --messages all', ' --slots'].map((it) => `replicate trace TRACE${it}`),
  'replicate duel',
  BROKEN,
])('custom names apply to everything but the user’s title in: %s', async (line) => {
  const typed = line.replace('STORY', story).replace('TRACE', trace);
  const { stdout } = await sameview(`${typed} --format svg --process-names Ann,Bob,Cy`);
  const text = stdout.replace(/<[^>]*>/g, '').replaceAll(folder, '');
  expect(text).toContain('Ann');
  expect(text.includes(TITLE)).toBe(line.includes('STORY'));
  expect(text.replaceAll(TITLE, '')).not.toMatch(/\bp\d/);
});
