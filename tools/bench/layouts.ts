/*
 * `npm run bench -- layouts [TEXT]` measures the processor time that `verify` takes for the same
 * chains in each documented layout. It exits with 1 if a chain is not verified, or if the time grows
 * much faster than the chain. With TEXT, it runs only the layouts whose names contain it.
 */

import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { LAYOUTS, type Layout, linksOf } from '../../test/proof/read/layouts.js';
import { secondsOfChildren } from './measure.js';

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));

/** How many times as long a link may take in the longer chain as in the shorter one. */
const MAX_SLOWDOWN = 2;

function sameview(args: readonly string[], input = ''): string | undefined {
  const options = { input, encoding: 'utf8', maxBuffer: 1 << 28 } as const;
  const { status, stdout } = spawnSync(process.execPath, [PROGRAM, ...args], options);
  return status === 0 ? stdout : undefined;
}

function chainOf(n: number, f: number) {
  const size = ['-n', String(n), '-f', String(f)];
  return { size, links: linksOf(sameview(['generate', ...size])!) };
}

type Chain = ReturnType<typeof chainOf>;

/** Returns NaN if the chain is not verified. */
function secondsFor(layout: Layout, { size, links }: Chain): number {
  const text = layout(links).join('\n');
  const start = secondsOfChildren();
  const output = sameview(['verify', '-', ...size], text);
  return output === undefined ? Number.NaN : secondsOfChildren() - start;
}

const [short, medium, long] = [chainOf(4, 2), chainOf(5, 3), chainOf(6, 4)];

/** These layouts are read as statements, which are limited to 10,000 steps. */
const STATEMENTS = ['pieces', 'definitions'];

for (const [name, layout] of Object.entries(LAYOUTS)) {
  if (!name.includes(process.argv[2] ?? '')) continue;

  const chains = STATEMENTS.includes(name) ? [short, medium] : [medium, long];
  const runs = chains.map((chain) => ({
    links: chain.links.length,
    seconds: secondsFor(layout, chain),
  }));
  const [shorter, longer] = runs.map(({ links, seconds }) => seconds / links);
  const isLinear = longer! <= MAX_SLOWDOWN * shorter!;

  const times = runs.map(({ links, seconds }) => `${links} links ${seconds.toFixed(2)} s`);
  console.log(`${name.padEnd(38)}${times.join(', ')}${isLinear ? '' : '  FAILED'}`);
  if (!isLinear) process.exitCode = 1;
}
