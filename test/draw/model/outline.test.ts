import { expect, test } from 'vitest';
import { outlineLevel } from '../../../src/draw/model/outline.js';
import { lemmasOf } from '../../../src/report/figure-content/lemma-outline.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';

// With n=6 and f=4, the longest part of "silence p0 from round 1" is not the recursive one.
test.each([
  [3, 1],
  [4, 2],
  [6, 4],
  [12, 2],
  [30, 28],
])(
  'the proof overview for n=%i and f=%i nests one lemma per round, each silencing a new process',
  (n, f) => {
    const expanded: string[] = [];
    let level = outlineLevel(lemmasOf(textbook({ n, f, rounds: f }).derivation));
    for (let it = level.entries[level.opened]; it; it = level.entries[level.opened]) {
      expanded.push(it.title);
      level = outlineLevel(it);
    }
    const silenced = Array.from({ length: f }, (_, i) => (i === 0 ? 0 : n - i));
    const recursion = silenced.flatMap((p, i) => [
      ...(i === 0 ? [] : [`lose p${silenced[i - 1]}→p${p} in round ${i}`]),
      `silence p${p} from round ${i + 1}`,
    ]);
    expect(expanded).toEqual(['α^0 to α^1', ...recursion]);
  },
);
