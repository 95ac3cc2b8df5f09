import { expect, test } from 'vitest';
import { PageSessions } from '../../tools/site/page-sessions.js';
import { ROOT } from '../folder.js';

test('"Try it here" opens a file with the page’s edits applied', () => {
  const page = new PageSessions(ROOT);
  page.of('text a.chain', '000\n~p2 000 p0@1-p2\n');
  page.of('diff a.chain', '-~p2 000 p0@1-p2\n+~p1 000 p0@1-p2\n');
  expect(page.of('console', '$ sameview check a.chain\n')).toEqual([
    { line: 'check a.chain', files: { 'a.chain': '000\n~p1 000 p0@1-p2\n' } },
  ]);
});
