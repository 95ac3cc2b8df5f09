import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { draws, law } from '../../../law.js';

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
