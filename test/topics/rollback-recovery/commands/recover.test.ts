import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { refuses } from '../../../commands/refuses.js';
import { ROOT } from '../../../folder.js';
import { slowTest } from '../../../law.js';

/** Two processes that drive each other back to their initial states. */
const DOMINO = `p0: a? [] b! c? [] d!
p1: a! b? [] c! d? x
`;

function recover(line: string, stdin: string = DOMINO) {
  return sameview(`recover ${line}`, { stdin });
}

describe('process and checkpoint names in textbook style', () => {
  const BOOK = 'Pi: [Ci0] *m! a! [C1.1] [last] x\nPj: [Cj0] *m? a? [Cj1] [last]\n';

  slowTest.each([
    ['cut - Ci0 Cj1', 'cut - Pi.1 Pj.2'],
    ['cut - C1.1 Pj.last', 'cut - p0.2 p1.3'],
    ['zigzag - Ci0 p1.Cj1', 'zigzag - Pi.1 Pj.2'],
    ['- --logged *m', '- --logged m'],
    ['- --process-names λ,q --crash q', '- --process-names λ,q --crash Pj'],
  ])('"%s" gives the same result as "%s"', async (line, numbered) => {
    const { exit, stdout } = await recover(numbered, BOOK);
    expect(exit).toBeLessThan(2);
    expect(await recover(line, BOOK)).toMatchObject({ exit, stdout });
  });

  slowTest('a label that several checkpoints have is rejected', async () => {
    const { exit, stderr } = await recover('cut - last', BOOK);
    expect([exit, stderr]).toEqual([2, expect.stringContaining('write one of Pi.3 and Pj.3')]);
  });

  test('p0.1 means p0’s checkpoint 1, even if another checkpoint is labelled p0.1', async () => {
    const { stdout } = await recover('cut - p0.1', 'p0: [p0.0] . [p0.1]');
    expect(stdout).toContain('p0 at checkpoint 1 (p0.0)');
  });

  test('checkpoints are listed with their labels', async () => {
    expect((await recover('-', BOOK)).stdout).toContain('discarded: Pi.0, Pi.1 (Ci0), Pi.2 (C1.1)');
  });

  test('a process whose name contains a comma can crash', async () => {
    const { stdout } = await recover('- --crash a,b', 'p0 a,b: []');
    expect(stdout).toContain('a,b rolls back');
  });

  slowTest('check recognises such a file as a rollback-recovery run, not a chain', async () => {
    expect((await sameview('check -', { stdin: BOOK })).stdout).toContain('this is a run');
  });
});

describe('recover line', () => {
  test('--crash selects which processes crash, and a run may have no crash', async () => {
    expect((await recover('- --crash p0')).stdout).toContain(
      '  1  p0 rolls back to checkpoint 2 because it crashed',
    );
    expect(await recover('-', 'p0: a!\np1: a?\n')).toMatchObject({
      exit: 0,
      stdout: expect.stringContaining('no crash: no process crashes'),
    });
    expect((await recover('- --crash p0,p1 --format json')).stdout).toContain(
      '"crashed": [\n    "p0",\n    "p1"\n  ]',
    );
  });

  test.each([
    ['', 'domino effect: cascading rollbacks force p0 and p1 back to their initial checkpoints'],
    ['--format json', '"verdict": "domino"'],
    ['--format svg', 'Domino effect: p0 and p1 lose all their work'],
    ['--reporter github', 'line=2,col=11,title=recovery.domino'],
  ])('a rollback to initial checkpoints is a domino effect: %s', async (options, words) => {
    const { stdout } = await recover(`- ${options}`.trim(), DOMINO.replaceAll(':', ': []'));
    expect(stdout).toContain(words);
  });

  test('with --logged, a process replays its logged messages after rolling back', async () => {
    const text = 'p0: [] u? a! x\np1: u! a?\n';
    const { exit, stdout } = await recover('- --logged u', text);
    expect(exit).toBe(0);
    expect(stdout).toContain(
      'p0 rolls back to checkpoint 1 (replaying all later events) because it crashed',
    );
  });

  test('--format dot writes a Graphviz graph with the undone intervals filled', async () => {
    const { stdout } = await recover('- --format dot', 'p0: [] a! x\np1: a? [the "end"]\n');
    expect(stdout).toContain('"p0.1" -> "p1.0" [label="a"];');
    expect(stdout.match(/style=filled/g)).toHaveLength(3);
    expect(stdout.split('{').length).toBe(stdout.split('}').length);
  });

  test('--format run writes the parsed run back, with the crash from --crash', async () => {
    const { stdout } = await recover('- --crash p0 --format run');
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
  ])('a domino effect gives exit code %i with --format %s', async (exit, format) => {
    expect((await recover(`- --format ${format}`)).exit).toBe(exit);
  });

  test('with --reporter sarif, a domino effect still exits with 1', async () => {
    expect((await recover('- --reporter sarif')).exit).toBe(1);
  });

  refuses('recover', DOMINO, [
    ['line', "missing required argument 'files'"],
    ['- --crash p7', 'there is no process "p7": the processes are p0 and p1'],
    ['- --checkpoint-event (', 'Invalid regular expression'],
    ['- --parser (?<host>.)', 'It must contain the group (?<event>…) and (?<clock>…)'],
    ['- --logged z', 'the run has no message "z"'],
    ['- --log --execution 2', 'the log has no execution 2; available executions: 1'],
    ['- -o nowhere.mmd --format mermaid', 'Allowed choices are text, svg'],
  ]);
});

describe('recovery diagrams', () => {
  test('--steps draws the run, the crash, and then one diagram per rollback', async () => {
    const { stdout } = await recover('- --steps');
    for (const name of [
      'What happened',
      'p1 crashes',
      '1. p1 rolls back to checkpoint 1',
      '4. p0 rolls back to its',
    ])
      expect(stdout).toContain(name);
    expect(stdout.match(/p0 [━─║]/g)).toHaveLength(6);
    expect((await recover('- --steps --format tikz --standalone')).stdout).toMatch(
      /^\\documentclass.*sv cut line\]/s,
    );
  });

  /** The texts in a figure, without their markup. */
  async function textsIn(line: string, stdin?: string): Promise<readonly string[]> {
    const { stdout } = await recover(`${line} --format svg`, stdin);
    return Array.from(stdout.matchAll(/<text.*?<\/text>/gs), ([it]) => it.replace(/<[^>]*>/g, ''));
  }

  test.each(['', '--width 345pt'])(
    'a single diagram shows the recovery line, the orphans and the numbered rollbacks %s',
    async (width) => {
      const texts = await textsIn(
        `'${join(ROOT, 'scenarios/recovery/recover-domino/domino.run')}' ${width}`,
      );
      expect(texts[0]).toBe('Domino effect: p0 and p1 lose all their work');
      expect(texts.filter((it) => it === 'p0')).toHaveLength(1);
      expect(texts).toEqual(
        expect.arrayContaining(Array.from({ length: 10 }, (_, i) => `${i + 1}`)),
      );
      expect(texts).toEqual(expect.arrayContaining(['recovery line', 'orphan message']));
      expect(texts.join(' ')).toContain('This makes it an orphan, so p0 must roll back');
    },
  );

  test('a solution numbers the checkpoints as its question does', async () => {
    const numbersIn = async (options: string) => {
      const { stdout } = await recover(`- --format svg ${options}`);
      return Array.from(stdout.matchAll(/class="sv-label"[^>]*>(\d+)</g), ([, it]) => it);
    };
    expect(await numbersIn('--question')).toEqual(['1', '2', '1']);
    expect(await numbersIn('')).toEqual(['1', '2', '1']);
    expect((await textsIn('-', 'p0: [] . [] . x')).join(' ')).toContain(
      'p0 crashes, and rollback 1 takes it to checkpoint 2.',
    );
  });

  test.each(['', '--steps'])('slides end with the recovery line %s', async (option) => {
    const { stdout } = await recover(`- --format beamer --width 300pt ${option}`);
    const legends = stdout
      .split('\\only<')
      .slice(1)
      .map((it) => it.match(/(?<=\{)(?:crash|orphan message|cut|recovery line)(?=\})/g) ?? []);
    const rollback = ['crash', 'orphan message', 'cut'];
    expect(legends).toEqual([
      [],
      ['crash'],
      rollback,
      rollback,
      rollback,
      ['crash', 'recovery line'],
    ]);
  });

  test('a wrapped diagram draws the recovery line once, and marks the continuation', async () => {
    const line = '- --width 160 --no-legend';
    const { stdout } = await recover(`${line} --format svg`);
    expect(stdout.match(/class="sv-cut"/g)).toHaveLength(3);
    expect((await textsIn(line)).join(' ')).toContain('continued from above');
  });

  const LOG = 'x\nbank {"bank":1}\ny\nshop {"shop":1,"bank":1}\n';

  slowTest.each(['text', 'svg', 'tikz', 'beamer'])(
    '%s shows a log’s host names',
    async (format) => {
      for (const options of ['', '--steps', '--process-names bank,shop', '--first-process 1']) {
        const { stdout } = await recover(`- --log --crash bank --format ${format} ${options}`, LOG);
        expect(stdout).toMatch(/^shop [─━║]|>shop<|\{shop\}/m);
        expect(stdout).not.toMatch(/\bp_?\{?\d|is bank/);
      }
    },
  );

  test('if a figure renames a log’s host, it adds a note such as "q is bank"', async () => {
    expect(await textsIn('- --log --process-names q,shop', LOG)).toContain('q is bank');
    const long = 'b'.repeat(25);
    expect(await textsIn('- --log', LOG.replaceAll('bank', long))).toContain(`p0 is ${long}`);
  });

  test.each(['', ' --first-process 1'])('processes can be numbered from 1%s', async (option) => {
    const { stdout } = await recover(`- --steps --crash P1${option}`, 'P1: [] a!\nP2: a? b!P1');
    expect(stdout).toMatch(/1\. p1 rolls back.*^p1 .*─X.*^p2 /ms);
    expect(stdout).not.toMatch(/p[03]/);
  });

  slowTest('a run too large to draw is rejected for SVG, and gets no diagram in text', async () => {
    const n = 1501;
    const sends = Array.from({ length: n }, (_, i) => `m${i}!`).join(' ');
    const text = `p0: ${sends} x\np1: ${sends.replaceAll('!', '?')}\n`;
    expect(await recover('- --format svg', text)).toMatchObject({
      exit: 3,
      stderr: expect.stringContaining('cannot draw 1,501 messages'),
    });
    const { exit, stdout } = await recover('-', text);
    expect(exit).toBe(0);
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

  test('is read with a custom parser, separator and checkpoint pattern', async () => {
    const { stdout, stderr } = await recover(
      `${OPTIONS} --execution first --checkpoint-event saved|SAVED --crash-event down --format run`,
      LOG,
    );
    expect(stdout).toBe('sameview/run 1\np0 a: . m1!\np1 b: m1? [] x\n');
    expect(stderr.split('\n')).toEqual([
      '<stdin>: layout: the given expression (5 events)',
      '<stdin>: found 1 checkpoint event: "SAVED"',
      '<stdin>: ignored 1 line outside any event: line 5 "and something else"',
      '',
    ]);
  });
});

const judged = (line: string) => sameview(`recover cut ${line}`, { stdin: DOMINO });

test('recover cut uses the current state of a process that has no listed checkpoint', async () => {
  expect(await judged('- p1.1')).toMatchObject({
    exit: 1,
    stdout: expect.stringContaining('p0 at its current state and p1 at checkpoint 1'),
  });
});

refuses('recover cut', DOMINO, [
  ['-', "missing required argument 'checkpoints'"],
  ['- p0', '"p0" is not a checkpoint'],
  ['- p7.1', 'there is no process "p7"'],
  ['- p0.3', 'there is no checkpoint p0.3: p0 has 2 checkpoints'],
  ['- p1.1 p1.1 p0.1 p0.2', '"p0.1" and "p0.2" are checkpoints of the same process'],
  ['- p0.1 --format svg', 'Allowed choices are text, json'],
]);

const listed = (line: string) => sameview(`recover zigzag ${line}`, { stdin: DOMINO });

test('a checkpoint on a zigzag cycle is reported as being in no consistent cut', async () => {
  expect(await listed('- p0.1 --limit 2')).toEqual({
    exit: 1,
    stdout:
      '2 zigzag cycles through p0.1, so it is useless: no consistent cut contains it\n' +
      '  b a\n  d c b a\n',
    stderr: '',
  });
});

test('recover zigzag lists at most --limit paths between two checkpoints', async () => {
  expect((await listed('- p0.0 p1.1 --limit 1')).stdout).toMatch(
    /^more than 1 zigzag path from p0\.0 to p1\.1, so no consistent cut .* both\n.*\n {2}…\n$/,
  );
  const { stdout } = await listed('- p0.0 p1.1 --limit 1 --format json');
  expect(JSON.parse(stdout)).toMatchObject({ paths: [['b']], complete: false });
});

test('recover zigzag exits with 0 if there is no zigzag path or cycle', async () => {
  expect(await listed('- p0.1 p1.0')).toMatchObject({
    exit: 0,
    stdout: 'no zigzag path from p0.1 to p1.0\n',
  });
  expect(await listed('- p0.0')).toMatchObject({
    exit: 0,
    stdout: 'no zigzag cycle through p0.0, so it is useful: some consistent cut contains it\n',
  });
});

refuses('recover zigzag', DOMINO, [
  ['-', "missing required argument 'checkpoints'"],
  ['- p0.1 p0.2 p1.1', 'at most two checkpoints'],
  ['- p0.1 --format dot', 'Allowed choices are text, json'],
]);

const simulate = (line: string) => sameview(`recover simulate ${line}`);

test('recover simulate writes the run of one policy, including marker messages', async () => {
  const { stdout } = await simulate(
    '--processes 3 --messages 20 --interval 3 --policy coordinated --format run',
  );
  expect(stdout).toMatch(/\[\] \*m\d+! \*m\d+!/);
});

test('a different --seed gives a different simulated run', async () => {
  const line = '--messages 20 --policy uncoordinated --format run';
  expect(await simulate(`${line} --seed 2`)).not.toEqual(await simulate(line));
});

test('a simulation can have a single process', async () => {
  expect((await simulate('--processes 1 --format json')).exit).toBe(0);
});

test('the SVG that compares checkpointing policies plots every simulated crash', async () => {
  const { stdout } = await simulate(
    '--messages 100 --crashes 30 --policy coordinated,index-based --format svg',
  );
  expect(stdout).toMatch(/^<svg .*Work lost in a crash/s);
  expect(stdout.match(/<circle|class="sv-blank/g)?.length).toBe(60);
});

refuses('recover simulate', '', [
  ['--policy best', 'Unknown policy best.'],
  ['--processes 1001', 'It must be from 1 to 1000.'],
  ['--interval 0', 'It must be from 1 to'],
  ['--format run', 'choose one with --policy'],
  ['--format dot', 'Allowed choices are text, svg, json, run'],
]);

test('a log’s events are counted as it has them, and its messages get their lines', async () => {
  const log = 'a {"a":1} asks both\nb {"a":1,"b":1} is asked\nc {"a":1,"c":1} is asked\n';
  const { stdout } = await recover('- --log --crash a', log);
  expect(stdout).toContain('undoing 3 of 3 logged events');
  expect(stdout).toMatch(/c rolls back to its initial state .* from line 1 to line 3\)/);
});

describe('figures for a lecture', () => {
  const RUN =
    'p0: [C_{0,0}] a! b? [C_{0,1}] c! d? [C_{0,2}] m_{1,2}! x\n' +
    'p1: [C_{1,0}] a? [C_{1,1}] b! c? [p0.saved] d! m_{1,2}?\n';

  test.each(['', ' --question', ' --steps'])(
    'five messages fit one row in TikZ%s',
    async (flag) => {
      const { stdout } = await recover(`- --format tikz${flag}`, RUN.replace('p0.saved', 'C'));
      expect(stdout).toContain('$m_{1,2}$');
      expect(stdout).not.toContain('continued');
    },
  );

  test.each(['text', 'svg', 'tikz', 'beamer'])(
    'the question in %s has no answer',
    async (format) => {
      const { exit, stdout } = await recover(`- --question --format ${format}`);
      expect([exit, stdout]).toEqual([0, expect.stringContaining('Where is the recovery line?')]);
      expect(stdout).not.toMatch(/domino|orphan|undone|rolls? ?back/i);
    },
  );

  test.each(['--json', '--format dot', '--steps'])('--question rejects %s', async (flag) => {
    expect((await recover(`- --question ${flag}`)).exit).toBe(2);
  });

  test('processes are renamed, but labels are not', async () => {
    const { stdout } = await recover('- --steps --process-names A,B', RUN);
    expect(stdout).toContain('B rolls back to checkpoint 3 (p0.saved)');
    expect(stdout).not.toMatch(/A\.saved|p1/);
  });

  test.each(['text', 'svg', 'tikz'])('names are applied exactly once in %s', async (format) => {
    const line = `- --first-process 1 --value-names retreat,attack --format ${format}`;
    const { stdout } = await recover(line, 'p0: =0 a! x\np1: =1 a?');
    expect(stdout).toContain('attack');
    expect(stdout).not.toMatch(/\bp(_\{)?[03]\b/);
  });

  test('--logged accepts a name with a comma', async () => {
    expect((await recover("- --logged 'a,m_{1,2}'", RUN)).exit).toBe(0);
  });
});
