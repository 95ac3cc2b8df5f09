import { expect, test } from 'vitest';
import type { Run } from '../../../../src/model/events/run.js';
import { readRun } from '../../../../src/topics/rollback-recovery/format/read.js';
import { withCrashes } from '../../../../src/topics/rollback-recovery/index.js';
import { recoverySubject } from '../../../../src/topics/rollback-recovery/page/subject.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { draws, premise, slowLaw } from '../../../law.js';
import { aCase } from '../runs.js';

/** A line of a log. Its text uses the run's own message numbers, which the reader does not see. */
interface Line {
  readonly host: number;
  readonly clock: readonly number[];
  readonly text: string;
}

/** The lines that a run's processes would log. Each process starts with a checkpoint. */
function linesOf({ events }: Run): readonly Line[] {
  const clocks = events.map((_, p) => events.map((_, q) => Number(p === q)));
  const lines: Line[] = clocks.map((clock, host) => ({ host, clock, text: 'checkpoint' }));
  const pending = events.map((log) => [...log]);
  const sendOf = (m: number) => lines.find(({ text }) => text === `send m${m + 1}`);
  for (;;) {
    const host = pending.findIndex(([it]) => it && (it.kind !== 'receive' || sendOf(it.message)));
    if (host < 0) return lines;
    const event = pending[host]!.shift()!;
    const seen = event.kind === 'receive' ? sendOf(event.message)!.clock : [];
    const clock = clocks[host]!.map((own, p) => Math.max(own + Number(p === host), seen[p] ?? 0));
    clocks[host] = clock;
    const text = 'message' in event ? `${event.kind} m${event.message + 1}` : event.kind;
    lines.push({ host, clock, text });
  }
}

function logOf(lines: readonly Line[]): string {
  const written = lines.map(({ host, clock, text }) => {
    const known = clock.flatMap((time, p) => (time > 0 ? [[`h${p}`, time]] : []));
    return `h${host} ${JSON.stringify(Object.fromEntries(known))} ${text}\n`;
  });
  return written.join('');
}

/** Checks that two lines send and receive one message, and that only the receipt is kept. */
function expectOrphan(lines: readonly Line[], cited: RegExpMatchArray, kept: readonly number[]) {
  const send = lines[Number(cited[1]) - 1]!;
  const receipt = lines[Number(cited[2]) - 1]!;
  expect(receipt.text).toMatch(/^receive /);
  expect(send.text).toBe(receipt.text.replace('receive', 'send'));
  expect(receipt.clock[receipt.host]).toBeLessThanOrEqual(kept[receipt.host]!);
  expect(send.clock[send.host]).toBeGreaterThan(kept[send.host]!);
}

const ROUTE = String.raw`message\s+from\s+line\s+(\d+)\s+to\s+line\s+(\d+)`;
const ORPHAN = new RegExp(String.raw`${ROUTE}\s+is\s+an\s+orphan`, 'g');
const INVENTED_NAME = /\bm\d/;

slowLaw([aCase], { numRuns: draws(400) })(
  'each orphan of a cut is an orphan in the log’s own terms',
  async ({ run }) => {
    const lines = linesOf(run);
    // The cut goes through h0's first checkpoint, and the current state of the other hosts.
    const { exit, stdout } = await sameview('recover cut - h0.1 --log', { stdin: logOf(lines) });
    expect(stdout).not.toMatch(INVENTED_NAME);
    if (!premise(exit === 1)) return;
    const kept = run.events.map((_, p) => (p === 0 ? 1 : lines.length));
    const cited = [...stdout.matchAll(ORPHAN)];
    expect(cited).toHaveLength(stdout.match(/is\s+an\s+orphan/g)!.length);
    for (const it of cited) expectOrphan(lines, it, kept);
  },
);

slowLaw([aCase], { numRuns: draws(400) })(
  'each orphan of a recovery is an orphan in the log’s own terms, at the step that cites it',
  async ({ run }) => {
    const lines = linesOf(run);
    const stdin = logOf(lines);
    const { stdout } = await sameview('recover - --log --crash h0', { stdin });
    expect(stdout).not.toMatch(INVENTED_NAME);
    const rollbacks = stdout.split(/^ +\d+ {2}(?=h\d rolls back)/m).slice(1);
    premise(rollbacks.length > 1);
    const kept = run.events.map(() => lines.length);
    for (const [i, words] of rollbacks.entries()) {
      if (i > 0) expectOrphan(lines, words.match(ROUTE)!, kept);
      const [, host, time = 0] = /^h(\d) rolls back to (?:checkpoint.*?time (\d+))?/.exec(words)!;
      kept[Number(host)] = Number(time);
    }
  },
);

/** By their receivers, the log's m2 is the first message and its m1 is the second. */
const A = ['A {"A":1} send m1', 'A {"A":2,"B":3} receive m2', 'A {"A":3,"B":3} checkpoint'];
const B = ['B {"B":1} checkpoint', 'B {"A":1,"B":2} receive m1', 'B {"A":1,"B":3} send m2'];
const LOG = [...A, ...B].join('\n');

function recover(line: string, stdin: string = LOG) {
  return sameview(`recover ${line} --log`, { stdin });
}

test.each([
  ['- --crash B', '6→2'],
  ['- --crash B --steps', '6→2'],
  ['- --crash B --question', '6→2 is the message from line 6 to line 2'],
  ['- --crash B --format svg', '6→2'],
  ['- --crash B --format beamer', 'from line 6 to line 2'],
  ['- --crash B --format dot', 'label="6→2"'],
  ['- --crash A,B --logged 5', 'replaying all later events'],
  ['cut - A.1 B.1', 'in transit: the message from line 1 to line 5'],
  ['cut - A.1 B.1 --reporter github', 'the message from line 6 to line 2 is an orphan'],
  ['zigzag - B.1 A.1', '\n  from line 6 to line 2\n'],
])('"%s" identifies a log’s messages by their lines', async (line, words) => {
  const { stdout } = await recover(line);
  expect(stdout).toContain(words);
  expect(stdout).not.toMatch(/\bm[12]\b|m_\{?[12]|>m<tspan/);
});

test('the page for a log identifies its messages by their lines', async () => {
  const read = await readRun([Buffer.from(LOG)], {});
  if (read.kind !== 'run') throw new Error('not a run');
  const page = JSON.stringify(recoverySubject({ ...read, run: withCrashes(read.run, [1]) }, 'log'));
  expect(page).toContain('The message from line 6 to line 2 is an orphan');
  expect(page).not.toMatch(INVENTED_NAME);
});

test('JSON numbers the messages, and --logged says which one such a number selects', async () => {
  expect(JSON.parse((await recover('cut - A.1 B.1 --json')).stdout).orphans).toEqual(['m1']);
  const numbered = await recover('- --crash B --logged m2');
  expect(numbered.stderr).toContain('--logged m2 selects the message from line 1 to line 5');
  expect(numbered.stdout).toBe((await recover('- --crash B --logged 5')).stdout);
  expect((await recover('- --logged 6')).stderr).toContain('these are 2 and 5');
});

const write = writerIn(sharedFolder());

test('with several logs, a line comes with its file', async () => {
  const a = write('A.log', A.join('\n'));
  const b = write('B.log', B.join('\n'));
  const { stdout } = await sameview(['recover', 'cut', '--log', a, b, 'A.1', 'B.1']);
  expect(stdout).toContain(`from line 3 of ${b} to line 2 of ${a} is an orphan`);
  const logged = await sameview(['recover', '--log', a, b, '--crash', 'B', '--logged', `${b}:2`]);
  expect(logged.stdout).toMatch(/^no propagation/);
});

test('a send that the log lacks is identified by its host', async () => {
  const { stdout } = await recover('- --incomplete --crash B', [...A, B[0]].join('\n'));
  expect(stdout).toMatch(/received the message from B to line 2.*\?→2/s);
});

test('events on one line are told apart by their columns', async () => {
  const events = [
    { host: 'A', clock: { A: 1 }, event: 'send' },
    { host: 'B', clock: { A: 1, B: 1 }, event: 'receive' },
  ];
  const { stdout } = await recover('cut - A.0', JSON.stringify(events));
  expect(stdout).toMatch(/from line 1:\d+ to line 1:\d+ is an orphan/);
});

test('an error about a cycle in a log uses no invented names', async () => {
  const { stderr } = await recover('-', 'A {"A":1,"B":1} work\nB {"A":1,"B":1} work');
  expect(stderr).toContain('A cannot receive this message yet: A waits for B');
});

test('--logged says that it assumes deterministic processes', async () => {
  expect((await recover('- --crash A,B --logged 5')).stderr).toContain('to be deterministic');
});

test('a decreasing clock is not blamed on missing events', async () => {
  const stdin = 'b {"b":1} send\na {"a":1, "b":1} receive\na {"a":2} work\n';
  const { stderr } = await sameview('recover - --log', { stdin });
  expect(stderr).toMatch(/hint: log the whole vector clock.* never decrease$/m);
});
