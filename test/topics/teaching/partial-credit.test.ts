import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';

test('a chain that ends where it starts earns no partial credit for a proof', async () => {
  const model = { n: 3, f: 1, rounds: 1 };
  const part = { name: 'proof', partial: true, model, claim: 'bound', problem: 'consensus' };
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts: [part] };
  const files = {
    'hw.json': JSON.stringify(assignment),
    'ada/proof.chain': 'n=3 f=1\n111\n~ 111 p0@1-p2\n~ 111 p0@1\n~ 111\n',
  };
  const { stdout } = await sameview('grade hw.json ada --single --json', { files });
  expect(JSON.parse(stdout).students[0].points).toBe(0);
});
