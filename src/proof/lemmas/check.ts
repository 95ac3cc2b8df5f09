import type { Claim } from '../../kernel/chain/verdict.js';
import type { Model, Path } from '../../kernel/model/model.js';
import { ProofChecker } from '../../kernel/proof/checker.js';
import type { Proof, ProofLemma } from '../../kernel/proof/proof.js';
import type { Case, ProofFault, ProofVerdict } from '../../kernel/proof/verdict.js';
import type { Explanation } from '../../model/notation/explain-execution.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { type Diagnostic, diagnosticOf } from '../../support/input/diagnostic.js';
import { count, plural, range } from '../../support/text/count.js';
import { list } from '../../support/text/list.js';
import { repeat, type Work } from '../../support/work.js';
import type { ReadProof } from './format/result.js';
import { failures } from './format/write.js';

/**
 * Runs the kernel on a proof, one case at a time, and yields the number of steps so far. A case is
 * a lemma with a particular round, number of live processes and numeric arguments.
 */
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

/** The diagnostic for a proof that was not accepted, located in its source file. */
export function explainVerdict(
  { written, proof, at }: ReadProof,
  model: Model,
  verdict: Exclude<ProofVerdict, { readonly kind: 'accepted' }>,
): Diagnostic {
  if (verdict.kind === 'too-long') {
    const message = `${nameOf(verdict.case)}: the check exceeded its step limit`;
    return { code: 'proof.too-large', at: undefined, message, hint: 'use a smaller n or f' };
  }
  const { fault } = verdict;
  const path = pathTo(proof, fault.part);
  const { message, hint } = explain(fault, contextAt(written, path), written, model);
  const located = `${nameOf(fault.case)}: ${message}`;
  return diagnosticOf(fault.code, at(path), located, whyNoProof(model) ?? hint);
}

/** The path to a part of a proof, or to the theorem if no part is given. */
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

/** The process names in scope at a point in a proof, and whether it is inside an `undo`. */
interface Context {
  readonly names: readonly string[];
  readonly isUndone: boolean;
}

function contextAt(proof: Proof<string>, path: Path): Context {
  const names: string[] = [];
  let [isUndone, isStatement] = [false, false];
  let part: unknown = proof;
  for (const key of path) {
    part = (part as Readonly<Record<string | number, unknown>>)[key];
    if (typeof part !== 'object' || part === null || Array.isArray(part)) continue;
    // Statements have a `kind` and lemmas do not, so these are a lemma's parameters.
    if ('processes' in part && !('kind' in part))
      names.push(...(part as ProofLemma<string>).processes);
    if ('kind' in part && (part.kind === 'for' || part.kind === 'let'))
      names.push((part as unknown as { readonly name: string }).name);
    if ('kind' in part && part.kind === 'undo') isUndone = !isUndone;
    isStatement = 'kind' in part;
  }
  return { names, isUndone: isStatement && isUndone };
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
  const names = fault.processes.map((p) => processLabel(p, fault, context));
  const [first = '', second = ''] = names;
  // This is a round, except that it is the argument for `proof.number`, and the number of faulty
  // processes for `execution.too-many-crashes`.
  const round = fault.found;
  switch (fault.code) {
    case 'proof.start':
      return wrongStart(fault, names, context, proof);
    case 'proof.end':
      return {
        message:
          `the lemma must end with "${failures(lemmaOf(fault, proof)?.to ?? [])}", ` +
          `but ${failingText(names)}`,
        hint: 'make the body produce exactly the failures listed in "to", and undo all others',
      };
    case 'proof.circular':
      return {
        message: 'this case uses itself, directly or through other lemmas',
        hint: 'use a lemma only from a later round, or with fewer processes alive',
      };
    case 'proof.crashed':
      return { message: `${first} crashed before round ${round}` };
    case 'proof.still-speaks':
      return {
        message: `${first} still sends in round ${(round ?? 0) + 1} or later`,
        hint: `silence ${first} from the next round first`,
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
          `the round-${round} message ${first}→${second} is not missing, so it cannot ` +
          'be restored',
      };
    case 'proof.no-change':
      return { message: 'the link has no receivers, so it changes nothing' };
    case 'proof.same-input':
      return { message: `${first} already has this input` };
    case 'proof.too-few':
      return { message: 'there are not enough other processes' };
    case 'proof.number':
      return { message: `a numeric argument must be between 0 and 1000, found ${round}` };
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
          `the witness ${first} can distinguish the two executions because it learns of ` +
          'the change',
      };
    case 'link.no-witness':
      return {
        message: 'no correct process has the same view before and after this link',
        hint: 'silence the receiver of the changed message in all later rounds',
      };
    case 'claim.end':
      return {
        message: `the theorem does not end at α^${model.n} (all inputs 1, no failures)`,
      };
  }
}

/** Explains that a lemma is used where the failures are not those that it starts from. */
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
  const lemma = isUndone ? `undoing ${used?.name}` : `using ${used?.name}`;
  return {
    message: `${lemma} requires "${end}", but from round ${found} on, ${failingText(names)}`,
  };
}

/** The expected process may be the one that fails, but in the wrong way. */
function failingText(names: readonly string[]): string {
  return names.length === 0
    ? 'nobody fails'
    : `${list(names)} ${plural(names.length, 'fails', 'fail')} (possibly in a different way)`;
}

function badRound({ part, case: { round }, found }: ProofFault, { rounds }: Model): string {
  if (part !== undefined && !('kind' in part))
    return `${part.name} declares a failure before its own round or after the last round`;
  const isUse = part?.kind === 'use';
  return (
    `round ${found} is out of range: ${range('round', round, rounds)}` +
    `${isUse ? `, and a lemma may also start in round ${rounds + 1}` : ''}`
  );
}

function processLabel(process: number, { named }: ProofFault, { names }: Context): string {
  return names[named.indexOf(process)] ?? 'another process';
}

function lemmaOf(fault: ProofFault, proof: Proof<string>): ProofLemma<string> | undefined {
  return proof.lemmas.find(({ name }) => name === fault.case.lemma?.name);
}
