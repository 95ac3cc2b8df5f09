import { expect, test } from 'vitest';
import { GeneratedLinks } from '../../../src/commands/check/generated-links.js';
import { type CheckPool, TaskRunner } from '../../../src/proof/check/parallel/task.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';

test('a check does not block on busy worker threads, and uses their results later', async () => {
  const model = { n: 9, f: 7, rounds: 7 };
  const chain = textbook(model);
  const to = length(chain.derivation);
  const finish: (() => void)[] = [];
  const pool: CheckPool = {
    size: 1,
    run: (task) => new Promise((resolve) => finish.push(() => resolve(new TaskRunner().run(task)))),
    close: async () => undefined,
  };
  const task = { kind: 'stretch', strategy: 'textbook', model, from: 0n, to } as const;
  const check = new GeneratedLinks(chain, task, undefined, async () => pool);
  while (finish.length === 0) await check.advance();
  const { links } = check.known;
  expect(await check.advance()).toBeUndefined();
  expect(check.known.links).toBe(links);
  finish[0]!();
  await check.advance();
  expect(check.known.links).toBe(2n * links);
});
