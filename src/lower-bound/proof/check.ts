import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import type { Claim } from '../../kernel/chain/verdict.js';
import type { Model, Path } from '../../kernel/model/model.js';
import { ProofChecker } from '../../kernel/proof/checker.js';
import type { Proof, ProofLemma } from '../../kernel/proof/proof.js';
import type { Case, ProofFault, ProofVerdict } from '../../kernel/proof/verdict.js';
import { count, plural, range } from '../../text/count.js';
import { list } from '../../text/list.js';
import { repeat, type Work } from '../../work.js';
import type { Explanation } from '../chain/explain-execution.js';
import type { ReadProof } from './format/result.js';
import { failures } from './format/write.js';

/** Lets the kernel check a proof, one case after the other; tells how many steps are done. */
export function checkingProof(
  proof: Proof<number>,
  model: Model,
  claim?: Claim,
): Work<ProofVerdict> {
  const checker = new ProofChecker(proof, model, claim);
  return repeat(
    () => checker.advance(),
    () => checker.steps,
  );
}

/** Why a proof was not accepted in a model, at the place in its file. */
export function explainVerdict(
  { written, proof, at }: ReadProof,
  model: Model,
  verdict: Exclude<ProofVerdict, { readonly kind: 'accepted' }>,
): Diagnostic {
  if (verdict.kind === 'too-long') {
    const message = `${nameOf(verdict.case)}: here the check had taken too many steps`;
    return { code: 'proof.too-large', at: undefined, message, hint: 'take a smaller n or f' };
  }
  const { fault } = verdict;
  const path = pathTo(proof, fault.part);
  const { message, hint } = explain(fault, contextAt(written, path), written, model);
  return diagnosticOf(fault.code, at(path), `${nameOf(fault.case)}: ${message}`, hint);
}

/** The path to a part of a proof; without a part, to the theorem. */
function pathTo(proof: object, part: object | undefined): Path {
  return part === undefined ? ['theorem'] : (find(proof, part, []) ?? []);
}

function find(value: unknown, part: object, path: Path): Path | undefined {
  if (value === part) return path;
  if (typeof value !== 'object' || value === null) return undefined;
  for (const [key, below] of Object.entries(value)) {
    const found = find(below, part, [...path, Array.isArray(value) ? Number(key) : key]);
    if (found) return found;
  }
  return undefined;
}

/** The names of processes at one place of a proof, and whether its statements are undone there. */
interface Context {
  readonly names: readonly string[];
  readonly isUndone: boolean;
}

function contextAt(proof: Proof<string>, path: Path): Context {
  const names: string[] = [];
  let [isUndone, isInner] = [false, false];
  let part: unknown = proof;
  for (const key of path) {
    part = (part as Readonly<Record<string | number, unknown>>)[key];
    if (typeof part !== 'object' || part === null || Array.isArray(part)) continue;
    if ('processes' in part && !('kind' in part))
      names.push(...(part as ProofLemma<string>).processes);
    if ('kind' in part && (part.kind === 'for' || part.kind === 'let'))
      names.push((part as unknown as { readonly name: string }).name);
    if ('kind' in part && part.kind === 'undo') isUndone = !isUndone;
    isInner = 'kind' in part;
  }
  return { names, isUndone: isInner && isUndone };
}

/** `silence from round k=3, with 5 alive`. */
function nameOf({ lemma, round, alive, numbers }: Case): string {
  if (lemma === undefined) return 'the theorem';
  const given = lemma.numbers.map((name, i) => `, ${name}=${numbers[i]}`).join('');
  return `${lemma.name} from round ${lemma.round}=${round}${given}, with ${alive} alive`;
}

function explain(
  fault: ProofFault,
  context: Context,
  proof: Proof<string>,
  model: Model,
): Explanation {
  const names = fault.processes.map((p) => called(p, fault, context));
  const [first = '', second = ''] = names;
  const round = fault.found;
  switch (fault.code) {
    case 'proof.start':
      return wrongStart(fault, names, context, proof);
    case 'proof.end':
      return {
        message:
          'at the end of the lemma this should hold: ' +
          `${failures(lemmaOf(fault, proof)?.to ?? [])}; but ${failingWords(names)}`,
        hint: 'undo every other failure of the body, and make all failures that "to" names',
      };
    case 'proof.circular':
      return {
        message: 'this case uses itself, directly or through other lemmas',
        hint: 'use a lemma only from a later round, or with fewer processes alive',
      };
    case 'proof.crashed':
      return { message: `${first} has crashed before round ${round}` };
    case 'proof.still-speaks':
      return {
        message: `${first} still sends in round ${(round ?? 0) + 1} or later`,
        hint: `first silence ${first} from the next round on`,
      };
    case 'proof.not-sent':
      return {
        message:
          `${first} sends no message to ${second} in round ${round}, so there is nothing to ` +
          'remove',
      };
    case 'proof.not-missing':
      return {
        message:
          `the message ${first}→${second} of round ${round} is not missing, so it cannot ` +
          'be restored',
      };
    case 'proof.no-change':
      return { message: 'there is no receiver, so the link changes nothing' };
    case 'proof.same-input':
      return { message: `${first} proposes this value already` };
    case 'proof.too-few':
      return { message: 'there are fewer other processes than that' };
    case 'proof.number':
      return { message: `the number is ${round}, but it must be 0 to 1000` };
    case 'proof.round':
      return { message: badRound(fault, model) };
    case 'execution.too-many-crashes':
      return {
        message:
          `${count(round ?? 0, 'process fails', 'processes fail')} here, ` +
          `but at most f=${model.f} may`,
      };
    case 'link.witness-faulty':
      return { message: `the witness ${first} is faulty before or after this link` };
    case 'link.view-differs':
      return {
        message:
          `the witness ${first} sees a difference: it hears about the change, directly or ` +
          'through others',
      };
    case 'link.no-witness':
      return {
        message: 'this link has no witness: every process is faulty or sees a difference',
        hint: 'the receiver of a changed message must be silent in later rounds',
      };
    case 'claim.end':
      return {
        message: `the theorem does not end at α^${model.n}: no process fails, and all propose 1`,
      };
  }
}

function wrongStart(
  { part, found }: ProofFault,
  names: readonly string[],
  { isUndone }: Context,
  proof: Proof<string>,
): Explanation {
  const used =
    part !== undefined && 'kind' in part && part.kind === 'use'
      ? proof.lemmas[part.lemma]
      : undefined;
  const end = used && failures(isUndone ? used.to : used.from);
  const lemma = isUndone ? `to undo ${used?.name}` : `to use ${used?.name}`;
  return {
    message:
      `${lemma} here, this should hold: ${end}; but in round ${found} or later ` +
      failingWords(names),
  };
}

/** A process may be the right one and fail in a wrong way. */
function failingWords(names: readonly string[]): string {
  return names.length === 0
    ? 'nobody fails'
    : `${list(names)} ${plural(names.length, 'fails', 'fail')}, perhaps in another way`;
}

function badRound({ part, case: { round }, found }: ProofFault, { rounds }: Model): string {
  if (part !== undefined && !('kind' in part))
    return `${part.name} names a failure before its own round, or after the last one`;
  const isUse = part?.kind === 'use';
  return (
    `round ${found}: here ${range('round', round, rounds)}` +
    `${isUse ? `, and a lemma may also start in round ${rounds + 1}` : ''}`
  );
}

function called(process: number, { named }: ProofFault, { names }: Context): string {
  return names[named.indexOf(process)] ?? 'another process';
}

function lemmaOf(fault: ProofFault, proof: Proof<string>): ProofLemma<string> | undefined {
  return proof.lemmas.find(({ name }) => name === fault.case.lemma?.name);
}
