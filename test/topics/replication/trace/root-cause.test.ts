import { expect, test } from 'vitest';
import type { TraceHeader } from '../../../../src/topics/replication/trace/event.js';
import { outcome, paxos } from './log.js';

const ORDERS = ['abc', 'acb', 'bac', 'bca', 'cab', 'cba'];

/** The distinct diagnoses, as `LINE: CODE`, of the three servers' logs in every order. */
async function diagnoses(
  log: string,
  check: (lines: readonly string[]) => Promise<string>,
): Promise<readonly string[]> {
  const found = new Set<string>();
  for (const order of ORDERS) {
    const lines = [...order].flatMap((server) =>
      log.split('; ').filter((line) => line.startsWith(server)),
    );
    const [line, code] = (await check(lines)).split(' ');
    found.add(`${lines[Number(line) - 1]}: ${code}`);
  }
  return [...found];
}

const MERGED: TraceHeader = { servers: ['a', 'b', 'c'], order: 'servers' };

const ACCEPTED = 'b promise 1; c promise 1; b propose 1 1 x; b accept 1 1 x';
const REPORTED = `${ACCEPTED}; b promise 2 accepted=[1:1:x]; c promise 2`;
const OVERRULED = `${REPORTED}; c propose 2 1 y; c accept 2 1 y; b accept 2 1 y; a chosen 1 y`;

test.each([
  ['a learner and an acceptor', OVERRULED, 'c propose 2 1 y: trace.propose-not-highest'],
  [
    'a learner whose late promise it could have used',
    `${REPORTED}; c propose 2 1 y; c accept 2 1 y; a chosen 1 y; a promise 2`,
    'c propose 2 1 y: trace.propose-not-highest',
  ],
  [
    'a replica that executes the value',
    'c promise 1; c propose 1 1 x; c accept 1 1 x; b accept 1 1 x; a execute 1 x',
    'c propose 1 1 x: trace.propose-without-quorum',
  ],
  [
    'a leader that only seems to ignore a report',
    `${REPORTED}; a chosen 1 x; a promise 2; c propose 2 1 y`,
    'a chosen 1 x: trace.chosen-without-quorum',
  ],
])('a Paxos violation that blocks %s is blamed on its own line', async (_, log, expected) => {
  expect(await diagnoses(log, (it) => outcome(paxos(it.join('; ')), MERGED))).toEqual([expected]);
});

const parser = [
  '^(?<server>\\w) (?<event>vote|lead) (?<term>\\d)( (?<candidate>\\w))?' +
    '( (?<lastIndex>\\d)@(?<lastTerm>\\d))?$',
  '^(?<server>\\w) (?<event>\\w+) (?<index>\\d)(@(?<term>\\d))?$',
];
const RAFT: TraceHeader = { ...MERGED, protocol: 'raft', mapping: { parser } };

test.each([
  [
    'its followers',
    'c vote 1 c; c lead 1; c append 1@1; a append 1@1; b append 1@1',
    'c lead 1: trace.lead-without-quorum',
  ],
  [
    'a voter that relies on its next entry',
    'b vote 1 c; c lead 1; c append 1@1; c commit 1; c append 2@1; a vote 2 c 2@1',
    'c commit 1: trace.commit-without-quorum',
  ],
  [
    'the next leader',
    'b vote 1 c; c lead 1; c append 1@1; c commit 1; c vote 2 a; a lead 2',
    'c commit 1: trace.commit-without-quorum',
  ],
])('a Raft violation that blocks %s is blamed on its own line', async (_, log, expected) => {
  expect(await diagnoses(log, (it) => outcome(it.join('\n'), RAFT))).toEqual([expected]);
});
