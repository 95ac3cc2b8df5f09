import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

test.each(["'000 p0@1 p1@1' -r 6", '00000000 -r 3'])(
  'at any width, each panel of %s has whole round labels',
  async (execution) => {
    for (let width = 20; width <= 60; width++) {
      const { stdout } = await sameview(`draw ${execution} --width ${width} --no-legend`);
      const headers = stdout.match(/^.*(?=\np0 {2}|\np0 0|\np0$)/gm)!;
      for (const header of headers) expect(header).toMatch(/^(?: +(?:round )?\d+)+$/);
    }
  },
);
