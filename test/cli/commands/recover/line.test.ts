import { describe, expect, test } from 'vitest';
import { readRun } from '../../../../src/run/format/read.js';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';
import { DOMINO } from './domino.js';

function recover(line: string, stdin: string = DOMINO) {
  return sameview(`recover ${line}`, { stdin });
}

describe('recover line', () => {
  test('says step by step which process goes back and why, and where each one ends', async () => {
    const { exit, stdout, stderr } = await recover('-');
    expect([exit, stderr]).toEqual([1, '']);
    expect(stdout.split('\n').slice(0, 6)).toEqual([
      '  1  p1 goes back to its checkpoint 1: it has crashed',
      '  2  p0 goes back to its checkpoint 1, before receiving c: p1 has undone its send',
      '  3  p1 goes back to its initial state, before receiving b: p0 has undone its send',
      '  4  p0 goes back to its initial state, before receiving a: p1 has undone its send',
      '',
      'Recovery line:',
    ]);
    expect(stdout).toContain(
      'p0  its initial state  undoes 4 of 4 events  goes back past 2 checkpoints',
    );
    expect(stdout).toContain(
      'domino effect: the rollback of others drives p0 and p1 back to their initial states.',
    );
    expect(stdout).toContain(
      'Useless checkpoints, which no consistent cut contains: p0.1, p0.2 and p1.1.',
    );
  });

  test('crashes other processes instead, or none', async () => {
    expect((await recover('- --crash p0')).stdout).toContain(
      '  1  p0 goes back to its checkpoint 2: it has crashed',
    );
    expect(await recover('- --crash p1', 'p0: a!\np1: a? []\n')).toMatchObject({
      exit: 0,
      stdout: expect.stringContaining('no propagation: nobody else'),
    });
    expect(await recover('-', 'p0: a!\np1: a?\n')).toMatchObject({
      exit: 0,
      stdout: expect.stringContaining('no crash: nobody crashes'),
    });
    expect((await recover('- --crash p0,p1 --format json')).stdout).toContain(
      '"crashed": [\n    "p0",\n    "p1"\n  ]',
    );
  });

  test('with logged messages it replays', async () => {
    const text = 'p0: [] u? a! x\np1: u! a?\n';
    expect(await recover('-', text)).toMatchObject({
      exit: 1,
      stdout: expect.stringContaining('p1 goes back to its initial state, before'),
    });
    const { exit, stdout } = await recover('- --logged u', text);
    expect(exit).toBe(0);
    expect(stdout).toContain(
      'p0 goes back to its checkpoint 1 and replays all it did: it has crashed',
    );
  });

  test('the graph is one that Graphviz reads, and what is undone is filled', async () => {
    const { stdout } = await recover('- --format dot', 'p0: [] a! x\np1: a? [the "end"]\n');
    expect(stdout).toContain('"p0.1" -> "p1.0" [label="a"];');
    expect(stdout.match(/style=filled/g)).toHaveLength(3);
    expect(stdout.split('{').length).toBe(stdout.split('}').length);
  });

  test('a run is written again as it is understood', async () => {
    const { stdout } = await recover('- --crash p0 --format run');
    expect(await readRun([Buffer.from(stdout)])).toMatchObject({ kind: 'run' });
    expect(stdout).toContain('p0: a? [] b! c? [] d! x\np1: a! b? [] c! d?\n');
  });

  test.each([
    [1, 'text'],
    [1, 'json'],
    [0, 'svg'],
    [0, 'tikz'],
    [0, 'beamer'],
    [0, 'dot'],
    [0, 'run'],
  ])('a domino effect gives exit code %i for %s', async (exit, format) => {
    expect((await recover(`- --format ${format}`)).exit).toBe(exit);
  });

  test('findings for another tool end with the verdict', async () => {
    expect((await recover('- --reporter sarif')).exit).toBe(1);
  });

  test('is what "recover" does with a file', async () => {
    expect(await recover('-')).toEqual(await recover('line -'));
  });

  refuses('recover', DOMINO, [
    ['line', "missing required argument 'file'"],
    ['- --crash p7', 'there is no process "p7": the processes are p0 and p1'],
    ['- --checkpoint-event (', 'Invalid regular expression'],
    ['- --parser (?<host>.)', 'It lacks the group (?<event>…) and (?<clock>…)'],
    ['- --logged z', 'the run has no message "z"'],
    ['- --log --execution 2', 'the log has no execution 2; its executions: 1'],
    ['- -o nowhere.mmd --format mermaid', 'Allowed choices are text, svg'],
  ]);
});

describe('pictures', () => {
  test('small runs are drawn below the words, with what is kept', async () => {
    const { stdout } = await recover('-', 'p0: [] a! x\np1: a? []\n');
    expect(stdout).toMatch(/\np0 ━━▮.*╳\n.*━━ kept\n$/s);
  });

  test('with --steps, one for what happened and one for each domino', async () => {
    const { stdout } = await recover('- --steps');
    for (const name of ['What happened', '1. p1 goes back to its', '4. p0 goes back to its'])
      expect(stdout).toContain(name);
    expect(stdout.match(/p0 [━─]/g)).toHaveLength(5);
    expect((await recover('- --steps --format tikz --standalone')).stdout).toMatch(
      /^\\documentclass.*sv cut line\]/s,
    );
  });

  test('names of hosts, and of messages that have none, are told', async () => {
    const log = 'x\nbank {"bank":1}\ny\nshop {"shop":1,"bank":1}\n';
    const { stdout } = await recover('- --log --crash bank --format svg', log);
    const texts = Array.from(stdout.matchAll(/<text.*?<\/text>/gs), ([text]) =>
      text.replace(/<[^>]*>/g, ''),
    );
    expect(texts).toEqual(['m1', 'p0', 'p1', 'message', 'crash', 'p0 is bank, p1 is shop']);
  });

  test.each(['', ' --first-process 1'])('processes may count from 1%s', async (option) => {
    const { stdout } = await recover(`- --steps --crash P1${option}`, 'P1: [] a!\nP2: a? b!P1');
    expect(stdout).toMatch(/1\. p1 goes back.*^p1 .*╳.*^p2 /ms);
    expect(stdout).not.toMatch(/p[03]/);
  });

  test('what is too large to be drawn is refused, or left out below the words', async () => {
    const n = 1501;
    const sends = Array.from({ length: n }, (_, i) => `m${i}!`).join(' ');
    const text = `p0: ${sends} x\np1: ${sends.replaceAll('!', '?')}\n`;
    expect(await recover('- --format svg', text)).toMatchObject({
      exit: 3,
      stderr: expect.stringContaining('cannot draw 1,501 messages'),
    });
    const { exit, stdout } = await recover('-', text);
    expect(exit).toBe(1);
    expect(stdout).not.toContain('▲');
  });
});

describe('a log with vector clocks', () => {
  const LOG = `=== first ===
a|{"a":1}|checkpoint 1
a|{"a":2}|send
b|{"b":1,"a":2}|receive
and something else
b|{"b":2,"a":2}|SAVED
b|{"b":3,"a":2}|down
=== second ===
a|{"a":1}|alone
`;
  const OPTIONS =
    '- --parser ^(?<host>\\w+)\\|(?<clock>.*)\\|(?<event>.*)$ --separator ' +
    '^===\\s(?<trace>.*)\\s===$';

  test('is read with any parser and separator; options say what a checkpoint is', async () => {
    const { stdout, stderr } = await recover(
      `${OPTIONS} --execution first --checkpoint-event saved|SAVED --crash-event down --format run`,
      LOG,
    );
    expect(stdout).toBe('sameview/run 1\np0 a: . m1!\np1 b: m1? [] x\n');
    expect(stderr.split('\n')).toEqual([
      '<stdin>: layout: the given expression (5 events)',
      '<stdin>: 1 event is a checkpoint: "SAVED"',
      '<stdin>: 1 line belongs to no event and was ignored: line 5 "and something else"',
      '',
    ]);
  });

  test('calls the processes as the log does', async () => {
    const { stdout } = await recover(`${OPTIONS} --execution 1 --crash a`, LOG);
    expect(stdout).toContain(
      'b goes back to its initial state, before receiving m1: a has undone its send',
    );
  });

  test('must say which of several executions is meant', async () => {
    expect(await recover(OPTIONS, LOG)).toMatchObject({
      exit: 2,
      stderr: expect.stringContaining('the log has 2 executions: first, second'),
    });
    expect((await recover(`${OPTIONS} --execution second --format run`, LOG)).stdout).toBe(
      'sameview/run 1\np0 a: .\n',
    );
  });
});
