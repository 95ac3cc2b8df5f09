import { readdir, readFile } from 'node:fs/promises';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { spreadText } from '../../../src/explorer/views/spread.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { explainExecutionFault } from '../../../src/model/notation/explain-execution.js';
import { impossibility } from '../../../src/report/chain/conclusion.js';
import { notProvable } from '../../../src/similarity/generate/provable.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { executionSummary } from '../../../src/similarity/link/execution-summary.js';
import { linkReason } from '../../../src/similarity/link/link-reason.js';
import {
  changeSentences,
  propagationSentences,
} from '../../../src/similarity/link/reason-sentences.js';
import { pairs, smallVariant } from '../../arbitraries.js';
import { draws, law, slowTest } from '../../law.js';
import { disagreements } from './agreement.js';

test.each([
  [
    '1 rounds',
    'of 2 round',
    'if 1 of them crash',
    'p1 and p2 sees',
    'p1–p3: correct in both, and sees',
  ],
])('the grammar check finds singular/plural mismatches such as "%s"', (...texts) => {
  for (const text of texts) expect(disagreements(text)).toHaveLength(1);
});

describe('verbs and nouns agree with their number', () => {
  law([pairs(smallVariant), fc.nat(4)], { numRuns: draws(1000) })(
    'in sentences that compare two executions',
    ({ model, a, b }, asked) => {
      const comparison = compare(model, a, b);
      const reason = linkReason(comparison);
      const sentences = [
        ...changeSentences(reason, {}),
        ...propagationSentences(reason, {}),
        spreadText(comparison, asked % (model.rounds + 1), {}),
        executionSummary(a, {}),
      ];
      expect(sentences.join(' ')).toMatch(/\b(p\d|process)/);
      expect(sentences.flatMap(disagreements)).toEqual([]);
    },
  );

  test('in sentences about a model', () => {
    const sentences = smallModels().flatMap((model) => {
      const refusal = notProvable(model);
      const fault = { code: 'execution.inputs-length', path: [], found: model.f } as const;
      return [
        ...(refusal ? [refusal.message, refusal.hint ?? ''] : []),
        impossibility(model),
        explainExecutionFault(fault, model).message,
      ];
    });
    expect(sentences.join(' ')).toMatch(/\b(p\d|process)/);
    expect(sentences.flatMap(disagreements)).toEqual([]);
  });

  slowTest('in command output in the docs, the scenarios and the error snapshots', async () => {
    const files = await Promise.all(
      ['docs', 'scenarios', 'test', 'src/support/input/explanations', 'src/topics'].map(
        async (folder) =>
          (await readdir(folder, { recursive: true })).map((name) => `${folder}/${name}`),
      ),
    );
    const printed = files.flat().filter((it) => /\.md$|scenario\.json$|\/words\/.*\.txt$/.test(it));
    expect(printed.length).toBeGreaterThan(100);
    const found = printed.map(async (file) => {
      const text = (await readFile(file, 'utf8')).replace(/\s+/g, ' ');
      return disagreements(text).map((it) => `${file}: ${it}`);
    });
    expect((await Promise.all(found)).flat()).toEqual([]);
  });
});

function smallModels(): readonly Model[] {
  const sizes = [1, 2, 3, 4, 5];
  return sizes.flatMap((n) =>
    [0, ...sizes]
      .filter((f) => f <= n)
      .flatMap((f) => [0, 1, 2, 3].map((rounds) => ({ n, f, rounds }))),
  );
}
