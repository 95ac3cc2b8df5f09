import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatValue } from '../../../../src/topics/replication/protocol/command.js';
import type { Server } from '../../../../src/topics/replication/protocol/server.js';
import { EVERY_FAULT } from '../../../../src/topics/replication/search/schedule.js';
import { draws, largest, law } from '../../../law.js';
import { type AcceptorState, type Corner, keyOf, reachable } from '../../../oracle/paxos-votes.js';
import { randomSchedule } from '../search/random-schedule.js';
import { readFields } from '../setup.js';

/** The story that begins in a state: all that is in stable storage is stated. */
function storyFrom(servers: readonly Server[], leaders: number): object {
  const chosen = new Map(
    servers.flatMap((it) => it.chosen.map(({ slot, value }) => [`${slot}`, formatValue(value)])),
  );
  const state = servers.map((it) => ({
    server: it.id,
    promised: it.promised,
    knows: it.chosen.map(({ slot }) => `${slot}`),
    accepted: it.votes.map((vote) => ({ ...vote, value: formatValue(vote.value) })),
  }));
  return { servers: servers.length, leaders, chosen: Object.fromEntries(chosen), state };
}

async function codeOf(story: object): Promise<string> {
  const result = await readFields(story);
  return result.kind === 'invalid' ? result.diagnostic.code : 'taken';
}

law(
  [
    fc.integer({ min: 1, max: 1e6 }),
    fc.integer({ min: 1, max: 5 }),
    fc.integer({ min: 1, max: 90 }),
  ],
  { numRuns: draws(150) },
)(
  'any state that a simulation reaches is accepted as a Paxos script’s initial state',
  async (seed, servers, steps) => {
    const leaders = 1 + (seed % servers);
    const cluster = {
      servers,
      leaders,
      slots: undefined,
      fill: 'no-op',
      broken: undefined,
    } as const;
    const run = randomSchedule({ ...EVERY_FAULT, campaigns: 0.15, cluster, seed, steps });
    expect(await codeOf(storyFrom(run.servers, leaders))).toBe('taken');
  },
);

describe('a script’s initial state is accepted exactly if Paxos can reach it', () => {
  const corners: readonly Corner[] = [
    { servers: 3, leaders: 3, ballots: 2, values: ['a1 x=1', 'b1 x=2'] },
    ...largest(
      { servers: 3, leaders: 2, ballots: 3, values: ['a1 x=1', 'b1 x=2'] },
      { servers: 4, leaders: 2, ballots: 2, values: ['a1 x=1', 'b1 x=2'] },
    ),
  ];
  test.each(corners)(
    'with $servers servers, $leaders leaders, $ballots ballots',
    async (corner) => {
      const possible = reachable(corner);
      const wrong: string[] = [];
      for (const state of statesOf(corner)) {
        const code = await codeOf(slotOne(state, corner));
        if ((code === 'taken') !== possible.has(keyOf(state)))
          wrong.push(`${keyOf(state)} ${code}`);
      }
      expect(wrong).toEqual([]);
    },
  );
});

function slotOne(state: readonly AcceptorState[], { servers, leaders }: Corner): object {
  return {
    servers,
    leaders,
    state: state.map(([promised, ballot, value], server) => ({
      server,
      promised,
      accepted: ballot === 0 ? [] : [{ slot: 1, ballot, value }],
    })),
  };
}

/** All promises and last votes of a corner, possible or not; two equal servers count once. */
function* statesOf(
  corner: Corner,
  before: readonly AcceptorState[] = [],
): Generator<readonly AcceptorState[]> {
  if (before.length === corner.servers) yield before;
  else for (const next of acceptorsOf(corner)) yield* statesOf(corner, [...before, next]);
}

function* acceptorsOf({ ballots, values }: Corner): Generator<AcceptorState> {
  for (let promised = 0; promised <= ballots; promised++) {
    yield [promised, 0, ''];
    for (let ballot = 1; ballot <= promised; ballot++)
      for (const value of values) yield [promised, ballot, value];
  }
}

/** What the promises are filled in to; the code of the diagnostic if the story is refused. */
async function promisesOf(
  corner: Pick<Corner, 'servers' | 'leaders'>,
  state: readonly object[],
): Promise<readonly number[] | string> {
  const story = { servers: corner.servers, leaders: corner.leaders, state };
  const result = await readFields(story);
  if (result.kind === 'invalid') return result.diagnostic.code;
  return result.story.start.map(({ promised }) => promised);
}

describe('the promise inferred for a server whose initial state gives none', () => {
  test.each([3, ...largest(4)])('is the lowest that Paxos allows: %i servers', async (servers) => {
    const corner = { servers, leaders: 1, ballots: 2, values: ['a1 x=1'] };
    const wrong: object[] = [];
    for (const [key, possible] of [...completionsOf(corner)]) {
      const state: readonly object[] = JSON.parse(key);
      const found = await promisesOf(corner, state);
      const highest = (promises: readonly number[]): number =>
        Math.max(...promises.filter((_, i) => !('promised' in state[i]!)));
      const least = Math.min(...possible.map(highest));
      const isLowest =
        typeof found !== 'string' &&
        highest(found) === least &&
        possible.some((it) => `${it}` === `${found}`);
      if (!isLowest) wrong.push({ state, found, possible });
    }
    expect(wrong).toEqual([]);
  });

  const three = { servers: 3, leaders: 3 };
  const five = { servers: 5, leaders: 5 };
  const vote = (value: string, ballot: number) => [{ slot: 1, ballot, value }];

  test('is not raised to a ballot that another server has promised for itself', async () => {
    const state = [
      { server: 1, accepted: vote('b1 x=2', 2) },
      { server: 4, promised: 10 },
    ];
    expect(await promisesOf(five, state)).toEqual([2, 2, 2, 2, 10]);
  });

  test('is raised only for servers without a vote, if they form a quorum', async () => {
    const state = [
      { server: 1, accepted: vote('b1 x=2', 2) },
      { server: 3, accepted: [{ slot: 2, ballot: 9, value: 'c1 x=3' }] },
    ];
    expect(await promisesOf(five, state)).toEqual([9, 2, 9, 9, 9]);
  });

  test('is no higher than the votes require', async () => {
    const votes = [
      { server: 1, accepted: vote('a1 x=1', 1) },
      { server: 2, accepted: vote('a1 x=1', 1) },
    ];
    expect(await promisesOf(three, votes)).toEqual([1, 1, 1]);
  });

  test('is raised to the ballot of another server’s vote', async () => {
    const votes = [{ server: 2, accepted: vote('a1 x=1', 3) }];
    expect(await promisesOf(three, votes)).toEqual([3, 3, 3]);
  });

  test('cannot make up for another server’s stated promise that is too low', async () => {
    const state = [
      { server: 0, promised: 0 },
      { server: 1, accepted: vote('a1 x=1', 1) },
    ];
    expect(await promisesOf(three, state)).toBe('story.ballot-owner');
  });
});

/**
 * Each state that Paxos reaches, with some of its promises left out as a story leaves them out, and
 * the promises of all states that this can mean.
 */
function completionsOf(corner: Corner): ReadonlyMap<string, readonly (readonly number[])[]> {
  const found = new Map<string, (readonly number[])[]>();
  for (const key of reachable(corner)) {
    const states = key.split(/ (?=\d+:)/).map((it) => it.split(':'));
    for (let open = 1; open < 2 ** corner.servers; open++) {
      const state = states.map(([promised, ballot, value], server) => ({
        server,
        ...((open >> server) % 2 === 1 ? {} : { promised: Number(promised) }),
        accepted: ballot === '0' ? [] : [{ slot: 1, ballot: Number(ballot), value }],
      }));
      const text = JSON.stringify(state);
      found.set(text, [...(found.get(text) ?? []), states.map(([promised]) => Number(promised))]);
    }
  }
  return found;
}
