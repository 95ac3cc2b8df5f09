import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { sharedFolder, writerIn } from '../../../folder.js';
import { slowTest } from '../../../law.js';
import { sameview } from '../../cli/sameview.js';

const START = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n';

describe('explore', () => {
  test('-o - does not print a page to a terminal', async () => {
    const { exit, stdout, stderr } = await sameview('explore -n 3 -f 1 -o -', {
      stdoutIsTerminal: true,
    });
    expect([exit, stdout]).toEqual([2, '']);
    expect(stderr).toContain('add -o FILE.html');
  });

  slowTest.each([
    '--log',
    '--incomplete',
    '--send-first',
    '--crash-event crash',
    '--header h.json',
  ])('a Byzantine proof rejects %s', async (given) => {
    const { exit, stderr } = await sameview(`explore -n 3 -f 1 --failures byzantine ${given}`);
    expect([exit, stderr]).toEqual([
      2,
      expect.stringContaining('does not apply to a Byzantine proof'),
    ]);
  });

  test('the page opens on the proof if given -n and -f, and otherwise on the lesson', async () => {
    expect((await subject('explore -n 4 -f 2')).opensOn).toBe('proof');
    expect((await subject('explore -o -')).opensOn).toBe('lesson');
  });

  slowTest.each([
    ['--algorithm floodset', '-n and -f', '--algorithm floodset -n 4 -f 2'],
    ['--algorithm floodset -n 3 -r 1', '-f', '--algorithm floodset -n 3 -f 1 -r 1'],
    ['-n 3 --failures send-omission', '-f', '-n 3 -f 1 --failures send-omission'],
  ])(
    'with the options "%s", the error names the missing %s and suggests a working command',
    async (given, missing, complete) => {
      const { exit, stderr } = await sameview(`explore ${given}`);
      expect([exit, stderr]).toEqual([2, expect.stringContaining(`missing ${missing}\n`)]);
      expect(stderr).toContain(`sameview explore ${complete}\n`);
      expect((await sameview(`explore ${complete}`)).exit).toBe(0);
    },
  );

  test.each([
    ['', 'format.syntax'],
    ['sameview/chain 1\nn=3 f=1 rounds=1\n', 'chain.empty'],
    ['sameview/chain 1\nn=3 f=1 rounds=1\n00\n', 'execution.inputs-length'],
    ['sameview/chain 1\nn=3 f=1 rounds=1\n000\n111\n', 'format.syntax'],
    ['{"format":"sameview/chain"', 'format.'],
    ['p0: a?\np1: a? a!\n', 'run.'],
  ])(
    'input that is neither a chain nor a run gets a page with its error: %j',
    async (stdin, code) => {
      const { exit, stdout, stderr } = await sameview('explore -', { stdin });
      expect([exit, stdout.includes('{"kind":"error"')]).toEqual([2, true]);
      expect(stderr).toContain(code);
    },
  );

  slowTest('the page holds only part of a very long chain, and says which part', async () => {
    const chain = `${START}${'~p1 000 p0@1-p2\n~p1 000\n'.repeat(10_010)}`;
    const valid = await subject('explore -', chain);
    expect(valid).toMatchObject({ from: 0, total: 20_021, verdict: { kind: 'unfinished' } });
    expect(valid.executions.length).toBe(20_000);
    const { from, total, executions, verdict } = await subject('explore -', `${chain}~p1 111`);
    expect([from, total, executions.at(-1)]).toEqual([22, 20_022, '111']);
    expect(verdict).toMatchObject({ kind: 'rejected', code: 'link.view-differs', link: 20_021 });
  });

  test('a proof file is shown as the chain that it expands to for the given n and f', async () => {
    const proof = 'explore examples/lemmas/by-hand.proof';
    expect(await subject(`${proof} -n 4 -f 2`)).toMatchObject({
      from: 0,
      model: { n: 4, f: 2 },
      verdict: { kind: 'accepted' },
    });
    expect((await sameview(proof)).stderr).toContain('proof.no-model');
  });

  test('the page shows a chain only up to its first invalid execution', async () => {
    expect(await subject('explore -', `${START}~p1 000 p0@2\n`)).toMatchObject({
      total: 1,
      executions: ['000'],
      verdict: { code: 'execution.round-range', place: '<stdin>:4:12' },
    });
  });

  test('the page says which messages of a large run it draws', async () => {
    const names = Array.from({ length: 1501 }, (_, i) => `m${i}`);
    const run = `p0: ${names.join('! ')}!\np1: ${names.join('? ')}?\n`;
    const remark = 'The run has 1,501 messages. Each step shows only its own message';
    expect((await sameview('explore -', { stdin: run })).stdout).toContain(remark);
    const smaller = run.replaceAll(/m1500[!?]/g, '');
    expect((await sameview('explore -', { stdin: smaller })).stdout).not.toContain('The run has');
  });

  test('only a small model’s page has the execution graph and a shortest chain', async () => {
    const { graph } = await subject('explore -n 3 -f 1');
    expect([graph.nodes.length, graph.chain.length, graph.shortest.length]).toEqual([92, 16, 9]);
    expect(await subject('explore -n 7 -f 5')).not.toHaveProperty('graph');
  });

  slowTest.each([
    ['-n 4 -f 2', 435_000, true],
    ['-n 5 -f 1', 550_000, true],
    ['-n 8 -f 6', 435_000, false],
    ['-n 100 -f 98', 435_000, false],
  ])(
    'the page for the options %s is ASCII, and under %d bytes without the editor',
    async (size, most, edits) => {
      const { stdout } = await sameview(`explore ${size}`);
      const page = stdout.replace(/<script type="text\/plain" id="editor">.*?<\/script>/s, '');
      expect([page !== stdout, Buffer.byteLength(stdout)]).toEqual([edits, stdout.length]);
      expect(page.length).toBeLessThan(most);
      expect(stdout.length).toBeLessThan(1_050_000);
    },
  );

  slowTest.each(['proof', 'proof-json'])(
    'the page for a %s has its source as text',
    async (format) => {
      const { stdout: stdin } = await sameview(`generate -n 3 -f 1 --format ${format}`);
      const { stdout } = await sameview('explore - -n 4 -f 2', { stdin });
      expect(JSON.parse(/id="source">(.*?)<\/script>/s.exec(stdout)![1]!)).toMatchObject({
        line: 'check mine.proof -n 4 -f 2',
        text: expect.stringMatching(/^sameview\/proof 1\nn=3 f=1/),
      });
    },
  );

  test('--header applies only to a replication log', async () => {
    const folder = 'scenarios/replication/trace-of-another-log';
    const [line, log] = [`explore --header ${folder}/header.json`, `${folder}/server.log`];
    const { file, steps } = await subject(`${line} ${log}`);
    expect([file, steps.length > 2]).toEqual(['server.log', true]);
    expect((await sameview(`explore ${log}`)).exit).toBe(2);
    expect((await sameview(line)).stderr).toContain('--header applies only to a file');
    expect((await sameview(`${line} ${log} --log`)).stderr).toContain('--header cannot be used');
  });
});

describe('explore with one log for each host', () => {
  const write = writerIn(sharedFolder());
  const a = write('a.log', 'a {"a":1} send\na {"a":2} checkpoint\n');
  const b = write('b.log', 'b {"b":1} checkpoint\nb {"a":1,"b":2} receive\n');

  slowTest('shows the same run as for one log with all the events, in either order', async () => {
    const both = write('both.log', [a, b].map((it) => readFileSync(it, 'utf8')).join(''));
    const several = await subject(`explore --log ${b} ${a}`);
    expect(several).toEqual(await subject(`explore --log ${a} ${b}`));
    expect(several.file).toBe('a.log, b.log');
    // The labels differ, because they are the messages' lines.
    const { run } = await subject(`explore --log ${both}`);
    expect(several.run).toEqual({ ...run, messages: [{ ...run.messages[0], label: '1→2' }] });
  });

  test.each([
    [b, 'add --log'],
    [`${b} --header header.json`, 'concatenate the logs'],
    [`${b} --log --execution 2`, 'no execution 2'],
    ['--log page.html', '-o page.html'],
  ])('explains a second argument that it cannot read (%#)', async (rest, words) => {
    const { exit, stderr } = await sameview(`explore ${a} ${rest}`);
    expect([exit, stderr]).toEqual([2, expect.stringContaining(words)]);
  });
});

async function subject(line: string, stdin = '') {
  const { stdout } = await sameview(line, { stdin });
  return JSON.parse(/id="subject">(.*?)<\/script>/s.exec(stdout)![1]!);
}
