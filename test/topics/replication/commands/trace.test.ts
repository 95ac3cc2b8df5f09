import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Interrupted } from '../../../../src/app/cli/io.js';
import type { TraceEvent } from '../../../../src/topics/replication/trace/event.js';
import { sameview } from '../../../app/cli/sameview.js';
import { refuses } from '../../../commands/refuses.js';
import { ROOT } from '../../../folder.js';

const HEADER = '{"format":"sameview/replication-trace","version":1,"servers":["p0","p1","p2"]}\n';
const line = (event: TraceEvent): string => `${JSON.stringify(event)}\n`;
const GOOD = HEADER + line({ event: 'promise', server: 'p0', ballot: 2 });
const BAD = GOOD + line({ event: 'promise', server: 'p0', ballot: 1 });
const NONE = 'p0 promises\n';

describe('replicate trace', () => {
  test.each([
    [GOOD, 0, 'accepted: 1 event from 1 of 3 servers in 1 ballot follows the Multi-Paxos rules.\n'],
    [HEADER, 3, 'incomplete: nothing was checked.\n'],
    [BAD, 1, 'rejected: a rule is violated after 1 valid event.\n'],
    [
      HEADER + BAD.split('\n').slice(1).reverse().join('\n').replace('"ballot":1', '"ballot":true'),
      2,
      'not a trace: no events were checked.\n',
    ],
    [
      `${HEADER}{"event":"recover","server":"p0"}`,
      1,
      'rejected: the first event violates a rule.\n',
    ],
    [HEADER.replace('"servers"', '"quorum":1,"servers"'), 1, 'rejected: no events were checked.\n'],
    [NONE, 2, 'not a trace: no events were checked.\n'],
  ])(
    'reads a trace from standard input, and gives the verdict in the exit code (case %#)',
    async (stdin, exit, words) => {
      expect(await sameview('replicate trace -', { stdin })).toMatchObject({
        exit,
        stderr: '',
        stdout: expect.stringContaining(words),
      });
    },
  );

  test('reports which servers have executed up to which slot', async () => {
    const log = join(ROOT, 'scenarios/replication/trace-new-leader/log.ndjson');
    const { stdout } = await sameview(['replicate', 'trace', log]);
    expect(stdout.split('\n')[1]).toBe('16 slots have a chosen value; λ executes through slot 16.');
    const all = ['p0', 'p1'].map((server) => line({ event: 'install', server, slot: 16 })).join('');
    const more = await sameview('replicate trace -', { stdin: readFileSync(log, 'utf8') + all });
    expect(more.stdout.split('\n')[1]).toBe(
      '16 slots have a chosen value; all servers execute through slot 16.',
    );
  });

  test.each(['--format text', '-o log.svg'])('%s rejects an empty trace', async (option) => {
    expect(await sameview(`replicate trace - ${option}`, { stdin: HEADER })).toMatchObject({
      exit: 3,
      stdout: '',
      stderr: expect.stringContaining('trace.unchecked'),
    });
  });

  test('the JSON report has the verdict and the numbers of events and ballots', async () => {
    const { stdout } = await sameview('replicate trace - --reporter json', { stdin: BAD });
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'rejected', events: 1, ballots: 1 });
  });

  test('accepts the trace that "replicate schedules" writes', async () => {
    const { stdout: stdin } = await sameview(
      'replicate schedules --count 20 --servers 5 --format trace',
    );
    expect(await sameview('replicate trace -', { stdin })).toMatchObject({
      exit: 0,
      stdout: expect.stringMatching(/^accepted: \d\d+ events/),
    });
  });

  test('stops at Ctrl-C while reading an endless log', async () => {
    const abort = new AbortController();
    const stdin = (async function* (): AsyncGenerator<Uint8Array> {
      yield Buffer.from(GOOD);
      for (;;) {
        await new Promise((resolve) => setImmediate(resolve));
        abort.signal.throwIfAborted();
        yield Buffer.from(line({ event: 'promise', server: 'p1', ballot: 2 }));
        abort.abort(new Interrupted());
      }
    })();
    expect(await sameview('replicate trace -', { stdin, signal: abort.signal })).toMatchObject({
      exit: 130,
      stdout: '',
    });
  });
});

refuses('replicate trace', '', [
  ['nowhere.ndjson', 'file.unreadable'],
  ['', 'usage'],
  ['- --format json', 'usage'],
  ['- --parser (', 'Invalid regular expression'],
  ['- --parser p0', 'Use named groups'],
]);

describe('a Raft log in text format', () => {
  const header = HEADER.replace('"servers"', '"protocol":"raft","voters":["p0"],"servers"');
  const entries = Array.from({ length: 2100 }, (_, i) => `p0,append,1,${i + 1}\n`).join('');
  const stdin = `${header}p0,lead,1\n${entries}p1,append,1,1\np1,append,1,2000\n`;
  const start = '^(?<server>p.),(?<event>[a-z]+),(?<term>1)';
  const command = `replicate trace - --parser ${start}$ --parser ${start},(?<index>.*)`;

  test('is drawn only around the violation if the log is long', async () => {
    const { exit, stdout } = await sameview(`${command} --slots --width 400`, { stdin });
    expect(exit).toBe(1);
    expect(stdout).toMatch(
      /^Line 2104: .*\n +index +1980 .* 2003\n.*ends at 2100\n.*×.*ends at 1\n/,
    );
  });
});
