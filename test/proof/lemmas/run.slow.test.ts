import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Model } from '../../../src/kernel/model/model.js';
import type { ProofAccepted } from '../../../src/kernel/proof/verdict.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { checkingProof } from '../../../src/proof/lemmas/check.js';
import { explainVerdict } from '../../../src/proof/lemmas/errors/explain.js';
import { expand } from '../../../src/proof/lemmas/expand.js';
import { readProofDraft } from '../../../src/proof/lemmas/format/read.js';
import { writeProof, writeProofJson } from '../../../src/proof/lemmas/format/write.js';
import type { FullProof } from '../../../src/proof/lemmas/language.js';
import { firstError, runningProof } from '../../../src/proof/lemmas/run.js';
import { textbookProof } from '../../../src/proof/lemmas/textbook.js';
import { runToEnd } from '../../../src/support/work.js';
import { draws, law, premise, sampled, thoroughTest } from '../../law.js';
import { isCorrect, Names, viewsOf } from '../../oracle/views.js';
import { grownProofs } from './grown-proofs.js';
import { mutants } from './mutants.js';
import { resolvedOf, shipped } from './read.js';

const models = fc.constantFrom<Model>(
  { n: 3, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
  { n: 4, f: 2, rounds: 1 },
  { n: 5, f: 3, rounds: 2 },
);

async function parsed(text: string) {
  const read = await readProofDraft([Buffer.from(text)]);
  if (read.kind === 'invalid') throw new Error(`${read.diagnostic.message}\n${text}`);
  return read;
}

/** Returns the lines of a chain, each link of which the naive oracle has confirmed. */
function confirmedChain(proof: FullProof<number>, verdict: ProofAccepted): string[] {
  const { model } = verdict;
  const steps = [...expand(proof, verdict)];
  const names = new Names();
  const views = steps.map(({ execution }) => viewsOf(execution, model.rounds, names).at(-1)!);
  const invalid = steps.slice(1).filter(({ execution, witness = -1 }, at) => {
    const isSame = views[at]![witness] === views[at + 1]![witness];
    const areCorrect = isCorrect(execution, witness) && isCorrect(steps[at]!.execution, witness);
    return !(witness >= 0 && isSame && areCorrect && execution.crashes.length <= model.f);
  });
  expect(invalid).toEqual([]);
  expect(BigInt(steps.length - 1)).toBe(verdict.links);
  expect(formatExecution(steps.at(-1)!.execution)).toBe(formatExecution(verdict.end));
  return steps.map(({ execution, witness }) => `${witness} ${formatExecution(execution)}`);
}

/** Returns the number of links that both have accepted. */
function expectSameAsKernel(proof: FullProof<number>, model: Model): bigint {
  const byKernel = runToEnd(checkingProof(proof, model));
  const byRun = runToEnd(runningProof(proof, model));
  expect(byRun.kind).toBe(byKernel.kind);
  if (byKernel.kind !== 'accepted' || byRun.kind !== 'accepted') return 0n;

  // An unused lemma without a contract makes `expand` treat the proof as one that is run.
  const unused = { name: 'unused', processes: [], numbers: [], body: [] };
  const toRun = { ...proof, lemmas: [...proof.lemmas, unused] };
  expect(confirmedChain(toRun, byRun)).toEqual(confirmedChain(proof, byKernel));
  expect(byRun.claim).toBe(byKernel.claim);
  return byRun.links;
}

law([grownProofs({ hasNewForms: false }), models], { numRuns: draws(8000) })(
  'a run has the verdict of the proof kernel, and the same valid chain',
  async (text, model) => {
    premise(expectSameAsKernel((await parsed(text)).proof, model) > 0n);
  },
);

test('that also holds for each mistake in a bundled proof', async () => {
  const proofs = (await shipped()).flatMap(({ read }) => sampled(mutants(read.written)));
  for (const proof of proofs.flatMap((written) => resolvedOf(written) ?? [])) {
    expectSameAsKernel(proof, { n: 4, f: 2, rounds: 2 });
  }
});

law([grownProofs({ hasNewForms: true }), models], { numRuns: draws(8000) })(
  'a proof with the further forms has a valid chain, or an error at one of its lines',
  async (text, model) => {
    const read = await parsed(text);
    const verdict = runToEnd(checkingProof(read.proof, model));
    premise(verdict.kind === 'accepted' && verdict.links > 0n);
    if (verdict.kind === 'accepted') {
      confirmedChain(read.proof, verdict);
    } else {
      const { diagnostic } = runToEnd(explainVerdict(read, model, verdict));
      expect(diagnostic.at).toBeDefined();
      expect(`${diagnostic.message} ${diagnostic.hint ?? ''}`).not.toMatch(/undefined|NaN/);
    }
  },
);

law([grownProofs({ hasNewForms: true })], { numRuns: draws(400) })(
  'text and JSON keep the further forms',
  async (text) => {
    const { written } = await parsed(text);
    expect((await parsed(writeProof(written))).written).toEqual(written);
    expect((await parsed(writeProofJson(written))).written).toEqual(written);
  },
);

const LARGEST = { n: 8, f: 6, rounds: 6 };
const WITHOUT_CONTRACTS = textbookProof(LARGEST).replace(/^ *(from|to):.*\n/gm, '');

test('a run of the textbook’s proof repeats no use, so it takes few steps', async () => {
  const wrongAtEnd = `${WITHOUT_CONTRACTS}  let z be the lowest other\n  z proposes 1\n`;
  const { proof } = await parsed(wrongAtEnd);
  expect(runToEnd(firstError(proof, LARGEST, 2_000_000))?.fault.code).toBe('proof.same-input');
});

thoroughTest('the limit admits the textbook’s proof for n=8 and f=6', async () => {
  const { proof } = await parsed(WITHOUT_CONTRACTS);
  expect(runToEnd(checkingProof(proof, LARGEST, 'bound')).kind).toBe('accepted');
});
