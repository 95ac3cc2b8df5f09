import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ROOT } from '../folder.js';
import { tool } from '../tool.js';
import { refresh } from './refresh.js';

const markdownIn = (folder: string) =>
  readdirSync(ROOT + folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md') && !file.startsWith('api'))
    .map((file) => `${folder}/${file}`);

// The transcripts next to this file cover cases that are too rare for the manual.
test.for(['README.md', ...markdownIn('docs'), ...markdownIn('test/docs/transcripts')])(
  '%s shows what its commands print today (npm run docs rewrites it)',
  async (page, context) => {
    const text = readFileSync(ROOT + page, 'utf8');
    if (/^\$ .*\.py\b/m.test(text)) tool('Python', context);
    if (/^\$ pytest /m.test(text)) tool('pytest', context);
    const fresh = await refresh(text);
    if (!process.env['UPDATE_DOCS']) expect(text).toBe(fresh);
    // Other tests update some pages at the same time, so leave unchanged ones alone.
    else if (fresh !== text) writeFileSync(ROOT + page, fresh);
  },
);
