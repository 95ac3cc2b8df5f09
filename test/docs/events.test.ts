import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EVENT_FIELDS } from '../../src/replication/trace/paxos/shapes.js';
import { RAFT_FIELDS } from '../../src/replication/trace/raft/shapes.js';

const PAGE = readFileSync(new URL('../../docs/how-to/logs.md', import.meta.url), 'utf8');

const ROWS = Object.entries({ 'Multi-Paxos': EVENT_FIELDS, Raft: RAFT_FIELDS }).flatMap(
  ([protocol, shapes]) =>
    Object.entries(shapes).map(([kind, shape]) => [protocol, kind, shape] as const),
);

test.each(ROWS)(
  'the %s section lists the event %s with all its fields',
  (protocol, kind, { fields, optional }) => {
    const text = PAGE.split(/^## /m).find((section) => section.startsWith(`${protocol}\n`)) ?? '';
    const row = text.split('\n').find((line) => line.startsWith(`| \`${kind}\` `)) ?? '';
    const listed = [...(row.split('|')[3] ?? '').matchAll(/`(\w+)`(\??)/g)].map(
      ([, field, mark]) => [field, mark === '?'],
    );
    const own = Object.keys(fields).filter((field) => field !== 'event' && field !== 'note');
    expect(listed).toEqual(own.map((field) => [field, optional.includes(field)]));
  },
);
