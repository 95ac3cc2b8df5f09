import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { textbookProof } from '../../src/proof/lemmas/textbook.js';
import { sameview } from '../app/cli/sameview.js';
import { withTable } from './refresh.js';

const PAGE = new URL('../../docs/limits.md', import.meta.url);

/** A command line, and what it reads from standard input. */
interface Command {
  readonly line: string;
  readonly stdin?: string;
}

/** What has a limit, a command that is past it, and where that is cheap one that just is not. */
interface Limit {
  readonly what: string;
  readonly maximum: string;
  /** Whether the diagnostic leaves out the number. */
  readonly isUnstated?: true;
  readonly past: Command;
  readonly within?: Command;
}

const exchanges = (count: number): string => {
  const messages = Array.from({ length: count }, (_, i) => `m${i}`);
  return `p0: ${messages.join('! ')}!\np1: ${messages.join('? ')}?\n`;
};

/** A crash of p0 that drives the processes back in turn, once for each message. */
const dominoes = (count: number): string => {
  const logs: [string[], string[]] = [['[]'], ['[]']];
  for (let i = 0; i < count; i++) {
    logs[(count - 1 - i) % 2]!.push(`m${i}!`);
    logs[(count - i) % 2]!.push(`m${i}? []`);
  }
  return `p0: ${logs[0].join(' ')} x\np1: ${logs[1].join(' ')}\n`;
};

/** A leader proposes for 998 slots, and all its messages are lost, so many times. */
const story = (losses: number): string =>
  `{"format":"sameview/replication","version":1,"servers":3,"chosen":{"999":"a1 x=1"},"steps":[
  {"campaign":0},{"deliver":{"kind":"prepare"}},{"deliver":{"kind":"promise"}}
  ${',{"lose":"all"},{"resend":0}'.repeat(losses)}]}`;

/** The same leader resends its proposals so many times, and they all stay in transit. */
const resends = (times: number): string =>
  story(0).replace(/]}$/, `${',{"resend":0}'.repeat(times)}]}`);

/** A server promises the same ballot so many times. */
const log = (events: number): string =>
  '{"format":"sameview/replication-trace","version":1,"servers":["p0"]}\n' +
  '{"event":"promise","server":"p0","ballot":1}\n'.repeat(events);

const counting = (turns: number): string =>
  `sameview/proof 1\nn=3 f=1\ntheorem:\n  for k from 1 to ${turns}:\n    do nothing`;

/** A lemma without a contract that uses itself so many times. */
const descending = (depth: number): string =>
  'sameview/proof 1\nn=3 f=1\nlemma down(; d):\n  if d > 0:\n    down(; d-1)\n' +
  `theorem:\n  down(; ${depth})`;

/** Loops inside each other, each over all processes that have no name yet. */
const proof = (n: number): string =>
  `sameview/proof 1\nn=${n} f=3 rounds=1\ntheorem:
  for each other a, lowest first:
    for each other b, lowest first:
      for each other c, lowest first:
        for each other d, lowest first:
          remove a→b in round 1
          restore a→b in round 1\n`;

/** Definitions of which each uses the one before it. */
const nestedDefinitions = (count: number): string => {
  const definitions = Array.from({ length: count - 1 }, (_, i) => `C_{${i + 1}} := C_{${i}}`);
  return `sameview/chain 1\nn=3 f=1\nC_0 := 000\n${definitions.join('\n')}\nC_0 ~ C_1`;
};

const zeros = (n: number): string => '0'.repeat(n);

const LIMITS: readonly Limit[] = [
  {
    what: 'Processes',
    maximum: '1,000',
    past: { line: 'generate -n 1001 -f 1' },
    within: { line: 'generate -n 1000 -f 998 --from 3 --count 1' },
  },
  {
    what: 'Rounds',
    maximum: '1,000',
    past: { line: 'similar 000 000 -f 1 -r 1001' },
    within: { line: 'similar 000 000 -f 1 -r 1000' },
  },
  {
    what: 'Values',
    maximum: '10',
    past: { line: 'similar 000 000 -f 1 --values 11' },
    within: { line: 'similar 000 000 -f 1 --values 10' },
  },
  {
    what: 'Line length',
    maximum: '16 MiB',
    past: { line: 'check -', stdin: ' '.repeat(16 * 1024 * 1024 + 1) },
  },
  {
    what: 'Lines above the header',
    maximum: '10,000 (up to 16 MiB)',
    past: { line: 'check -', stdin: 'Words.\n'.repeat(10_001) },
  },
  {
    what: 'A step with markup, on one line',
    maximum: '2,000 characters',
    past: { line: 'check -', stdin: `sameview/chain 1\nn=3 f=1\n$000${'\\ '.repeat(1000)}p0@1$` },
  },
  {
    what: 'Proof file size',
    maximum: '1 MiB',
    past: { line: 'check -', stdin: `sameview/proof 1\n#${' '.repeat(1 << 20)}` },
  },
  {
    what: 'Work in one case of a proof',
    maximum: '4,000,000 steps',
    isUnstated: true,
    past: { line: 'check -', stdin: proof(48) },
    within: { line: 'check -', stdin: proof(20) },
  },
  {
    what: 'Work in a proof that is run',
    maximum: '25,000,000 steps, about one for each link',
    isUnstated: true,
    past: { line: 'check -', stdin: counting(25_000_001) },
    within: { line: 'check -', stdin: counting(1_000) },
  },
  {
    what: 'Nested uses and blocks in it',
    maximum: '400',
    past: { line: 'check -', stdin: descending(400) },
    within: { line: 'check -', stdin: descending(150) },
  },
  {
    what: 'Messages in an expanded proof',
    maximum: '200,000,000',
    isUnstated: true,
    past: { line: 'expand -', stdin: textbookProof({ n: 590, f: 588, rounds: 588 }) },
  },
  {
    what: 'Links in the gaps of a sketch',
    maximum: '50,000,000 (times 40/n for n > 40)',
    past: { line: 'check -', stdin: 'sameview/chain 1\nn=9 f=7\nα^0 ≈ α^n' },
  },
  {
    what: 'Steps in statements',
    maximum: '10,000',
    past: { line: 'check -', stdin: `sameview/chain 1\nn=3 f=1\nα^i${' ~ α^i'.repeat(10_000)}` },
  },
  {
    what: 'Nested definitions',
    maximum: '500',
    past: { line: 'check -', stdin: nestedDefinitions(501) },
    within: { line: 'check -', stdin: nestedDefinitions(500) },
  },
  {
    what: 'Assignments of variables',
    maximum: '10,000,000',
    past: { line: 'check -', stdin: 'sameview/chain 1\nn=100 f=1\nα_j^i ~ α_l^k' },
  },
  {
    what: 'Executions in instances',
    maximum: '1,000,000 (fewer if large)',
    past: { line: 'check -', stdin: 'sameview/chain 1\nn=300 f=1\nα_j^i ~ α_{j+1}^i' },
  },
  {
    what: 'Processes in a shortest chain',
    maximum: '20',
    past: { line: 'generate -n 21 -f 1 --strategy shortest' },
  },
  {
    what: 'States in a shortest-chain search',
    maximum: '40,000,000',
    past: { line: 'generate -n 8 -f 6 --strategy shortest' },
  },
  {
    what: 'Processes in k-set agreement',
    maximum: '31',
    past: { line: 'generate -n 40 -f 20 --agreement 2' },
    within: { line: 'generate -n 5 -f 2 --agreement 2' },
  },
  { what: 'Processes in a graph', maximum: '20', past: { line: 'graph -n 21 -f 1' } },
  {
    what: 'Facets in a drawn graph',
    maximum: '10,000, with up to 8 processes and 20 rounds',
    past: { line: 'graph -n 6 -f 1 --format svg' },
    within: { line: 'graph -n 4 -f 1 --format svg' },
  },
  {
    what: 'Names heard or known in views',
    maximum: '4,000,000',
    past: { line: `view ${zeros(200)} -f 198` },
    within: { line: `view ${zeros(200)} -f 198 --process p0` },
  },
  {
    what: 'Executions in a diagram',
    maximum: '5,000',
    past: { line: 'draw -n 6 -f 4 --strip 0..5000' },
  },
  {
    what: 'Messages in a drawn chain',
    maximum: '2,500,000',
    past: { line: `draw ${zeros(1000)} -r 1000` },
  },
  {
    what: 'Messages in a drawn run',
    maximum: '1,500',
    past: { line: 'recover - --crash p1 --format svg', stdin: exchanges(1501) },
    within: { line: 'recover - --crash p1 --format svg', stdin: exchanges(1500) },
  },
  {
    what: 'Messages in all diagrams',
    maximum: '100,000',
    past: { line: 'recover - --steps --format svg', stdin: dominoes(320) },
  },
  {
    what: 'Messages in an explored run',
    maximum: '5,000',
    past: { line: 'explore -', stdin: exchanges(5001) },
    within: { line: 'explore -', stdin: exchanges(5000) },
  },
  {
    what: 'Rollbacks in an explored run',
    maximum: '1,000',
    past: { line: 'explore -', stdin: dominoes(1000) },
  },
  {
    what: 'Events in a run',
    maximum: '4,000,000',
    past: { line: 'recover -', stdin: `p0:${' .'.repeat(2e6)}\np1:${' .'.repeat(2e6 + 1)}\n` },
  },
  {
    what: 'Lines in a vector-clock log',
    maximum: '5,000,000',
    past: { line: 'recover - --log', stdin: `a {"a":1} start\n${'-\n'.repeat(5_000_000)}` },
  },
  {
    what: 'Events in a vector-clock log',
    maximum: '1,000,000',
    past: { line: 'recover - --log', stdin: 'a {"a":1} start\n'.repeat(1_000_001) },
  },
  {
    what: 'Entries in all its clocks',
    maximum: '5,000,000',
    past: { line: 'recover - --log', stdin: `P0 [1${',0'.repeat(999)}] start\n`.repeat(5001) },
  },
  {
    what: 'One document in a span export',
    maximum: '128 MB',
    past: { line: 'recover -', stdin: `{"resourceSpans":[${' '.repeat(128_000_000)}` },
  },
  {
    what: 'Zigzag paths in a list',
    maximum: '100,000',
    past: { line: 'recover zigzag - p0.1 --limit 100001', stdin: exchanges(1) },
  },
  {
    what: 'Steps in a story',
    maximum: '9,999',
    past: { line: 'replicate -', stdin: resends(9997) },
  },
  {
    what: 'Memory for the events of a story',
    maximum: '450 MB (estimated)',
    past: { line: 'replicate -', stdin: resends(500) },
  },
  {
    what: 'Events in a story',
    maximum: '20,000',
    past: { line: 'replicate -', stdin: story(11) },
    within: { line: 'replicate -', stdin: story(1) },
  },
  {
    what: 'Steps in a log or story on a page',
    maximum: '5,000',
    past: { line: 'explore -', stdin: log(5001) },
    within: { line: 'explore -', stdin: log(5000) },
  },
  {
    what: 'Slots in a story with --steps',
    maximum: '5,000,000 (events × servers × slots)',
    isUnstated: true,
    past: { line: 'replicate - --steps', stdin: story(10) },
  },
];

/** The first line that a command writes about its failure, without the place. */
async function diagnosed({ line, stdin = '' }: Command): Promise<{ exit: number; told: string }> {
  const { exit, stdout, stderr } = await sameview(line, { stdin });
  const [told = ''] = `${stderr}${stdout}`.split('\n');
  return { exit, told: told.replace(/^.*?(?=(usage|[a-z]+\.[a-z-]+): )/, '') };
}

/** The number with which a maximum begins, as a diagnostic would give it without commas. */
function numberIn(maximum: string): string {
  const amount = Number.parseInt(maximum.replaceAll(',', ''), 10);
  return String(maximum.endsWith('MiB') ? amount * 2 ** 20 : amount);
}

test('the limits table agrees with the diagnostics (UPDATE_DOCS=1 rewrites it)', async () => {
  const rows: string[][] = [['limit', 'maximum', 'diagnostic', 'exit']];
  for (const { what, maximum, isUnstated, past } of LIMITS) {
    const { exit, told } = await diagnosed(past);
    const [, code = '', message = ''] = /^(\S+): (.*)$/.exec(told) ?? [];
    const numbers = message.replaceAll(',', '').match(/\d+/g);
    if (!isUnstated) expect(numbers, what).toContain(numberIn(maximum));
    rows.push([what, maximum, `\`${code}\``, String(exit)]);
  }
  const text = readFileSync(PAGE, 'utf8');
  expect(text).toMatch(/^\| limit +\| maximum +\| diagnostic +\| exit +\|$/m);
  const fresh = withTable(text, rows);
  if (process.env['UPDATE_DOCS']) writeFileSync(PAGE, fresh);
  else expect(text).toBe(fresh);
});

test.each(LIMITS.flatMap(({ what, within }) => (within ? [{ what, ...within }] : [])))(
  'a command within the limit succeeds: $what',
  async (command) => {
    expect((await sameview(command.line, command)).exit).toBeLessThan(2);
  },
);
