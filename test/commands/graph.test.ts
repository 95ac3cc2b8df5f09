import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { Interrupted } from '../../src/app/cli/io.js';
import { run } from '../../src/app/cli/run.js';
import { sameview } from '../app/cli/sameview.js';
import { sharedFolder } from '../folder.js';
import { testIo } from '../io.js';
import { slowTest } from '../law.js';
import { WAIT } from '../wait.js';

const folder = sharedFolder();

describe('graph', () => {
  test('if no chain joins all-0 to all-1 inputs, it says how to export an algorithm', async () => {
    const { exit, stdout } = await sameview('graph -n 3 -f 2 --no-symmetry');
    expect(exit).toBe(0);
    expect(stdout).toMatch(/^ {2}shortest +none /m);
    expect(stdout).not.toMatch(/^Searched \d+ states before the last round\.$/m);
    expect(stdout).toMatch(/^disconnected: consensus is solvable in 2 rounds with n=3 processes /m);
    expect(stdout).toContain('sameview graph -n 3 -f 2 --export algorithm\n');
  });

  test('prints the corollaries only with --why, but always has them in JSON', async () => {
    const output = async (rest: string) => (await sameview(`graph -n 3 -f 1${rest}`)).stdout;
    expect(await output('')).not.toMatch(/randomised|approximate/);
    expect(await output(' --why')).toMatch(/randomised.*1\/9.*approximate.*1\/7/s);
    expect(JSON.parse(await output(' --json')).chance.failsOneIn).toBe(9);
  });

  test('reports how close the decisions can get in approximate agreement', async () => {
    const line = 'graph -n 2 -f 1 -r 3 --failures message-loss';
    expect((await sameview(line)).stdout).toMatch(/ε-agreement +1\/27 /);
    expect(
      JSON.parse((await sameview(`${line} --json`)).stdout).approximateAgreement,
    ).toMatchObject({
      apartOneIn: 53,
      standardValidity: { apartOneIn: 27 },
    });
  });

  test('accepts --failures clean-crash, although generate rejects it', async () => {
    const model = '-n 3 -f 1 --failures clean-crash';
    expect(JSON.parse((await sameview(`graph ${model} --json`)).stdout)).toMatchObject({
      verdict: 'disconnected',
      model: { failures: 'clean-crash' },
    });
    expect((await sameview(`generate ${model}`)).stderr).toContain('one round solves consensus');
  });

  test(
    'the JSON report has the same counts with and without symmetry reduction, and uses ' +
      'strings for very large numbers',
    async () => {
      const [renamed, each] = await Promise.all(
        ['', ' --no-symmetry'].map((rest) => sameview(`graph -n 4 -f 2 --json${rest}`)),
      );
      const { symmetry, kept, ...figures } = JSON.parse(renamed!.stdout);
      expect(symmetry).toBe('renaming');
      expect(kept.states).toBeGreaterThan(0);
      expect(JSON.parse(each!.stdout)).toMatchObject({ ...figures, symmetry: 'none' });
      expect(JSON.parse((await sameview('graph -n 8 -f 6 -r 7 --json')).stdout).facets).toBeTypeOf(
        'string',
      );
    },
  );

  test('stops at --limit, prints the counts known so far, and exits with 3', async () => {
    const { exit, stdout, stderr } = await sameview('graph -n 4 -f 2 --limit 10');
    expect(exit).toBe(3);
    expect(stdout).toMatch(/^ {2}facets +7,304 /m);
    expect(stderr).toBe('incomplete: the graph has more than 10 states (--limit)\n');
    const json = JSON.parse((await sameview('graph -n 4 -f 2 --limit 10 --json')).stdout);
    expect(json).toMatchObject({ verdict: 'incomplete', facets: 7304, views: 3856 });
  });

  test('writes nothing if an export exceeds the limit', async () => {
    const file = join(folder, 'none.dot');
    expect((await sameview(`graph -n 4 -f 2 --export dot --limit 10 -o '${file}'`)).exit).toBe(3);
    expect(() => readFileSync(file)).toThrow('ENOENT');
    expect(await sameview('graph -n 4 -f 2 --export csv --limit 10')).toMatchObject({
      exit: 3,
      stdout: '',
    });
  });

  test('estimates memory use before a long search', async () => {
    const { stderr } = await sameview('graph -n 6 -f 3 -r 3 --no-symmetry --limit 1000');
    expect(stderr).toMatch(/^about [\d,]+ states, about \d+ MB of memory$/m);
  });

  test('names the failure model and the number of values', async () => {
    const { exit, stdout } = await sameview(
      'graph -n 4 -f 2 -r 1 --failures general-omission --values 2',
    );
    expect(exit).toBe(0);
    expect(stdout).not.toContain('executions ');
    expect(stdout).toMatch(/^ {2}shortest +6 .* \(textbook chain: 28\)$/m);
    expect(stdout).toContain('up to 2 faulty processes (send and receive omissions).');
    const apart = await sameview('graph -n 3 -f 1 -r 2 --failures send-omission --values 3');
    expect(apart.stdout).toContain(
      'sameview graph -n 3 -f 1 -r 2 --failures send-omission --values 3 --export algorithm\n',
    );
  });

  slowTest(
    'the JSON report names the failure model and the number of values, and counts ' +
      'executions only for crash failures',
    async () => {
      const omitting = JSON.parse(
        (await sameview('graph -n 4 -f 2 --failures send-omission --json')).stdout,
      );
      expect(omitting).toMatchObject({
        model: { n: 4, f: 2, rounds: 2, failures: 'send-omission' },
        facets: 77832,
        symmetry: 'none',
      });
      expect(omitting).not.toHaveProperty('executions');
      const ternary = JSON.parse((await sameview('graph -n 3 -f 1 --values 3 --json')).stdout);
      expect(ternary).toMatchObject({
        verdict: 'connected',
        model: { values: 3 },
        executions: 351,
        facets: 297,
        shortest: 8,
      });
    },
  );

  test('prints no counts on reaching --limit if there is no closed formula for them', async () => {
    const [text, json] = await Promise.all(
      ['', ' --json'].map((rest) =>
        sameview(`graph -n 4 -f 2 --failures send-omission --limit 10${rest}`),
      ),
    );
    expect(text).toMatchObject({
      exit: 3,
      stdout: '',
      stderr: 'incomplete: the graph has more than 10 states (--limit)\n',
    });
    expect(JSON.parse(json!.stdout)).toEqual({
      verdict: 'incomplete',
      model: { n: 4, f: 2, rounds: 2, failures: 'send-omission' },
    });
    expect((await sameview('graph -n 20 -f 12 --failures receive-omission')).exit).toBe(3);
  });

  slowTest('is embedded in the explore page for omission failures too', async () => {
    const file = join(folder, 'omissions.html');
    expect(
      (await sameview(['explore', '-n', '4', '-f', '1', '--failures', 'send-omission', '-o', file]))
        .exit,
    ).toBe(0);
    expect(readFileSync(file, 'utf8')).toMatch(
      /"of":496,"chain":\[[\d,]+\],"shortest":\[(\d+,){9}\d+\]/,
    );
  });

  test('stops at Ctrl-C', async () => {
    const abort = new AbortController();
    abort.abort(new Interrupted());
    for (const rest of ['-r 3 --no-symmetry', '-r 2 --failures receive-omission'])
      expect((await sameview(`graph -n 6 -f 3 ${rest}`, { signal: abort.signal })).exit).toBe(130);
  });

  slowTest('shows progress on a terminal', async () => {
    const abort = new AbortController();
    const io = testIo({ stderrIsTerminal: true, signal: abort.signal });
    const searched = run('graph -n 6 -f 3 -r 3 --no-symmetry'.split(' '), io);
    const progress = /searching, [\d.]+ %, \d+ \w+ left/;
    await vi.waitUntil(() => progress.test(io.written.stderr), WAIT);
    abort.abort(new Interrupted());
    expect(await searched).toBe(130);
  });

  test.each(['dot', 'graphml', 'csv', 'dimacs'])('exports the graph as %s', async (format) => {
    const file = join(folder, `graph.${format}`);
    const { exit, stdout } = await sameview(`graph -n 3 -f 1 --export ${format} -o '${file}'`);
    expect({ exit, stdout }).toEqual({ exit: 0, stdout: '' });
    expect(readFileSync(file, 'utf8')).toContain('000');
    for (const variant of [
      '--failures general-omission --values 3',
      '--failures one-per-round --no-symmetry',
    ]) {
      const other = await sameview(`graph -n 3 -f 1 ${variant} --export ${format}`);
      expect(other.exit).toBe(0);
      expect(other.stdout).toContain('000');
    }
  });
});

describe('the figure of a graph', () => {
  const textsOf = (svg: string) =>
    [...svg.matchAll(/<text .*?<\/text>/g)].map(([it]) => it.replace(/<.*?>/g, ''));

  slowTest('is selected by the extension, unless --export or --json is given', async () => {
    const file = join(folder, 'graph.svg');
    const written = async (rest: string) => {
      expect(await sameview(`graph -n 3 -f 1 -o '${file}'${rest}`)).toMatchObject({ exit: 0 });
      return readFileSync(file, 'utf8');
    };
    expect(await written('')).toMatch(/^<svg .*has 8 links\. The whole graph has 92 dots/s);
    expect(await written(' --export dot')).toMatch(/^graph "similarity/);
    expect(JSON.parse(await written(' --json')).shortest).toBe(8);
  });

  test('says so if there is no chain, and counts the nodes that it leaves out', async () => {
    const { stdout } = await sameview('graph -n 3 -f 2 --format svg');
    expect(textsOf(stdout)).toEqual(expect.arrayContaining(['α0', 'αn', 'no chain']));
    expect(textsOf(stdout)).not.toContain('a shortest chain');
    expect(stdout).toContain('has 410 dots; only the 44 connected to');
  });

  test('respects diagram options such as --no-caption and --value-names', async () => {
    const options = '--no-caption --no-legend --first-process 1 --value-names no,yes';
    const texts = textsOf((await sameview(`graph -n 3 -f 1 --format svg ${options}`)).stdout);
    expect(texts).toEqual(expect.arrayContaining(['no', 'yes', 'p3']));
    expect(texts.join()).not.toMatch(/p0|shortest/);
  });

  test.each([
    '-n 6 -f 1',
    '-n 20 -f 18',
    '-n 8 -f 7 --failures receive-omission',
    '-n 3 -f 0 -r 21',
  ])('is rejected as too large for %s, with a hint to use --export', async (model) => {
    const { exit, stdout, stderr } = await sameview(`graph ${model} --format svg`);
    expect({ exit, stdout }).toEqual({ exit: 3, stdout: '' });
    expect(stderr).toMatch(/more than 10,000 facets.*--export dot/s);
  });
});
