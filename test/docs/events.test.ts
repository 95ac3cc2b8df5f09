import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { EVENT_FIELDS } from '../../src/topics/replication/trace/paxos/shapes.js';
import { RAFT_FIELDS } from '../../src/topics/replication/trace/raft/shapes.js';
import { ROOT } from '../folder.js';

const SECTIONS = readFileSync(`${ROOT}docs/more/logs.md`, 'utf8').split(/^## /m);

const ROWS = Object.entries({ Paxos: EVENT_FIELDS, Raft: RAFT_FIELDS }).flatMap(
  ([protocol, shapes]) =>
    Object.entries(shapes).map(([kind, shape]) => [protocol, kind, shape] as const),
);

test.each(ROWS)(
  'the section on %s lists the event %s with all its fields',
  (protocol, kind, { fields, optional }) => {
    const text = SECTIONS.find((section) => section.startsWith(`${protocol} events\n`)) ?? '';
    const row = text.split('\n').find((line) => line.startsWith(`| \`${kind}\` `)) ?? '';
    const listed = [...(row.split('|')[3] ?? '').matchAll(/`(\w+)`(\??)/g)].map(
      ([, field, mark]) => [field, mark === '?'],
    );
    const own = Object.keys(fields).filter((field) => field !== 'event' && field !== 'note');
    expect(listed).toEqual(own.map((field) => [field, optional.includes(field)]));
  },
);
