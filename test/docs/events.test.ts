import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EVENT_FIELDS } from '../../src/replication/trace/paxos/shapes.js';
import { RAFT_FIELDS } from '../../src/replication/trace/raft/shapes.js';

const ROWS = Object.entries({ 'replication-trace': EVENT_FIELDS, raft: RAFT_FIELDS }).flatMap(
  ([page, shapes]) => Object.entries(shapes).map(([kind, shape]) => [page, kind, shape] as const),
);

test.each(ROWS)(
  'the page %s has the event %s with all its fields',
  (page, kind, { fields, optional }) => {
    const text = readFileSync(new URL(`../../docs/how-to/${page}.md`, import.meta.url), 'utf8');
    const row = text.split('\n').find((line) => line.startsWith(`| \`${kind}\` `)) ?? '';
    const listed = [...(row.split('|')[3] ?? '').matchAll(/`(\w+)`(\??)/g)].map(
      ([, field, mark]) => [field, mark === '?'],
    );
    const own = Object.keys(fields).filter((field) => field !== 'event' && field !== 'note');
    expect(listed).toEqual(own.map((field) => [field, optional.includes(field)]));
  },
);
