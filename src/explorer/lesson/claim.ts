import type { Model } from '../../kernel/model/model.js';
import { type Derivation, effect } from '../../lower-bound/chain/derivation.js';

/**
 * What a part of the textbook chain changes between its first and its last execution. `theorem`
 * changes all inputs. `input` changes one input in a single link, and `turn` includes silencing and
 * restoring that process. `silence` and `restore` change all of a process's messages from a round
 * on, while `drop` and `resend` change one message.
 */
export type LevelClaim =
  | { readonly kind: 'theorem' }
  | { readonly kind: 'turn' | 'input'; readonly process: number }
  | { readonly kind: 'silence' | 'restore'; readonly process: number; readonly round: number }
  | {
      readonly kind: 'drop' | 'resend';
      readonly process: number;
      readonly to: number;
      readonly round: number;
    };

export function claimOf(part: Derivation): LevelClaim {
  const [change, other] = effect(part);
  if (other !== undefined || change === undefined || change.kind === 'omissions')
    return { kind: 'theorem' };
  const { process } = change;
  if (change.kind === 'input') return { kind: part.kind === 'link' ? 'input' : 'turn', process };
  const { receiver, from, to } = change;
  const round = Math.min(from?.round ?? Infinity, to?.round ?? Infinity);
  if (receiver === undefined) return { kind: to ? 'silence' : 'restore', process, round };
  const isLost = to?.round === round && !to.reaches.includes(receiver);
  return { kind: isLost ? 'drop' : 'resend', process, to: receiver, round };
}

export function claimTitle(claim: LevelClaim, { n }: Model): string {
  switch (claim.kind) {
    case 'theorem':
      return `α^0 ≈ α^${n}`;
    case 'turn':
      return `α^${claim.process} ≈ α^${claim.process + 1}`;
    case 'input':
      return `change p${claim.process}’s input`;
    case 'silence':
    case 'restore':
      return `${claim.kind} p${claim.process} from round ${claim.round}`;
    case 'drop':
    case 'resend': {
      const verb = claim.kind === 'drop' ? 'drop' : 'restore';
      return `${verb} p${claim.process}→p${claim.to} in round ${claim.round}`;
    }
  }
}

/** How a claim that takes more than one link is proved from its parts. */
export function claimProof(claim: LevelClaim, { n, rounds }: Model): string {
  if (claim.kind === 'theorem')
    return (
      `The contradiction comes from α^0 ≈ α^${n}, which changes the ${n} inputs one at a time. ` +
      'Open the highlighted ≈ to see how.'
    );
  const p = `p${claim.process}`;
  switch (claim.kind) {
    case 'turn':
    case 'input':
      return (
        `${p}’s input can change unnoticed if no process hears from ${p}. So silence ${p}, ` +
        'change its input, and restore its messages.'
      );
    case 'silence':
      return claim.round === rounds
        ? `The recursion ends here. Round ${rounds} is the last, so a receiver cannot tell ` +
            `anyone, and each of ${p}’s messages takes just one link.`
        : `To silence ${p} from round ${claim.round}, first silence it from round ` +
            `${claim.round + 1}, with the same crash. Then drop each round-${claim.round} ` +
            'message to a running process.';
    case 'restore':
      return (
        `Restoring ${p} from round ${claim.round} is silencing it in reverse, because a link ` +
        'works in both directions. Afterwards, its crash can be used again.'
      );
    case 'drop':
    case 'resend':
      return (
        `p${claim.to} would report this change, so first silence p${claim.to} from round ` +
        `${claim.round + 1}. That is the same task one round later, and it needs one more crash.`
      );
  }
}
