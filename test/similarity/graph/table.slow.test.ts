import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Failures } from '../../../src/kernel/model/model.js';
import { survey } from '../../../src/similarity/graph/survey.js';
import { runToEnd } from '../../../src/support/work.js';
import { sampled } from '../../law.js';
import { PROCESS_FAILURES } from '../../process-failures.js';

const ROOT = new URL('../../../', import.meta.url);
const text = (file: string): string => readFileSync(new URL(file, ROOT), 'utf8');

/** Without the blanks that align its columns. */
const lines = (file: string): readonly string[] =>
  text(file)
    .split('\n')
    .map((line) => line.replace(/ +/g, ' '));

function rowsIn(file: string): readonly (readonly string[])[] {
  const [, ...body] = text(`tools/data/${file}`).trim().split('\n');
  return body.map((line) => line.split(','));
}

/** n, f, rounds, shortest, facets, views, components, facets around α^0, seconds, mebibytes */
const rows = rowsIn('shortest.csv');
/** The same, with the failures before them. */
const others = rowsIn('shortest-failures.csv');

test.each([
  ['crashes', rows.map((row) => ['crash', ...row]), 0.5, 50],
  ['other failures', others, 0.7, 40],
])('recomputing the fast table rows for %s gives the stored data', (_, table, seconds, least) => {
  const quick = table.filter((row) => Number(row[9]) <= seconds);
  expect(quick.length).toBeGreaterThan(least);
  for (const row of sampled(quick)) {
    const [failures, n, f, rounds] = [
      row[0] as Failures,
      Number(row[1]),
      Number(row[2]),
      Number(row[3]),
    ] as const;
    const { shortest, facets, views, components, own } = runToEnd(
      survey({ n, f, rounds, failures }),
    );
    const found = [failures, n, f, rounds, shortest, facets, views, components, own.facets];
    expect(found.map(String)).toEqual(row.slice(0, 9));
  }
});

test('the formula for one round gives the stored shortest lengths', () => {
  const oneRound = rows.filter(([, , rounds]) => rounds === '1').map((row) => row.map(Number));
  expect(oneRound.length).toBeGreaterThan(30);
  for (const [n = 0, f = 0, , shortest] of oneRound) {
    const blocks = Math.ceil(n / Math.min(f, n - 2));
    const extra = blocks === 2 || n === 3 ? 1 : 0;
    expect([n, f, 2 * blocks + 1 + extra]).toEqual([n, f, shortest]);
  }
});

test(
  'the README shows the chain lengths for all failure models; with one crash per round, ' +
    'raising f above the number of rounds changes nothing',
  () => {
    const lengths = new Map([
      ...rows.map(
        ([n, f, rounds, shortest]) => [['crash', n, f, rounds].join(), shortest] as const,
      ),
      ...others.map(
        ([failures, n, f, rounds, shortest]) =>
          [[failures, n, f, rounds].join(), shortest] as const,
      ),
    ]);
    const shown = lines('src/similarity/README.md').filter((line) => /^(\| \d+ ){7}/.test(line));
    expect(shown).toHaveLength(3);
    for (const row of shown) {
      const [n = '', f = '', rounds = ''] = row.match(/\d+/g)!;
      const of = (failures: Failures): string => {
        const faulty = failures === 'one-per-round' && Number(f) > Number(rounds) ? rounds : f;
        return lengths.get([failures, n, faulty, rounds].join()) ?? '';
      };
      const line = `| ${[n, f, rounds, ...PROCESS_FAILURES.map(of)].join(' | ')} |`.replace(
        / +/g,
        ' ',
      );
      expect(row).toBe(line);
    }
  },
);

test(
  'in one round, the table has the same statistics for every other failure model as for ' +
    'crashes',
  () => {
    const crashes = new Map(
      rows.map(([n, f, rounds, ...rest]) => [[n, f, rounds].join(), rest.slice(0, 5)]),
    );
    for (const [failures, n, f, rounds, ...rest] of others.filter((row) => row[3] === '1'))
      expect([failures, ...rest.slice(0, 5)]).toEqual([
        failures,
        ...crashes.get([n, f, rounds].join())!,
      ]);
  },
);
