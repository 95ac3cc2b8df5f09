import type { ProofLevel } from '../../lower-bound/levels/level.js';
import { crashPerRound, levelPlan } from '../../lower-bound/levels/level-words.js';
import type { Comparison } from '../../lower-bound/link/comparison.js';
import type { LinkReason } from '../../lower-bound/link/link-reason.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { theoremText } from '../../report/pictures/levels-picture.js';
import { grouped } from '../../text/count.js';
import { processNames } from '../../text/list.js';
import { type Names, processName } from '../../text/names.js';

/** What a ≈ claims, and how its parts prove that. */
export function claimAndProof(level: ProofLevel, names: Names): Readonly<Record<string, string>> {
  const theorem = level.parent ? undefined : theoremText(level, names);
  const plan = levelPlan(level, names);
  const parts = `Each of these ${grouped(level.size)} parts preserves the decision.`;
  return {
    [theorem ? 'Goal' : plan ? claimName(level) : 'Claim']:
      theorem ?? `The decision stays the same ${claimedChange(level, names)}.`,
    Proof: plan ?? parts,
  };
}

/** The place of a textbook claim in the induction. */
function claimName({ claim, chain }: ProofLevel): string {
  if ('to' in claim) return `Induction step, using the lemma for k=${claim.round + 1}`;
  if (!('round' in claim))
    return claim.kind === 'input' ? 'Claim, using the lemma for k=1' : 'Claim';
  return `Lemma for k=${claim.round}${claim.round === chain.model.rounds ? ' (base case)' : ''}`;
}

function claimedChange({ claim }: ProofLevel, names: Names): string {
  if (!('process' in claim)) return 'from the first of these executions to the last';
  const p = processName(names, claim.process);
  if (claim.kind === 'input') return `if only ${p}’s input changes`;
  if ('to' in claim) {
    const fate = claim.kind === 'drop' ? 'is lost' : 'arrives again';
    return `if ${p}’s round-${claim.round} message to ${processName(names, claim.to)} ${fate}`;
  }
  return claim.kind === 'silence'
    ? `if ${p} crashes and sends nothing from round ${claim.round} on`
    : `if ${p} no longer crashes`;
}

/** The argument for a valid ≈, as headings with their paragraphs. */
export function levelReasons(
  level: ProofLevel,
  ends: { readonly comparison: Comparison; readonly reason: LinkReason },
  names: Names,
): Readonly<Record<string, string | undefined>> {
  const { rounds } = level.chain.model;
  const cost = crashPerRound(level.deepest, names);
  return {
    'Why not one link?': obstacle(ends.comparison, ends.reason, names),
    'The lemma': cost && lemma(rounds) + hypothesis(level, names),
    [LIMIT_HEADING]: cost,
  };
}

export const LIMIT_HEADING = 'Why f+1 rounds break the proof';

function lemma(rounds: number): string {
  return (
    'If at most k−1 processes crash, and they are silent from round k on, then any other process ' +
    'can be silenced from round k without changing the decision. The proof is by induction from ' +
    `the last round, k=${rounds}, down to k=1. With n ≥ f+2, two processes remain at the end: ` +
    'one that notices, and a witness.'
  );
}

function hypothesis({ claim, first }: ProofLevel, names: Names): string {
  if (claim.kind !== 'silence' || first.crashes.length === 0) return '';
  return (
    ` Here k=${claim.round}, and only ` +
    `${processNames([...faultyIn(first)], names)} crashed before.`
  );
}

function obstacle(
  { standings, witnesses }: Comparison,
  { informed, news }: LinkReason,
  names: Names,
): string {
  if (witnesses.length > 0)
    return `One link would do here, with ${processName(names, witnesses[0]!)} as its witness.`;
  const noticing = informed
    .map((it) => it.process)
    .filter((p) => !standings[p]!.faulty || news.some(({ from }) => from === p));
  if (noticing.length === 0) return 'No process is correct in both and has the same view.';
  const round = Math.max(...news.map((it) => it.round));
  const spread = news.length === 0 ? '' : `, and the others would hear of it by round ${round}`;
  return (
    `${processNames(noticing, names)} would notice the change${spread}. ` +
    'So no correct process has the same view at both ends.'
  );
}
