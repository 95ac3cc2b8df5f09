import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { commandsOf } from '../../src/scenario/command-line.js';
import { sameview } from '../app/cli/sameview.js';

const PICTURES = fileURLToPath(new URL('../../docs/pictures/', import.meta.url));

const PAGE = readFileSync(`${PICTURES}../draw.md`, 'utf8').replace(/\\\n */g, '');
const ABOVE_PICTURE = /^sameview draw (?<args>.*) -o (?<name>\S+)\n[^`]*```\n\n!.*\/\k<name>\)$/gm;
const IN_TABLE = /\(pictures\/(?<name>\S+)\) +\| `(?<args>.*)`/g;

/** The pictures in the gallery, each with the command that the page gives for it. */
const GALLERY = [...PAGE.matchAll(ABOVE_PICTURE), ...PAGE.matchAll(IN_TABLE)].map(({ groups }) => [
  groups!['name']!,
  `draw ${groups!['args']} --format svg`,
]);

test('the gallery has the figures of the lecture', () => {
  expect(GALLERY).toHaveLength(13);
});

test.each([
  ...GALLERY,
  ['induction.svg', 'draw -f any --format svg'],
  ['chain.svg', 'draw -n 3 -f 1 --format svg'],
  ['graph.svg', 'graph -n 3 -f 1 --format svg'],
  ['omissions.svg', "draw '0120 p0!1-p3' '0120 p3?1-p0' --format svg"],
  ['generals.svg', 'draw -n 2 -f 1 -r 1 --failures message-loss --width 700 --format svg'],
  ['commit.svg', 'draw scenarios/problems/problem-commit.chain --format svg'],
  ['uniform.svg', 'draw -n 3 -f 2 -r 2 --uniform --deadline 1 --strip 0..3 --format svg'],
  ['liars.svg', 'draw -n 3 -f 1 --failures lying --format svg'],
  ['domino.svg', 'recover scenarios/recovery/recover-domino/domino.run --format svg'],
  [
    'slots.svg',
    'replicate scenarios/replication/replicate-slides/slides.json --slots --format svg',
  ],
  ['new-leader.svg', 'replicate scenarios/replication/replicate-slides/slides.json --format svg'],
  ['backoff.svg', 'replicate simulate --trials 500 --format svg'],
  ['policies.svg', 'recover simulate --processes 8 --messages 1000 --seed 1 --format svg'],
])(
  'the picture %s is what "sameview %s" draws today (npm run docs rewrites it)',
  async (name, line) => {
    const { stdout, stderr } = await sameview(commandsOf(line)[0] ?? []);
    // A figure may show part of a proof.
    expect(stderr.replace(/^note: (this chain is unfinished|the chain has).*\n/, '')).toBe('');
    await expect(stdout).toMatchFileSnapshot(PICTURES + name);
  },
);

test('the picture counterexample.svg is what refute draws today', async () => {
  const { stdout } = await sameview('refute floodset -n 4 -f 2 -r 2 --format svg');
  await expect(stdout).toMatchFileSnapshot(`${PICTURES}counterexample.svg`);
});

test.each([
  ['graph-disconnected.svg', 'graph -n 3 -f 1 -r 2 --format svg'],
  ['lost-messages.svg', 'draw -n 3 -f 2 -r 1 --failures message-loss --strip 0..5 --format svg'],
  ['k-set.svg', "draw '01222 p0@1:p2 p1@1:p3' --format svg"],
  ['broadcast.svg', 'draw scenarios/problems/problem-broadcast.chain --format svg'],
  ['two-halves.svg', 'draw -n 2 -f 1 --failures general-omission --uniform --format svg'],
  ['three-generals.svg', 'draw -n 3 -f 1 --failures byzantine --problem broadcast --format svg'],
])('the figure %s is what "sameview %s" draws', async (name, line) => {
  const { stdout, stderr } = await sameview(commandsOf(line)[0] ?? []);
  expect(stderr).toBe('');
  await expect(stdout).toMatchFileSnapshot(`golden/${name}`);
});
