import { describe, expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';

const START = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n';

describe('explore', () => {
  test('no page is poured out on a terminal', async () => {
    const { exit, stdout, stderr } = await sameview('explore -n 3 -f 1', {
      stdoutIsTerminal: true,
    });
    expect([exit, stdout]).toEqual([2, '']);
    expect(stderr).toContain('-o proof.html');
  });

  test.each([
    ['', 'format.syntax'],
    ['sameview/chain 1\nn=3 f=1 rounds=1\n', 'chain.empty'],
    ['sameview/chain 1\nn=3 f=1 rounds=1\n00\n', 'execution.inputs-length'],
    ['sameview/chain 1\nn=3 f=1 rounds=1\n000\n111\n', 'format.syntax'],
    ['{"format":"sameview/chain"', 'format.'],
    ['p0: a?\np1: a? a!\n', 'run.'],
  ])('what is neither a chain nor a run is refused: %j', async (stdin, code) => {
    const { exit, stdout, stderr } = await sameview('explore -', { stdin });
    expect([exit, stdout]).toEqual([2, '']);
    expect(stderr).toContain(code);
  });

  test('of a very long chain the page holds a part, and says which', async () => {
    const chain = `${START}${'~p1 000 p0@1-p2\n~p1 000\n'.repeat(10_010)}`;
    const accepted = await subject('explore -', chain);
    expect(accepted).toMatchObject({ from: 0, total: 20_021, verdict: { kind: 'accepted' } });
    expect(accepted.executions.length).toBe(20_000);
    const { from, total, executions, verdict } = await subject('explore -', `${chain}~p1 111`);
    expect([from, total, executions.at(-1)]).toEqual([22, 20_022, '111']);
    expect(verdict).toMatchObject({ kind: 'rejected', code: 'link.view-differs', link: 20_021 });
  });

  test('a proof is shown as the chain that it stands for in a model', async () => {
    const proof = 'explore proofs/by-hand.proof';
    expect(await subject(`${proof} -n 4 -f 2`)).toMatchObject({
      from: 0,
      total: 149,
      verdict: { kind: 'accepted' },
    });
    const long = await sameview(`${proof} -n 6 -f 4`);
    expect([long.exit, long.stderr]).toEqual([3, expect.stringContaining('proof.too-large')]);
    expect((await sameview(proof)).stderr).toContain('proof.no-model');
  });

  test('an execution that is not one of the model ends the page before it', async () => {
    expect(await subject('explore -', `${START}~p1 000 p0@2\n`)).toMatchObject({
      total: 1,
      executions: ['000'],
      verdict: { code: 'execution.round-range', place: '<stdin>:4:12' },
    });
  });

  test('of a run with many messages the page says which ones it draws', async () => {
    const names = Array.from({ length: 1501 }, (_, i) => `m${i}`);
    const run = `p0: ${names.join('! ')}!\np1: ${names.join('? ')}?\n`;
    const remark = 'The run has 1,501 messages. A step draws only the one that it is about';
    expect((await sameview('explore -', { stdin: run })).stdout).toContain(remark);
    const smaller = run.replaceAll(/m1500[!?]/g, '');
    expect((await sameview('explore -', { stdin: smaller })).stdout).not.toContain('The run has');
  });

  test('the graph is on the page where it is small, with a shortest chain', async () => {
    const { graph } = await subject('explore -n 3 -f 1');
    expect([graph.nodes.length, graph.chain.length, graph.shortest.length]).toEqual([92, 16, 9]);
    expect(await subject('explore -n 7 -f 5')).not.toHaveProperty('graph');
  });

  test.each([
    ['-n 4 -f 2', 300_000, true],
    ['-n 5 -f 1', 400_000, true],
    ['-n 8 -f 6', 400_000, false],
    ['-n 100 -f 98', 400_000, false],
  ])(
    'the page of %s is ASCII, and under %d bytes without the editor',
    async (size, most, edits) => {
      const { stdout } = await sameview(`explore ${size}`);
      const page = stdout.replace(/<script type="text\/plain" id="editor">.*?<\/script>/s, '');
      expect([page !== stdout, Buffer.byteLength(stdout)]).toEqual([edits, stdout.length]);
      expect(page.length).toBeLessThan(most);
      expect(stdout.length).toBeLessThan(900_000);
    },
  );

  test('--header says how to read a log of replication, and is for nothing else', async () => {
    const folder = 'scenarios/trace-of-another-log';
    const [line, log] = [`explore --header ${folder}/header.json`, `${folder}/server.log`];
    const { file, steps } = await subject(`${line} ${log}`);
    expect([file, steps.length > 2]).toEqual(['server.log', true]);
    expect((await sameview(`explore ${log}`)).exit).toBe(2);
    expect((await sameview(line)).stderr).toContain('--header needs a file');
    expect((await sameview(`${line} ${log} --log`)).stderr).toContain('--header is not for');
  });
});

async function subject(line: string, stdin = '') {
  const { stdout } = await sameview(line, { stdin });
  return JSON.parse(/id="subject">(.*?)<\/script>/s.exec(stdout)![1]!);
}
