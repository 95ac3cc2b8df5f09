import fc from 'fast-check';
import { expect, test } from 'vitest';
import { CommandError } from '../../../../../src/commands/framework/command-error.js';
import type { NamedRun } from '../../../../../src/model/events/named-run.js';
import type { Event, Message, Run } from '../../../../../src/model/events/run.js';
import { findProcess } from '../../../../../src/topics/rollback-recovery/commands/find-process.js';
import { readRun } from '../../../../../src/topics/rollback-recovery/format/read.js';
import { withCrashes } from '../../../../../src/topics/rollback-recovery/pattern.js';
import { recover } from '../../../../../src/topics/rollback-recovery/recovery.js';
import { draws, premise, slowLaw } from '../../../../law.js';
import { readIn, told } from '../run-in.js';

interface Step {
  readonly host: number;
  readonly peer: number;
  readonly kind: 'send' | 'receive' | 'checkpoint';
  readonly clock: readonly number[];
}

/** Each move is a message that arrives at once, or a checkpoint if both its ends are one host. */
function simulated(size: number, moves: readonly (readonly [number, number])[]) {
  const clocks = Array.from({ length: size }, () => Array<number>(size).fill(0));
  const events = clocks.map((): Event[] => []);
  const messages: Message[] = [];
  const steps: Step[] = [];
  const log = (host: number, peer: number, event: Event & Pick<Step, 'kind'>): void => {
    clocks[host]![host]!++;
    events[host]!.push(event);
    steps.push({ host, peer, kind: event.kind, clock: [...clocks[host]!] });
  };
  for (const [a, b] of moves) {
    const from = a % size;
    const to = b % size;
    if (from === to) {
      log(from, to, { kind: 'checkpoint' });
      continue;
    }
    const message = messages.push({ from, to, lost: false }) - 1;
    log(from, to, { kind: 'send', message });
    clocks[to] = clocks[to]!.map((count, p) => Math.max(count, clocks[from]![p]!));
    log(to, from, { kind: 'receive', message });
  }
  return { run: { events, messages }, steps };
}

/** The checkpoint to which each process with events returns, by name. */
function recoveryLine(run: Run, names: readonly string[], crashed: number) {
  const { line, pattern } = recover(withCrashes(run, [crashed]), new Set());
  const states = line.map((state, p) => {
    const { kind, checkpoint } = pattern.states[p]![state]!;
    return [names[p], `${kind} ${checkpoint}`] as const;
  });
  return Object.fromEntries(states.filter((_, p) => run.events[p]!.length > 0));
}

function processOrRefusal(named: NamedRun, name: string): number | undefined {
  try {
    return findProcess(named, name);
  } catch (error) {
    if (error instanceof CommandError) return undefined;
    throw error;
  }
}

const NAMES = ['P1 P2 P3 P4 P5', 'p0 p1 p2 p3 p4', '1 2 3 4 5', 'n1 n2 n3 n4 n5', 'e d c b a'];
const LINES = [
  ...['H C E', 'H: C E', 'H E C', 'H, E C', 'Process H E, clock is now C', 'H: E C ok'],
  ...['E H C', 'E at H: C', 'E C H', 'C H E', 'C E H', 'Node H E C', '# node H E C'],
];
const WORDINGS = [
  { send: 'sent', receive: 'received', checkpoint: 'checkpoint' },
  { send: 'sent to O', receive: 'received from O', checkpoint: 'checkpoint' },
  { send: 'sent to O', receive: 'received m1', checkpoint: 'takes a checkpoint' },
];

slowLaw(
  [
    // Misreadings are likeliest with two hosts, few events and clocks without names.
    fc.constantFrom(2, 2, 2, 3, 4, 5),
    fc.array(fc.tuple(fc.nat(59), fc.nat(59)), { minLength: 1, maxLength: 6 }),
    fc.constantFrom(...NAMES.map((it) => it.split(' '))),
    fc.constantFrom(...LINES),
    fc.constantFrom(...WORDINGS),
    fc.constantFrom(false, false, false, true),
    fc.nat(),
  ],
  { numRuns: draws(2000) },
)(
  "a log in any format gives the original run's recovery line, or is rejected",
  async (size, moves, names, format, wording, hasKeys, choice) => {
    const { run, steps } = simulated(size, moves);
    const lines = steps.map(({ host, peer, kind, clock }) => {
      const keyed = Object.fromEntries(clock.map((count, p) => [names[p], count]));
      const parts: Record<string, string> = {
        H: names[host]!,
        E: wording[kind].replace('O', names[peer]!),
        C: hasKeys ? JSON.stringify(keyed) : `[${clock.join(', ')}]`,
      };
      return format.replace(/[HEC]/g, (it) => parts[it]!);
    });
    const crashed = steps[choice % steps.length]!.host;
    const read = await readRun(lines.join('\n'), {});
    const found = read.kind === 'run' ? processOrRefusal(read, names[crashed]!) : undefined;
    if (!premise(found !== undefined) || read.kind !== 'run') return;
    expect(recoveryLine(read.run, read.names, found!), lines.join('\n')).toEqual(
      recoveryLine(run, names, crashed),
    );
  },
);

test.each([
  ['P1: [1, 0] sent\nP2; [1, 1] received', ['P1', 'P2']],
  ['a: {"a:":1} sent', ['a:']],
  ['P1 sent [1, 0]\nP2 received [1, 1]', ['P1', 'P2']],
  ['Process 1 sent, now [1, 0]\nProcess 2 received, now [1, 1]', ['1', '2']],
  ['a tells b {"a":1}\nb hears a {"a":1,"b":1}', ['a', 'b']],
  ['P1 [1, 0] sent to P2\nP2 [1, 1] received from P1', ['P1', 'P2']],
  ['P1 sent to P2 [1, 0]\nP2 received m1 [1, 1]', ['P1', 'P2']],
  ['Process p0 starts, now [1, 0]', ['p0']],
  ['INFO Node 1 sent, now [1, 0]\nINFO Node 2 received, now [1, 1]', ['1', '2']],
  ['P1 starts, now [1, 0]\nP1 stops, now [2, 0]', ['P1']],
  ['a [1, 0] sent p1\na [2, 0] sent p2\nb [1, 1] got p1\nb [2, 2] got p2', ['a', 'b']],
  ['a [1, 0] sent p1\nb [1, 1] received p1', ['a', 'b']],
])('the hosts of %j are %j', async (log, names) => {
  expect((await readIn(log, {})).names).toEqual(names);
});

test.each([
  'P1 sent to P2 [1, 0]\nP2 received from P1 [1, 1]',
  'Node P1 sent to P2 [1, 0]\nNode P2 received from P1 [1, 1]',
  'first at P1 the clock is [1, 0] now\nthen at P2 the clock is [1, 1] now',
])('a log with unclear hosts is rejected with a pattern that reads it: %j', async (log) => {
  const result = await readRun(log, {});
  if (result.kind === 'run') expect.unreachable();
  const parser = new RegExp(result.suggestion!.pattern);
  expect(await told(log, { parser })).toContain('p0 P1: m1!\np1 P2: m1?');
});

test('if two known layouts match, the first words compete even with other names', async () => {
  expect(await readRun('1 checkpoint [1, 0]\n2 checkpoint [0, 1]', {})).toMatchObject({
    diagnostic: { code: 'log.layout' },
    suggestion: { host: '1' },
  });
});

test('an empty clock is an initial event only if it names its own host', async () => {
  const parser = /(?<host>\w+) (?<clock>\{.*\}) (?<event>.*)/;
  const startingWith = (clock: string) => told(`a ${clock} start\na {"a":1} work`, { parser });
  expect(await startingWith('{"a":0}')).toContain('p0 a:');
  for (const clock of ['{}', '{"b":0}', '{"a":0,"b":1}']) {
    expect(await startingWith(clock), clock).toMatch(/^1:3 log.clock: /);
  }
});
