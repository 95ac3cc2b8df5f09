import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { EXIT } from '../../src/commands/framework/host/host.js';
import { sameview } from '../app/cli/sameview.js';
import { sharedFolder } from '../folder.js';
import { largest } from '../law.js';
import { formal } from '../tool.js';

const folder = sharedFolder();

/** What Coq says of a file, with the proofs that are built. */
function coqc(text: string, proofs: string) {
  writeFileSync(join(folder, 'chain.v'), text);
  const { status, stdout, stderr } = spawnSync('coqc', ['-Q', proofs, 'SameView', 'chain.v'], {
    cwd: folder,
    encoding: 'utf8',
  });
  return { status, said: stdout + stderr };
}

test.for([
  '-n 3 -f 1',
  '-n 4 -f 2',
  ...largest('-n 5 -f 3'),
  '-n 4 -f 2 --failures general-omission --strategy shortest',
  '-n 2 -f 1 -r 3 --failures message-loss',
])('Coq proves the theorem from the chain: %s', async (model, context) => {
  const proofs = dirname(formal('Checker.vo', context));
  const { stdout } = await sameview(`generate ${model} --format coq`);
  const { status, said } = coqc(`${stdout}\nPrint Assumptions no_algorithm.\n`, proofs);
  expect(said).toBe('Closed under the global context\n');
  expect(status).toBe(0);
});

test('Coq rejects a chain with a wrong witness', async (context) => {
  const proofs = dirname(formal('Checker.vo', context));
  const { stdout } = await sameview('generate -n 3 -f 1 --format coq');
  const wrong = stdout.replace('(Some 1,', '(Some 0,');
  expect(coqc(wrong, proofs)).toMatchObject({
    status: 1,
    said: expect.stringContaining('Unable to unify'),
  });
});

test.each(['--from 3', '--count 3', '--shard 1/2', '--values 3', '--failures one-per-round'])(
  'generate --format coq rejects a partial chain or an unsupported model: %s',
  async (option) => {
    const { exit, stderr } = await sameview(`generate -n 4 -f 2 --format coq ${option}`);
    expect(exit).toBe(EXIT.invalid);
    expect(stderr).toContain('the Coq theorem');
  },
);
