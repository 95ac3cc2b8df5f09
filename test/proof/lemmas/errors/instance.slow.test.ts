import { describe, expect, test } from 'vitest';
import type { Execution } from '../../../../src/kernel/model/execution.js';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import { withLemmaFix } from '../../../../src/proof/fix/lemmas/find-fix.js';
import { explainVerdict } from '../../../../src/proof/lemmas/errors/explain.js';
import type { ErrorInstance } from '../../../../src/proof/lemmas/errors/trail.js';
import { readProof } from '../../../../src/proof/lemmas/format/kernel-proof.js';
import { writeProof } from '../../../../src/proof/lemmas/format/write.js';
import { editedLines } from '../../../../src/support/input/fix.js';
import { runToEnd } from '../../../../src/support/work.js';
import { type Call, follow, unroll } from '../../../oracle/unroll.js';
import { mutants } from '../mutants.js';
import { check, proofOf, shipped } from '../read.js';

const MODELS = [
  { n: 4, f: 2, rounds: 2 },
  { n: 5, f: 3, rounds: 3 },
] as const;

/** What the oracle says about each error. */
const REASONS: Readonly<Record<string, RegExp>> = {
  'link.no-witness': /no link/,
  'link.view-differs': /no link/,
  'link.witness-faulty': /no link/,
  'execution.too-many-crashes': /too many crashes/,
  'proof.start': /elsewhere/,
  'proof.end': /elsewhere/,
  'proof.round': /no such round/,
  'proof.crashed': /crashed before|no longer there/,
  'proof.still-speaks': /not the last round/,
  'proof.not-sent': /no such message|not the last round/,
  'proof.not-missing': /no such message|not the last round/,
  'proof.same-input': /proposes the same/,
  'proof.no-change': /nobody receives/,
  'proof.too-few': /not so many/,
  'claim.end': /the end/,
};

const textOf = (execution: Execution | undefined) =>
  execution &&
  formatExecution({
    ...execution,
    crashes: execution.crashes.toSorted((a, b) => a.process - b.process),
  });

const callsOf = ({ calls }: ErrorInstance) =>
  calls.map(
    ({ applied: it }): Call => [it!.lemma!.name, it!.processes, it!.round, it!.alive.length],
  );

async function* rejected(texts: readonly string[], model: (typeof MODELS)[number]) {
  for (const text of new Set(texts)) {
    const read = await readProof(text);
    if (read.kind === 'invalid') continue;
    const verdict = check(read.proof, model, 'bound');
    if (verdict.kind === 'rejected')
      yield { text, read, ...runToEnd(explainVerdict(read, model, verdict)) };
  }
}

describe.each(await shipped())('in $name', ({ text: original, read: { written } }) => {
  const lines = original.split('\n');
  const without = (i: number) => lines.toSpliced(i, 1).join('\n');
  const drafts = [
    ...mutants(written).map((it) => writeProof(it)),
    ...lines.map((_, i) => without(i)),
  ];

  test.each(MODELS)('the oracle confirms the instance of every slip for %j', async (model) => {
    let confirmed = 0;
    for await (const { text, read, details } of rejected(drafts, model)) {
      const { instance } = details!;
      const { code } = instance.fault;
      confirmed++;
      if (code === 'proof.circular') {
        const cases = callsOf({ ...instance, calls: [...instance.calls, instance.step!] });
        const keys = cases.map((it) => `${it.toSpliced(1, 1)}`);
        expect(keys.slice(0, -1), text).toContain(keys.at(-1));
        continue;
      }
      const isOverBudget = code.startsWith('execution.') && instance.step?.applied !== undefined;
      const found = follow(read.written, model, callsOf(instance), isOverBudget);
      expect(found.why, code + text).toMatch(REASONS[code]!);
      expect(textOf(instance.reached), text).toBe(textOf(found.reached));
      expect(textOf(instance.next), text).toBe(textOf(found.next));
      expect(textOf(instance.required), text).not.toBe(textOf(found.reached));
    }
    expect(confirmed).toBeGreaterThan(40);
  });

  test('a wrong round, a wrong process and a missing undo each get a fix that works', async () => {
    const [model] = MODELS;
    const slips = [
      [/k\+1/, 'k'],
      [/k\+1/, 'k+2'],
      [/round 1/, 'round 2'],
      [/in round k/, 'in round k+1'],
      [/\(q\)/, '(p)'],
      [/p→q/, 'q→p'],
      [/undo /, ''],
      [/(undo|restore) .*/, ''],
    ] as const;
    const texts = lines.flatMap((line, i) =>
      slips.map(([from, to]) => lines.with(i, line.replace(from, to)).join('\n')),
    );
    let fixed = 0;
    for await (const { text, read, diagnostic } of rejected(texts, model)) {
      const { fix } = (await withLemmaFix({ diagnostic }, read, model)).diagnostic;
      expect(fix, text).toBeDefined();
      const edited = await proofOf(editedLines(text.split('\n'), fix!.edits).join('\n'));
      const chain = unroll(edited.written, model);
      expect(chain.kind === 'chain' && textOf(chain.executions.at(-1)), text).toBe('1111');
      fixed++;
    }
    expect(fixed).toBeGreaterThan(10);
  });
});
