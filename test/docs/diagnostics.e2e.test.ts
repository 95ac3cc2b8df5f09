import { describe, expect, test } from 'vitest';
import { sideOf } from '../../tools/site/diff-block.js';
import { ALL_CODES } from '../known-code.js';
import { shareScenarioWorker } from '../scenario/shared-worker.js';
import { tool } from '../tool.js';
import { block, commandsOf, FILE, PAGES, type Section, sectionsOf } from './explanations.js';
import { isOfTraces, refresh } from './refresh.js';

shareScenarioWorker();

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
  'run.too-large',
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
  const expected = Object.entries(ALL_CODES).filter(([code]) => !isOfTraces(code));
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
      Object.keys(ALL_CODES).some(
        (it) => text.includes(`${it}:`) && (it !== 'claim.unproven' || it === code),
      );
    expect(outputs.map(({ text }) => text).join('')).toMatch(/\w/);
    expect(outputs.filter(hasCode)).toEqual([]);
  });
});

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
  // Many fixes restore the page's own example, which only has to run once.
  const distinct = [...new Set(runnable)];
  const outputs = [...(await refresh(distinct.join(''))).matchAll(/^```console\n(.*?)^```$/gms)];
  return sections.map(({ code }, i) => {
    const [, output] = outputs[distinct.indexOf(runnable[i]!)]!;
    return { code, text: output!.replace(/^\$ .*\n/gm, '') };
  });
}
