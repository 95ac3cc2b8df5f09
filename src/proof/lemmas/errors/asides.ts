import type { Model } from '../../../kernel/model/model.js';
import { briefExecution } from '../../../model/notation/notation.js';
import type { Work } from '../../../support/work.js';
import type { ParsedProof } from '../format/result.js';
import { failures } from '../format/write.js';
import { type FullFault, isForKernel } from '../language.js';
import { firstError, runningProof } from '../run.js';
import type { FullRejection, FullVerdict, IdleLoop } from '../verdict.js';
import { locator } from './locate.js';

/** A run that only looks for a hint stops after about a second. */
const MAX_STEPS = 1_000_000;

/** Returns what running a rejected proof shows about the cause of its error, if anything. */
export function* asideOn(
  read: ParsedProof,
  model: Model,
  { fault, idleLoop }: FullVerdict & FullRejection,
): Work<string | undefined> {
  return (
    (yield* falseTo(read, model, fault)) ??
    (yield* needlessContract(read, model, fault)) ??
    (idleLoop && idleLoopHint(idleLoop, read))
  );
}

export function idleLoopHint({ loop, start, stop }: IdleLoop, read: ParsedProof): string {
  const { line } = locator(read)(loop).at;
  const remedy = loop.down ? 'up, write "to" in place of "down to"' : 'down, write "down to"';
  return (
    `the loop on line ${line} has not run, because it counts ${loop.down ? 'down' : 'up'} ` +
    `from ${start} to ${stop}; if it should count ${remedy}`
  );
}

/** The kernel checks a body before the lemmas that it uses, so it may have trusted a false `to`. */
function* falseTo(read: ParsedProof, model: Model, blamed: FullFault): Work<string | undefined> {
  const first = isForKernel(read.proof)
    ? yield* firstError(read.proof, model, MAX_STEPS)
    : undefined;
  const { lemma } = first?.fault.case ?? {};
  const required = first?.required;
  if (
    first?.fault.code !== 'proof.end' ||
    first.fault.part === blamed.part ||
    !lemma ||
    !required
  ) {
    return undefined;
  }

  const { to } = read.written.lemmas.find(({ name }) => name === lemma.name) ?? {};
  const [end, promised] = [first.reached, required].map((execution) =>
    briefExecution(execution, read.source?.reading.first ?? 0),
  );
  const round = lemma.round === undefined ? '' : `for ${lemma.round}=${first.fault.case.round} `;
  return (
    `the cause may be the lemma ${lemma.name} on line ${locator(read)(lemma).at.line}, which ` +
    `promises "${failures(to)}", but ${round}ends at ${end} instead of ${promised}`
  );
}

/** Finds out whether the only error is a contract that does not fit its use. */
function* needlessContract(
  { proof }: ParsedProof,
  model: Model,
  { code, part }: FullFault,
): Work<string | undefined> {
  const index = code === 'proof.start' && part && 'lemma' in part ? part.lemma : -1;
  const lemma = proof.lemmas[index];
  if (lemma === undefined) {
    return undefined;
  }

  const lemmas = proof.lemmas.with(index, { ...lemma, from: undefined, to: undefined });
  const verdict = yield* runningProof({ ...proof, lemmas }, model, 'bound', MAX_STEPS);
  return verdict.kind === 'accepted'
    ? `for n=${model.n} and f=${model.f}, the proof is accepted if you delete the lines "from:" ` +
        `and "to:" of ${lemma.name}, which are optional`
    : undefined;
}
