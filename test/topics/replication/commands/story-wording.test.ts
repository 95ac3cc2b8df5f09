import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { DEFAULT_NAMES } from '../../../../src/support/text/names.js';
import { newServers } from '../../../../src/topics/replication/protocol/instance.js';
import { BREAKABLE_RULES } from '../../../../src/topics/replication/protocol/rule.js';
import { slotsByEvent } from '../../../../src/topics/replication/report/story-slots.js';
import { playStory } from '../../../../src/topics/replication/story/play-story.js';
import { sameview } from '../../../app/cli/sameview.js';
import { ROOT } from '../../../folder.js';
import { draws, law, slowLaw, slowTest } from '../../../law.js';
import { TAKEOVER } from '../report/stories.js';
import { CLUSTER } from '../setup.js';

/* What `replicate` says about stories, checked only through its input and output. */

async function told(fields: object, options = ''): Promise<string> {
  const story = { format: 'sameview/replication', version: 1, servers: 3, ...fields };
  const { stdout, stderr } = await sameview(`replicate - ${options}`, {
    stdin: JSON.stringify(story),
  });
  expect(stderr).toBe('');
  return stdout;
}

const cluster = fc.integer({ min: 2, max: 6 }).chain((servers) =>
  fc.record({
    servers: fc.constant(servers),
    others: fc.subarray(Array.from({ length: servers - 1 }, (_, i) => i + 1)),
  }),
);

slowLaw([cluster, fc.boolean()], { numRuns: draws(200) })(
  'a server leads exactly if it has received promises from a majority',
  async ({ servers, others }, hasRequest) => {
    const steps = [
      ...(hasRequest ? [{ request: 'a1 x=1', to: 0 }] : []),
      { campaign: 0 },
      { deliver: { kind: 'prepare' } },
      ...others.map((from) => ({ deliver: { kind: 'promise', from } })),
    ];
    const hasMajority = 2 * (others.length + 1) > servers;
    for (const options of ['', '--steps', '--slots', '--slots --steps']) {
      const [story = ''] = (await told({ servers, steps }, options)).split(
        options === '--steps' ? 'After:' : '\0',
      );
      const lastRow = story.match(/^ {2}p0 {2}.*/gm)?.at(-1);
      expect(lastRow).toContain(hasMajority ? 'leads ballot 1' : 'campaigns, ballot 1');
      expect(story.includes('leads')).toBe(hasMajority);
    }
  },
);

test('the promise that completes a quorum has an effect, even without proposals', async () => {
  const text = await told({ steps: [{ campaign: 0 }, { deliver: 'all' }] }, '--steps');
  expect(text).toContain('p0 receives "promise 1" from p1: leads ballot 1\n');
});

law([cluster, fc.boolean()], { numRuns: draws(100) })(
  'exactly the servers that start down are drawn as down',
  async ({ servers, others }, recovers) => {
    const state = others.map((server) => ({ server, down: true }));
    const recoveries = recovers ? others.map((recover) => ({ recover })) : [];
    const story = { servers, state, steps: [{ campaign: 0 }, { lose: 'all' }, ...recoveries] };
    const down = (await told(story, '--format svg')).matchAll(/p(\d): starts down/g);
    expect([...down].map(([, server]) => Number(server))).toEqual(others);

    const everyMessage = await told(story, '--format svg --messages all');
    expect(everyMessage.includes(recovers ? '>down<' : '>crash<')).toBe(others.length > 0);
  },
);

const OUTPUTS = [
  '',
  '--steps',
  '--slots',
  '--slots --steps --table 2',
  '--format json',
  '--format svg',
  '--format svg --messages all',
  '--format svg --slots',
];

async function counterexample(rule: string): Promise<object> {
  if (rule !== 'promise-not-raised')
    return JSON.parse((await sameview(`replicate explore --break ${rule} --format story`)).stdout);
  const path = 'scenarios/replication/replicate-without-promise-not-raised/story.json';
  return JSON.parse(readFileSync(join(ROOT, path), 'utf8'));
}

for (const rule of Object.keys(BREAKABLE_RULES))
  slowTest(`a story that breaks ${rule} says so, and does not justify the bug`, async () => {
    const story = await counterexample(rule);
    for (const options of OUTPUTS) {
      const output = await told(story, options);
      expect(output).toContain(rule);
      expect(output).not.toMatch(/may already be chosen|once a quorum has promised/);
    }
    expect(await told(story)).toMatch(/^p\d breaks the rule when it/m);
    expect(await told(story, '--steps')).toContain('(this breaks the rule)');
  });

test('only the step in which a correct server would act differently is blamed', async () => {
  const text = await told({ break: 'own-value', steps: TAKEOVER });
  expect(text.match(/.*breaks the rule.*/g)).toEqual([
    'p1 breaks the rule when it receives "promise 2" from p2.',
  ]);
});

test('the title of a safe story with a broken rule does not praise the leader', async () => {
  const figure = await told({ break: 'lowest-ballot', steps: TAKEOVER }, '--format svg');
  expect(figure).toContain('Multi-Paxos with a broken rule: no violation so far');
});

test.each([
  ['small-quorums', '', 'has counted votes from only 1 of 3 servers', 'a quorum has accepted'],
  ['skip-phase-1', '', 'without asking for promises', 'one message covers'],
  ['skip-phase-1', '--slots', 'p0 skips phase 1', 'Phase 1 for'],
  ['skip-phase-1', '', 'Phase 2: p0 proposes:', 'has promises'],
  ['skip-phase-1', '', 'p0 skips phase 1 @1', 'prepare'],
  ['skip-phase-1', '--format svg', 'skips phase 1 @1', 'prepare'],
  ['skip-phase-1', '--format tikz', 'skips phase 1', 'Phase 1'],
])('%s %s is not told as the correct protocol', async (rule, options, truth, falsehood) => {
  const steps = [{ request: 'a1 x=1', to: 0 }, { campaign: 0 }];
  const text = await told({ break: rule, steps }, options);
  expect(text).toContain(truth);
  expect(text).not.toContain(falsehood);
});

test('no slot is marked as asked about if phase 1 is skipped', () => {
  const story = {
    title: undefined,
    cluster: { ...CLUSTER, broken: 'skip-phase-1' },
    start: newServers(CLUSTER, 1),
    steps: [{ kind: 'campaign', server: 0 }],
    isRequested: () => true,
  } as const;
  const { steps } = slotsByEvent(story, playStory(story), DEFAULT_NAMES);
  expect(steps.map(({ asked }) => asked)).toEqual([undefined, undefined]);
});

test('a leader that skips phase 1 resends in the ballot of its campaign', async () => {
  const steps = [{ request: 'a1 x=1', to: 0 }, { campaign: 0 }, { lose: 'all' }, { resend: 0 }];
  expect(await told({ break: 'skip-phase-1', steps })).toContain('p0 resends @1');
});

test('the votes that a leader has counted are not told as all the votes', async () => {
  const steps = [{ request: 'a1 x=5', to: 0 }, { campaign: 0 }, { deliver: 'all' }];
  const text = await told({ servers: 4, break: 'half-is-majority', steps });
  expect(text.match(/ accepted @1/g)).toHaveLength(3);
  expect(text).toContain('although it has counted votes from only 2 of 4 servers.');
});

test('only the slots that a server has executed count, if it executes past a gap', async () => {
  // p0 knows slot 3 from the start but never executes it, because it does not learn slot 2.
  const story = {
    break: 'execute-past-gap',
    chosen: { 1: 'a1 x=1', 3: 'a3 y=3' },
    state: [{ server: 0, waiting: ['b1 z=4'] }],
    steps: [
      { campaign: 0 },
      { deliver: { kind: 'prepare' } },
      { deliver: { kind: 'promise' } },
      { deliver: { kind: 'accept', slot: 4 } },
      { deliver: { kind: 'accepted' } },
    ],
  };
  const text = await told(story);
  expect(text).toContain('p0: 2 slots executed (slots 1 and 4); state: x=1 z=4\n');
  expect(text).toContain('p1 and p2: 1 slot executed; state: x=1\n');
  expect(text).not.toContain('[a3]✓');

  const { after } = JSON.parse(await told(story, '--format json'));
  expect(after[0]).toMatchObject({ executed: 4, executedSlots: [1, 4] });
  expect(after[1]).not.toHaveProperty('executedSlots');
});

test('a late prepare is told with its ballot, and not as part of a later campaign', async () => {
  const steps = [{ campaign: 0 }, { campaign: 1 }, { deliver: 'all' }];
  const text = await told({ steps });
  expect(text).toMatch(/Phase 1 with ballot 2.*\np2 promises ballot 1 to p0, reporting/s);
  expect(text).toContain(
    "\np1 ignores p0's prepare for ballot 1 because it has promised ballot 2.",
  );
  expect(text).toContain('\n  p2 promises, reporting');
});
