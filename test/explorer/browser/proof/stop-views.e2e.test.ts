import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { shownLink } from '../../../../src/explorer/browser/proof/shown-link.js';
import { sourceSubject } from '../../../../src/explorer/editing/check-source.js';
import { embeddedChain } from '../../../../src/explorer/embedded-chain.js';
import type { ChainSubject } from '../../../../src/explorer/subject/subject.js';
import type { Execution } from '../../../../src/kernel/index.js';
import { executionKey } from '../../../../src/model/notation/same-execution.js';
import { DEFAULT_NAMES } from '../../../../src/support/text/names.js';
import { stopsOf } from '../../tour/subjects.js';
import { sharedChromium } from '../chromium.js';

const chromium = sharedChromium({ reusesTabs: true });

const EXAMPLES = readdirSync('examples', { recursive: true, encoding: 'utf8' })
  .filter((path) => /^(?:slides|lemmas)\b.*\.(?:chain|proof)$/.test(path))
  .map((path) => `examples/${path}`);

async function subjectOf(path: string): Promise<ChainSubject> {
  const source = { file: path, line: '', text: readFileSync(path, 'utf8') };
  const requirements = path.endsWith('.proof') ? { model: { n: 4, f: 2, rounds: 2 } } : {};
  const result = await sourceSubject({ ...source, requirements }, new AbortController().signal);
  return (result as { subject: ChainSubject }).subject;
}

test.each(EXAMPLES)('every view compares each stop’s own executions in %s', async (path) => {
  const subject = await subjectOf(path);
  const chain = embeddedChain(subject);
  const page = { subject, chain, names: DEFAULT_NAMES, moves: undefined, go: () => undefined };
  const keyOf = ({ execution }: { execution: Execution }) =>
    executionKey(execution, chain.model.rounds);

  for (const stop of stopsOf(subject)) {
    // All views but the first draw only this comparison.
    const { before, after, isLink, comparison, row } = shownLink(page, stop.level, stop, undefined);
    if (row !== undefined && stop.rejection === undefined) {
      const own = Array.from({ length: row.size + 1 }, (_, i) => keyOf(row.execution(i)));
      expect(own, stop.title).toEqual(expect.arrayContaining([before, after].map(keyOf)));
      expect(!isLink || comparison.witnesses.length > 0, stop.title).toBe(true);
    }
  }
});

test('a statement that the chain does not take is shown as a link in every view', async () => {
  const address = await chromium.write('explore examples/slides/two-crashes.chain');
  const visit = await chromium.open(`${address}#stop=3&tab=who-knows`);
  expect(await visit.text('.link-title')).toMatch(/^Statement 2/);
  expect(await visit.text('.who-knows')).not.toMatch(/no link|1111/);

  await visit.choose('One process');
  expect(await visit.count('h3 .tag.same')).toBe(1);
  await visit.choose('Animation');
  expect(await visit.text('.motion')).not.toContain('1111');
});

test('on a phone, the Edit button leaves the verdict’s first line free', async () => {
  const address = await chromium.write('explore examples/first-steps/hurry.chain');
  const visit = await chromium.visit(address, { viewport: { width: 375, height: 667 } });
  const edit = await visit.page.locator('[href="#edit"]').boundingBox();
  const line = await visit.page.locator('.gist').boundingBox();
  expect(line!.y).toBeGreaterThanOrEqual(edit!.y + edit!.height);
});
