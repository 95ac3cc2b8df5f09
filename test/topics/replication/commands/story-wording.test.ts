import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { BREAKABLE_RULES } from '../../../../src/topics/replication/protocol/rule.js';
import { sameview } from '../../../app/cli/sameview.js';
import { ROOT } from '../../../folder.js';
import { draws, law, slowTest } from '../../../law.js';
import { TAKEOVER } from '../report/stories.js';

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

law([cluster, fc.boolean()], { numRuns: draws(200) })(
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
  ['small-quorums', '', 'although only 1 of 3 servers voted for it', 'a quorum has accepted'],
  ['skip-phase-1', '', 'without asking for promises', 'one message covers'],
  ['skip-phase-1', '--slots', 'p0 skips phase 1', 'Phase 1 for'],
])('%s %s is not told as the correct protocol', async (rule, options, truth, falsehood) => {
  const steps = [{ request: 'a1 x=1', to: 0 }, { campaign: 0 }];
  const text = await told({ break: rule, steps }, options);
  expect(text).toContain(truth);
  expect(text).not.toContain(falsehood);
});
