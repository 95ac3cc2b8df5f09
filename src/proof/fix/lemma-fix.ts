import type { Claim } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import { ProofChecker } from '../../kernel/proof/checker.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { editedLines, fixOf } from '../../support/input/fix.js';
import { openInput } from '../../support/input/input.js';
import { repeat, runToEnd } from '../../support/work.js';
import { readProof } from '../lemmas/format/read.js';
import type { ProofResult, ReadProof } from '../lemmas/format/result.js';
import { type FixCandidate, linesIn } from './draft.js';
import { lemmaEdits } from './lemma-edits.js';

/** The work of one search, in steps of the kernel. Reading a character counts as a step too. */
const BUDGET = 2_000_000;

/** No single candidate may use up the budget. */
const MAX_STEPS = BUDGET / 4;

/** An edit may work by coincidence in a small model, so one that also works here is preferred. */
const GENERAL_MODEL: Model = { n: 6, f: 4, rounds: 4 };

/**
 * Adds a fix to the error of a proof with lemmas, if the kernel accepts the text with a small edit.
 * @param claim what the proof is required to show
 */
export async function withLemmaFix(
  diagnostic: Diagnostic,
  read: ReadProof,
  model: Model,
  claim?: Claim,
): Promise<Diagnostic> {
  const lines = linesIn(read.source);
  const line = diagnostic.at?.line;
  if (lines === undefined || line === undefined || whyNoProof(model)) return diagnostic;
  const offer = ({ edits, question }: FixCandidate, result: string): Diagnostic => ({
    ...diagnostic,
    hint: `${question} ${result}`,
    fix: fixOf(lines, edits),
  });
  let left = BUDGET;
  const provenBy = (edited: ProofResult, size: Model): Claim | undefined => {
    if (edited.kind === 'invalid') return undefined;
    const checker = new ProofChecker(edited.proof, size, undefined, MAX_STEPS);
    const verdict = runToEnd(
      repeat(
        () => checker.advance(),
        () => 0,
      ),
    );
    left -= checker.steps;
    return verdict.kind === 'accepted' ? verdict.claim : undefined;
  };
  // An edit elsewhere could hide the error by making the proof skip the false statement.
  const isEnough = ({ added, edits }: FixCandidate): boolean =>
    claim !== 'bound' && (added !== undefined || edits[0]!.line === line);
  let completing: Diagnostic | undefined;
  let repairing: Diagnostic | undefined;
  for (const candidate of lemmaEdits(read, lines, line)) {
    const text = editedLines(lines, candidate.edits).join('\n');
    left -= text.length;
    if (left < 0) break;
    const edited = await readProof(await openInput(text, read.source!.reading.withoutNotes()));
    const proven = provenBy(edited, model);
    if (proven === 'bound' && provenBy(edited, GENERAL_MODEL) === 'bound')
      return offer(candidate, 'The proof is then complete.');
    if (proven === 'bound')
      completing ??= offer(candidate, `The proof is then complete for n=${model.n}, f=${model.f}.`);
    else if (proven && isEnough(candidate))
      repairing ??= offer(candidate, 'Every step then holds.');
  }
  return completing ?? repairing ?? diagnostic;
}
