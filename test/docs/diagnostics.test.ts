import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CODES } from '../../src/input/codes.js';
import { isOfTraces, refresh } from './refresh.js';

const FOLDER = new URL('../../docs/reference/diagnostics/', import.meta.url);
const PAGES = readdirSync(FOLDER).filter((file) => file !== 'README.md');
const FILE = /^```(?:text|ts|json) \S+\n[\s\S]*?^```$/gm;
const EXAMPLE = /^```console\n([\s\S]*?)^```$/m;
const COMMANDS = /^```sh\n([\s\S]*?)^```$/m;

/** What a page says of a code: its meaning, an input that triggers it, and how to mend that. */
interface Section {
  readonly code: string;
  readonly text: string;
}

function sectionsOf(page: string): readonly Section[] {
  const [, ...sections] = readFileSync(new URL(page, FOLDER), 'utf8').split(/^## /m);
  return sections.map((text) => ({ code: /`(.*)`/.exec(text)![1]!, text }));
}

const SECTIONS = PAGES.flatMap(sectionsOf);

/** These take too long, or cannot be triggered by what a person writes. */
const WITHOUT_EXAMPLE: readonly string[] = [
  'algorithm.built-in-changed',
  'algorithm.not-comparable',
  'algorithm.time',
  'algorithm.memory',
  'algorithm.exited',
  'proof.after-let',
  'proof.too-large',
  'chain.too-large',
  'view.too-large',
  'spans.too-large',
  'story.too-large',
  'replication.not-live',
  'shard.index',
  'shard.version',
  'shard.links',
  'merge.range',
  'merge.ends',
  'merge.partial',
];

test('every code has a section, which begins with its meaning', () => {
  const meanings = SECTIONS.map(({ code, text }) => {
    const meaning = text.split('\n\n')[1]!.replace(/\s+/g, ' ').replaceAll('`', '');
    return [code, meaning.replace(/\.$/, '').toLowerCase()];
  });
  const expected = Object.entries(CODES).filter(([code]) => !isOfTraces(code));
  expect(Object.fromEntries(meanings)).toEqual(
    Object.fromEntries(expected.map(([code, meaning]) => [code, meaning.toLowerCase()])),
  );
  expect(meanings).toHaveLength(expected.length);
});

test('every section has an example, which triggers its code', () => {
  const without = SECTIONS.filter(({ code, text }) => {
    const example = EXAMPLE.exec(text)?.[1] ?? '';
    return !example.replace(/\s+/g, ' ').includes(code);
  });
  expect(without.map(({ code }) => code).sort()).toEqual([...WITHOUT_EXAMPLE].sort());
});

test.each(PAGES)('the mended examples of %s have no fault', async (page) => {
  const fresh = await refresh(sectionsOf(page).map(mended).join('\n'));
  const found = fresh.split(/^## /m).flatMap((section) => {
    const output = EXAMPLE.exec(section)?.[1] ?? '';
    return Object.keys(CODES).some((code) => output.includes(`${code}:`)) ? [output] : [];
  });
  expect(found).toEqual([]);
});

/** The section with its files as they are in the end, and then the commands that read them. */
function mended({ code, text }: Section): string {
  const [before = '', example, after = ''] = text.split(EXAMPLE);
  const files = [...before.matchAll(FILE), ...after.matchAll(FILE)].join('\n');
  const isMended = after.search(FILE) >= 0;
  const commands = COMMANDS.exec(after)?.[1]?.replace(/^(?=.)/gm, '$ ');
  const shown = commands ?? (isMended ? example : undefined);
  return `## \`${code}\`\n\n${files}\n${shown ? `\`\`\`console\n${shown}\`\`\`\n` : ''}`;
}
