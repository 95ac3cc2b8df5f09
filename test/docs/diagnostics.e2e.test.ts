import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { CODES } from '../../src/support/input/codes.js';
import { sideOf } from '../../tools/site/diff-block.js';
import { tool } from '../tool.js';
import { isOfTraces, refresh } from './refresh.js';

const FOLDER = new URL('../../src/support/input/explanations/', import.meta.url);
const PAGES = readdirSync(FOLDER).filter((file) => file !== 'README.md');
const FILE = /^```(text|ts|json|diff) (\S+)\n([\s\S]*?)^```$/gm;
const COMMANDS = /^```sh\n([\s\S]*?)^```$/gm;

/** A code's entry: its meaning, an example that triggers it, and the fix. */
interface Section {
  readonly code: string;
  readonly text: string;
}

/** The sections of a page, completed with the files and the command that its introduction gives. */
function sectionsOf(page: string): readonly Section[] {
  const [intro = '', ...sections] = readFileSync(new URL(page, FOLDER), 'utf8').split(/^## /m);
  const command = /`(sameview \w+ FILE.*?)`/.exec(intro)?.[1];
  const shared = new Map(Array.from(intro.matchAll(FILE), ([, , name, body]) => [name!, body!]));
  return sections.map((section) => {
    const names = Array.from(section.matchAll(FILE), ([, , name]) => name!);
    let text = section.replace(FILE, (whole, kind: string, name: string, body: string) =>
      shared.has(name) ? block(`${kind} ${name}`, wholeDiff(body, shared.get(name)!)) : whole,
    );
    for (const [name, body] of shared)
      if (!names.includes(name)) text += block(`text ${name}`, body);
    if (command && names[0] && commandsOf(text).length === 0)
      text += block('sh', `${command.replace('FILE', names[0])}\n`);
    return { code: /`(.*)`/.exec(text)![1]!, text };
  });
}

/** Surrounds a diff with the rest of the file, in which its fixed side must occur exactly once. */
function wholeDiff(excerpt: string, file: string): string {
  const around = file.split(sideOf(excerpt, '+'));
  if (around.length !== 2) throw new Error(`not an excerpt from the page's file:\n${excerpt}`);
  return around.map((lines) => lines.replace(/^(?=.)/gm, ' ')).join(excerpt);
}

function block(info: string, body: string): string {
  return `\`\`\`${info}\n${body}\`\`\`\n`;
}

const SECTIONS = PAGES.flatMap(sectionsOf);

/** These codes take too long to trigger, or cannot be triggered by hand-written input. */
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
  'shard.links',
  'merge.range',
  'merge.ends',
  'merge.partial',
];

test('every diagnostic code has a section that begins with its meaning', () => {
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

test('every section has an example, apart from the listed exceptions', () => {
  const without = SECTIONS.filter(({ text }) => commandsOf(text).length === 0);
  expect(without.map(({ code }) => code).sort()).toEqual([...WITHOUT_EXAMPLE].sort());
});

describe.each(PAGES)('the diagnostics page %s', (page) => {
  const sections = sectionsOf(page).filter(({ code }) => !WITHOUT_EXAMPLE.includes(code));
  const needsPython = sections.some(({ text }) => /^```\w+ \S+\.py$/m.test(text));

  test('every example triggers its code', async (context) => {
    if (needsPython) tool('Python', context);
    const outputs = await outputsOf(sections, '-', (text) => commandsOf(text)[0]);
    expect(outputs.filter(({ code, text }) => !text.includes(code))).toEqual([]);
  });

  test('no example triggers a diagnostic once its documented fix is applied', async (context) => {
    if (needsPython) tool('Python', context);
    const outputs = await outputsOf(sections, '+', (text) => {
      const [example, fixed] = commandsOf(text);
      return fixed ?? (text.includes('```diff') ? example : undefined);
    });
    // Most examples are too small to prove the bound, so that warning counts only in its section.
    const hasCode = ({ code, text }: Section) =>
      Object.keys(CODES).some(
        (it) => text.includes(`${it}:`) && (it !== 'claim.unproven' || it === code),
      );
    expect(outputs.map(({ text }) => text).join('')).toMatch(/\w/);
    expect(outputs.filter(hasCode)).toEqual([]);
  });
});

/** The commands of a section: first the example, then the fixed command if there is one. */
function commandsOf(text: string): readonly string[] {
  return Array.from(text.matchAll(COMMANDS), ([, commands]) => commands!);
}

/** Runs the sections in one folder, with one side of each diff, and returns what each prints. */
async function outputsOf(
  sections: readonly Section[],
  side: '-' | '+',
  commandsIn: (text: string) => string | undefined,
): Promise<readonly Section[]> {
  const runnable = sections.map(({ text }) => {
    const files = Array.from(text.matchAll(FILE), ([, kind, name, body = '']) => {
      const content = kind === 'diff' ? sideOf(body, side) : body;
      return content === '' ? '' : block(`text ${name}`, content);
    });
    const commands = (commandsIn(text) ?? '').replace(/^.+$/gm, (line) =>
      line.startsWith('sameview') ? `$ ${line}` : `$ ${line} || true`,
    );
    return files.join('') + block('console', commands);
  });
  const outputs = [...(await refresh(runnable.join(''))).matchAll(/^```console\n(.*?)^```$/gms)];
  return sections.map(({ code }, i) => ({ code, text: outputs[i]![1]!.replace(/^\$ .*\n/gm, '') }));
}
