import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { refuses } from '../../../commands/refuses.js';
import { emptyFolder, ROOT } from '../../../folder.js';

const SLIDES = join(ROOT, 'scenarios/replication/replicate-slides/slides.json');
const CRASH = join(ROOT, 'scenarios/replication/replicate-crash/crash.json');

const folder = emptyFolder();

describe('replicate shows a scripted Multi-Paxos execution', () => {
  test('as slot tables, one per Beamer overlay or a single one with --table', async () => {
    const slots = (options: string) => sameview(`replicate '${SLIDES}' --slots ${options}`);
    expect(new Set((await slots('--format beamer')).stdout.match(/\\only<\d+/g)).size).toBe(5);
    expect((await slots('--table 4 --process-names λ,q,r')).stdout).toMatch(/^ {2}λ .*no-op/m);
    expect((await slots('--table 6')).stderr).toContain('there are 5 tables');
  });

  test('step by step, with the slots after each step that changes them', async () => {
    const { exit, stdout } = await sameview(`replicate '${CRASH}' --steps`);
    expect(exit).toBe(0);
    expect(stdout).toContain(
      '2. p0 campaigns: begins ballot 1 for slots 1 and above\n' +
        '  slot  1\n  p0    -  campaigns, ballot 1\n',
    );
    expect(stdout).toContain('6. p0 crashes\n  slot  1\n  p0    a1 @1  down, promised 1\n');
    expect(stdout).toContain('"prepare 1" from p0 to p2 is lost\n');
  });

  test('as JSON, with the initial state, the events and the final state', async () => {
    const { stdout } = await sameview(`replicate '${SLIDES}' --format json`);
    const { verdict, before, happened, after } = JSON.parse(stdout);
    expect([verdict, before.length, happened[0].action]).toEqual([
      'safe',
      3,
      { kind: 'campaign', server: 0 },
    ]);
    expect(after[1]).toMatchObject({
      executed: 16,
      store: { x: 6, y: 9, z: 3, w: 6 },
      answers: { a6: 6, d2: 6 },
    });
  });

  test.each(['svg', 'tex'])('as a diagram in a .%s file', async (ending) => {
    const out = join(folder, `story.${ending}`);
    expect(await sameview(['replicate', SLIDES, '-o', out])).toMatchObject({ exit: 0, stdout: '' });
    expect(readFileSync(out, 'utf8')).toContain('slot 16: d2');
  });

  test.each(['text', 'svg', 'tikz', 'beamer'])(
    '--messages all draws every message as %s',
    async (format) => {
      const stdin = JSON.stringify({
        format: 'sameview/replication',
        version: 1,
        servers: 3,
        steps: [{ campaign: 0 }],
      });
      const phases = await sameview(`replicate - --format ${format}`, { stdin });
      const all = await sameview(`replicate - --format ${format} --messages all`, { stdin });
      expect(phases.stdout).toContain('prepare @1');
      expect(all).toMatchObject({
        exit: 0,
        stderr: '',
        stdout: expect.not.stringContaining('prepare @1'),
      });
    },
  );
});

refuses('replicate story', '', [
  ['', "missing required argument 'file'"],
  ['x.json --break own-value', "unknown option '--break'"],
  ['x.json --steps --format svg', '--steps requires text output'],
  ['x.json --format trace', 'Allowed choices are text, json, svg, tikz'],
]);
