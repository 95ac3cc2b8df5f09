import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview as inMemory } from '../../../src/app/cli/index.js';
import { everyCommand } from '../../commands/every-command.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { draws, law } from '../../law.js';
import * as cluster from '../../topics/replication/trace/raft/cluster.js';
import { sameview } from '../cli/sameview.js';

const write = writerIn(sharedFolder());
const HOSTS = ['a', 'b', 'c'];

/** Each step is a host, and what it does: checkpoint, send, or receive the oldest message. */
const aLog = fc.array(fc.tuple(fc.nat(2), fc.nat(2)), { maxLength: 25 }).map((steps) => {
  const clocks = HOSTS.map(() => [0, 0, 0]);
  const sent: { from: number; clock: number[] }[] = [];
  return [...HOSTS.map((_, p) => [p, 0] as const), ...steps].map(([p, action]) => {
    const at = action === 2 ? sent.findIndex(({ from }) => from !== p) : -1;
    const [received] = at < 0 ? [] : sent.splice(at, 1);
    const clock = clocks[p]!.map((own, q) =>
      Math.max(own + Number(q === p), received?.clock[q] ?? 0),
    );
    clocks[p] = clock;
    if (action === 1) sent.push({ from: p, clock });
    const named = Object.fromEntries(clock.flatMap((time, q) => (time ? [[HOSTS[q], time]] : [])));
    const text = ['checkpoint', 'send', received ? 'receive' : 'compute'][action];
    return { host: HOSTS[p]!, line: `${HOSTS[p]} ${JSON.stringify(named)} ${text}\n` };
  });
});

const textOf = (events: readonly { line: string }[]) => events.map((it) => it.line).join('');
const anOrder = (names: readonly string[]) =>
  fc.shuffledSubarray([...names], { minLength: names.length });

law([aLog, anOrder(HOSTS), fc.constantFrom(...HOSTS)], { numRuns: draws(400) })(
  'one log for each host, in any order, gives the recovery line of the whole log',
  async (events, order, crashed) => {
    const recovered = async (files: readonly string[]) => {
      const { exit, stdout } = await sameview([
        'recover',
        ...files,
        '--log',
        '--crash',
        crashed,
        '--json',
      ]);
      const { line, extent } = JSON.parse(stdout);
      return { exit, extent, kept: line.map((it: { eventsKept: number }) => it.eventsKept) };
    };
    const parts = order.map((host) =>
      write(`${host}.log`, textOf(events.filter((it) => it.host === host))),
    );
    expect(await recovered(parts)).toEqual(await recovered([write('whole.log', textOf(events))]));
  },
);

const aBug = fc.option(fc.constantFrom(...(Object.keys(cluster.BUGS) as cluster.Bug[])), {
  nil: undefined,
});

law([fc.nat(99), aBug, anOrder(cluster.HEADER.servers)], { numRuns: draws(100) })(
  'one trace for each server gives the verdict of the whole trace in the order of its servers',
  async (seed, bug, order) => {
    const events = cluster.simulate(seed, bug);
    const header = { format: 'sameview/replication-trace', version: 1, ...cluster.HEADER };
    const file = (name: string, rows: readonly object[]) =>
      write(`${name}.ndjson`, rows.map((it) => `${JSON.stringify(it)}\n`).join(''));
    const own = (server: string) => events.filter((it) => it.server === server);
    const checked = async (files: readonly string[]) => {
      const { exit, stdout } = await sameview(['replicate', 'trace', ...files, '--json']);
      const { verdict, diagnostics } = JSON.parse(stdout);
      return { exit, verdict, code: diagnostics?.[0]?.code };
    };
    const whole = file('whole', [
      { ...header, order: 'servers' },
      ...cluster.HEADER.servers.flatMap(own),
    ]);
    const parts = order.map((server) => file(server, [header, ...own(server)]));
    expect(await checked(parts)).toEqual(await checked([whole]));
  },
);

test('a diagnostic names the file and its own line', async () => {
  const shop = write('shop.log', 'shop {"shop":1} checkpoint\nshop {"shop":2} send\n');
  const bank = write('bank.log', 'bank {"bank":1} checkpoint\nbank {"bank":2,"shop":2} receive\n');
  const late = write('z.log', 'z {"z":1} checkpoint\nz {"z":3} compute\n');
  const { stderr } = await sameview(['recover', '--log', late, shop, bank, '--crash', 'shop']);
  expect(stderr).toContain(`${late}:2:`);
});

test('the verdict on several traces says which order it assumed', async () => {
  const header = { format: 'sameview/replication-trace', version: 1, ...cluster.HEADER };
  const files = ['a', 'b'].map((server) => {
    const rows = [header, { event: 'vote', server, term: 1, candidate: 'a' }];
    return write(`${server}.ndjson`, rows.map((it) => `${JSON.stringify(it)}\n`).join(''));
  });
  expect((await sameview(['replicate', 'trace', ...files])).stdout).toMatch(/^accepted.*servers"/s);
});

test.each(['a', 'z'])('the end of %s.log takes no line from the next file', async (name) => {
  const cut = write(`${name}.log`, 'a {"a":1}\nsend\na {"a":2}\n');
  const other = write('b.log', 'b {"a":1,"b":1}\nreceive\n');
  const { stdout } = await sameview(['recover', '--log', cut, other, '--crash', 'a']);
  expect(stdout).toContain('2 of 2 processes');
});

test('a file without events is an error', async () => {
  const files = [write('a.log', 'a {"a":1} send\na {"a":2} send\n'), write('b.log', 'started\n')];
  const { stderr } = await sameview(['recover', '--log', ...files, '--crash', 'a']);
  expect(stderr).toContain('b.log:1:1: log.no-event');
});

test('an empty log among several gets a note', async () => {
  const files = { a: 'a {"a":1} checkpoint\n', b: '' };
  const { stderr } = await inMemory('recover --log a b --crash a', { files });
  expect(stderr.match(/.*is empty/g)).toEqual(['b: note: this log is empty']);
});

test('each trace may be cut off, and remarks and figures name its own lines', async () => {
  const header = { format: 'sameview/replication-trace', version: 1, ...cluster.HEADER };
  const files = ['a', 'b'].map((server) => {
    const rows = [header, { event: 'vote', server, term: 1, candidate: 'a' }];
    const text = rows.map((it) => `${JSON.stringify(it)}\n`).join('');
    return write(`${server}.ndjson`, `${text}stopping\n{"event":"vo`);
  });
  const { stdout } = await sameview(['replicate', 'trace', ...files]);
  expect(stdout).toContain(`line 3 of ${files[0]} and 1 more line`);
  for (const file of files) expect(stdout).toContain(`line 4 of ${file}, which is cut off`);
  expect((await sameview(['replicate', 'trace', ...files, '--slots'])).stdout).toMatch(/Line 2 of/);
});

test('logs may be numbered like checkpoints, and a new figure is no log', async () => {
  const files = { 'log.0': 'a {"a":1} checkpoint\n', 'log.1': 'b {"b":1} checkpoint\n' };
  expect((await inMemory('recover cut --log log.0 log.1 a.1 b.1', { files })).exit).toBe(0);
  expect((await inMemory('recover --log log.0 x.svg', { files })).stderr).toContain('-o x.svg');
});

test('the example for a missing argument writes to no file that exists', async () => {
  let tried = 0;
  for (const [name, { registeredArguments, options }] of await everyCommand()) {
    if (!registeredArguments[0]?.required) continue;
    const flags = options.flatMap((it) =>
      /^(?:write|save)/.test(it.description) ? [it.long, it.short] : [],
    );
    const outputs = async (files = {}) => {
      const words = (await inMemory(name, { files })).stderr.split(/\s+/);
      return words.filter((_, i) => i > 0 && flags.includes(words[i - 1]));
    };
    for (const output of await outputs()) {
      expect(await outputs({ [output]: 'keep me' }), name).not.toContain(output);
      tried++;
    }
  }
  expect(tried).toBeGreaterThan(0);
});

const PARSER = '(?<host>P\\d) (?<event>\\w+) (?<clock>[\\d ]+)';

test.each([
  [
    'P0 start [0, 0]\nP1 start [0, 0]\nP0 checkpoint [1, 0]\nP1 checkpoint [0, 1]',
    [],
    /^(strongly )?consistent/,
  ],
  ['P0 checkpoint 1 0\nP1 checkpoint 2 1', ['--incomplete', '--parser', PARSER], /^inconsistent/],
  [
    'P0 checkpoint [3, 1]\nP1 checkpoint [3, 4]',
    ['--incomplete'],
    /^inconsistent.*\n.*With --send-first, the cut is consistent/,
  ],
  [
    'P0 checkpoint [3, 1]\nP1 checkpoint [3, 4]',
    ['--incomplete', '--send-first'],
    /^consistent.*\n.*Without --send-first/,
  ],
])('the cut in %j with %j is %s', async (stdin, options, expected) => {
  const words = ['recover', 'cut', '-', '--log', ...options, 'P0.1', 'P1.1'];
  expect((await sameview(words, { stdin })).stdout).toMatch(expected);
});

test('no hint writes to an existing file that was not named as an output', async () => {
  const precious = write('precious.svg', 'keep me\n');
  const commands = [...(await everyCommand())].filter(([, { options }]) =>
    options.some((it) => it.long === '--output'),
  );
  expect(commands.length).toBeGreaterThan(10);
  for (const [name, { registeredArguments }] of commands) {
    const operands = registeredArguments.map(() => 'x');
    for (const words of [[precious], ['--outpt', precious], ['-n', '3', '-f', '1', precious]]) {
      const { stderr } = await sameview([...name.split(' '), ...operands, ...words]);
      expect(stderr, name).not.toMatch(/(-o|--output) '?\S*precious/);
    }
  }
});

test.each([
  (host: string, clock: string, text: string) => `${host} ${clock} ${text}`,
  (host: string, clock: string, text: string) => `${host} ${text} ${clock}`,
  (host: string, clock: string, text: string) => `${host} ${text} ${clock} done`,
])('a clock of zeros with names is the initial state in layout %#', async (line) => {
  const stdin = [
    line('a', '{"a":0,"b":0}', 'checkpoint'),
    'metrics flushed {"dropped":0} today',
    line('a', '{"a":1,"b":0}', 'send'),
    line('a', '{"a":2,"b":0}', 'checkpoint'),
    line('b', '{"a":1,"b":1}', 'recv'),
    line('b', '{"a":1,"b":2}', 'checkpoint'),
  ].join('\n');
  const { stdout, stderr } = await sameview('recover cut - --log a.1 b.1', { stdin });
  expect(stdout, stderr).toMatch(/^inconsistent/);
});

test('the headers of several traces may differ in layout, but not in content', async () => {
  const header = { format: 'sameview/replication-trace', version: 1, ...cluster.HEADER };
  const vote = (server: string) =>
    JSON.stringify({ event: 'vote', server, term: 1, candidate: 'a' });
  const checked = (other: string) =>
    inMemory('replicate trace a b', {
      files: { a: `${JSON.stringify(header)}\n${vote('a')}\n`, b: `${other}\n${vote('b')}\n` },
    });
  expect((await checked(JSON.stringify(header).replaceAll(',', ', '))).exit).toBe(0);
  const reordered = Object.fromEntries(Object.entries(header).reverse());
  expect((await checked(JSON.stringify(reordered))).exit).toBe(0);
  const { stdout, stderr } = await checked(JSON.stringify({ ...header, servers: ['a', 'b'] }));
  expect(stdout + stderr).toContain('b:1:1: format.schema: this header differs');
});

test.each(['assignment', 'domino', 'paxos', 'recover domino', 'replicate paxos'])(
  'the starter that "%s" suggests has an unused name',
  async (line) => {
    const files = { 'homework.json': 'keep', 'domino.run': 'keep', 'story.json': 'keep' };
    expect((await inMemory(line, { files })).stderr).toMatch(/sameview new \w+ -o \w+-2\./);
  },
);

test('zeros after a host’s first event are text, and a host’s name may end in 0', async () => {
  const stdin = [
    'n-0 takes a checkpoint at [{n-0,0},{n-1,0}] now',
    'n-0 sends at [{n-0,1}] now',
    'n-0 has [{n-0,0},{n-1,0}] pending',
    'n-1 receives at [{n-0,1},{n-1,1}] now',
    'n-1 takes a checkpoint at [{n-0,1},{n-1,2}] now',
  ].join('\n');
  const command = 'recover cut - --log --checkpoint-event checkpoint n-0.1 n-1.1';
  const { stdout, stderr } = await sameview(command, { stdin });
  expect(stdout, stderr).toMatch(/^inconsistent/);
});
