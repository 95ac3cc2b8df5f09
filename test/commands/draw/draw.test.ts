import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { parseXml } from '@rgrove/parse-xml';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder } from '../../folder.js';

const folder = sharedFolder();

const drawn = async (...argv: readonly string[]): Promise<string> => {
  const { exit, stdout, stderr } = await sameview(['draw', ...argv]);
  expect({ exit, stderr }).toEqual({ exit: 0, stderr: '' });
  return stdout;
};

describe('draw shows', () => {
  test('an execution, with the number of rounds inferred or set by -f or -r', async () => {
    const rounds = async (...argv: readonly string[]) =>
      (await drawn(...argv)).split('\n')[1]?.match(/\S+ \d+/g);
    expect(await rounds('0110')).toEqual(['round 1']);
    expect(await rounds('0110 p0@2-p3')).toEqual(['round 1', 'round 2']);
    expect(await rounds('0110', '-f', '2')).toEqual(['round 1', 'round 2']);
    expect(await rounds('0110', '-r', '3')).toEqual(['round 1', 'round 2', 'round 3']);
  });

  test('why two executions are not similar', async () => {
    expect(await drawn('000', '000 p0@1')).toMatch(
      /not a link,\sbecause every correct process can distinguish/,
    );
  });

  test('omissions and non-binary inputs, inferring the weakest failure model', async () => {
    expect(await drawn('0120 p0!1-p3')).toMatch(
      /^ *0120 p0!1-p3\n.*\np0! 0 .*\n.*\np1 {2}1 .*\n.*\np2 {2}2 .*\n.*\np3 {2}0 .*!/,
    );
    expect(await drawn('0000 p0!1-p3', '0000 p3?1-p0')).toContain(
      '! omits to send   ? omits to receive\n* changed',
    );
    expect(await drawn('0000 p0!1-p3', '--format', 'svg')).toContain(
      'p0 omits to send to p3 in round 1.',
    );
  });

  test('a link of a generated chain, by its number, however long the chain is', async () => {
    expect(await drawn('-n', '3', '-f', '1', '--link', '1')).toContain(
      'α^0 ~p1 α_1^0: p0’s round-1 message to p2 is lost. Only p2 notices it, but no',
    );
    const far = await drawn('-n', '6', '-f', '4', '--link', '20000');
    expect(far).toContain('γ_19999 ~p2 γ_20000: ');
    expect(far.replaceAll('\n', ' ')).toContain('γ_20000 is a step in β^4 · restore p4');
  });

  test('one execution of a chain, a range of executions, or the whole chain', async () => {
    expect(await drawn('-n', '3', '-f', '1', '--at', '2')).toMatch(/^ +α_2\^0\n/);
    expect(
      (await drawn('-n', '3', '-f', '1', '--strip', '1..3')).match(/[αβ]_\d\^0(?! decides)/g)
        ?.length,
    ).toBe(3);
    // α^1 and α^2 each end one stage and start the next.
    expect((await drawn('-n', '3', '-f', '1')).match(/─●|[ *]X {2}│/g)?.length).toBe(18);
  });

  test('an outline of the lemmas if the chain is too long to list', async () => {
    expect(await drawn('-n', '6', '-f', '4', '--outline')).toMatch(
      /^α\^0 to α\^n +26,166 links\n├─ α\^0 to α\^1 +4,361\n/,
    );
    const { stdout, stderr } = await sameview('draw -n 100 -f 98');
    expect(stdout).toContain('4.38 · 10^191 links');
    expect(stderr).toContain('to see executions, add an option such as --strip 0..1');
  });

  test.each(['chain', 'json', 'ndjson'])(
    'a chain from a file in %s format, and checks every link',
    async (format) => {
      const chain = (await sameview(`generate -n 3 -f 1 --format ${format}`)).stdout;
      const wrong = chain.replace(/~p1|"witness":1/, format === 'chain' ? '~p2' : '"witness":2');
      const { stdout } = await sameview('draw - --link 1', { stdin: wrong });
      expect(stdout.replaceAll('\n', ' ')).toContain('p2 can distinguish the executions:');
      const whole = await sameview('draw -', { stdin: chain });
      expect(whole.stdout.match(/~p\d/g)?.length).toBe(15);
    },
  );
});

describe('formats and options', () => {
  test('the file extension selects the format', async () => {
    for (const name of ['a.svg', 'a.tex', 'a.mmd', 'a.txt'])
      await drawn('000 p0@1', '-o', join(folder, name));
    const [svg, tex, mmd, txt] = ['a.svg', 'a.tex', 'a.mmd', 'a.txt'].map((name) =>
      readFileSync(join(folder, name), 'utf8'),
    );
    expect(parseXml(svg!).root?.name).toBe('svg');
    expect(tex).toContain('\\begin{tikzpicture}');
    expect(mmd).toMatch(/^sequenceDiagram\n/);
    expect(txt).toMatch(/p0 0 {2}──X/);
    expect(readdirSync(folder).length).toBe(4);
  });

  test('handout options such as --blank, --no-labels and --scale change the diagram', async () => {
    expect(await drawn('000 p0@1', '--format', 'ascii')).toMatch(/^[\n -~]*$/);
    expect(await drawn('000 p0@1', '--lost', 'hide')).not.toMatch(/ø|◦/);
    expect(await drawn('000 p0@1', '--no-labels')).not.toMatch(/p1|round/);
    expect(await drawn('000 p0@1', '--no-values')).toMatch(/^p1 +──/m);
    expect(await drawn('000 p0@1', '--highlight', 'p2')).toContain('━━ seen by p2');
    expect(await drawn('000', '000 p0@1', '--no-marks')).not.toContain('changed');
    expect(await drawn('001 p0@1', '--blank')).toMatch(/p2 _ {2}─+\n$/);
    expect(await drawn('000', '--format', 'tikz', '--standalone')).toMatch(/^\\documentclass/);
    const [large, small] = [
      await drawn('000', '--format', 'svg', '--scale', '2'),
      await drawn('000', '--format', 'svg'),
    ];
    const width = (svg: string) => Number(/ width="([\d.]+)"/.exec(svg)?.[1]);
    expect(width(large)).toBe(2 * width(small));
    expect((await drawn('000', '111', '--width', '40')).split('\n').length).toBeGreaterThan(
      (await drawn('000', '111')).split('\n').length,
    );
  });

  test('a diagram fits the width of the terminal', async () => {
    const { stdout } = await sameview('draw -n 5 -f 1 --strip 0..9', { stdoutIsTerminal: true });
    const text = stripVTControlCharacters(stdout);
    expect(text).toMatch(/α_4\^0 +~p1 +β_4\^0\n.*β_1\^0 +~p1 +α\^1\n/s);
    expect(text).not.toMatch(/^.{81}/m);
  });
});

describe('a chain in a file that cannot be drawn is rejected', () => {
  test.each([
    [
      'draw - --at 3',
      'sameview/chain 1\nn=3 f=1 rounds=1\n000\n',
      'there is no execution 3, because the chain ends at execution 0',
    ],
    [
      'draw -',
      'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~ 000 p9@1\n',
      '<stdin>:4:7: execution.process-range',
    ],
    ['draw -', 'sameview/chain 1\nn=3 f=1 rounds=1\n', 'chain.empty'],
    ['draw -', 'hello', 'format.syntax'],
  ])('the command "%s" with the input %j reports the error "%s"', async (line, stdin, reason) => {
    expect(await sameview(line, { stdin })).toMatchObject({
      exit: 2,
      stdout: '',
      stderr: expect.stringContaining(reason),
    });
  });
});

test('a terminal shows the diagram in colour, unless NO_COLOR is set', async () => {
  const line = ['draw', '0000', '0000 p0@1-p3'];
  const { stdout } = await sameview(line, { stdoutIsTerminal: true });
  expect(stdout).toContain('\u001b[31mø\u001b[39m');
  const plain = await sameview(line, { stdoutIsTerminal: true, env: { NO_COLOR: '1' } });
  expect(stripVTControlCharacters(stdout)).toBe(plain.stdout);
});
