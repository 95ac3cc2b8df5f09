import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

test('the dependency graph has the names of the checkpoints', async () => {
  const stdin = 'p0: [X1] m! [X2] x\np1: [Y1] m? [Y2]\n';
  expect((await sameview('recover - --format dot', { stdin })).stdout).toContain('label="2 (Y2)"');
});
