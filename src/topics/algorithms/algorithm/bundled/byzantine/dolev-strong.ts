import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { PLAIN_DATA } from '../../messages/structure.js';
import { MessageTerm } from '../../messages/term.js';
import { signedText } from '../../messages/texts.js';
import { setText } from '../texts.js';

/** A value with a chain of signatures. The outermost one is the latest. */
interface Signed {
  readonly signer: number;
  readonly value: Value | Signed;
}

interface State {
  readonly p: number;
  /** The values that the sender is known to have signed. Two are enough to expose it. */
  readonly accepted: readonly Value[];
  /** The chains to send in the next round. */
  readonly relays: readonly Signed[];
}

/**
 * Broadcast from p0 with signatures and any number of Byzantine processes, in f+1 rounds (Dolev and
 * Strong, 1983). In round k, a process accepts a value that p0 and k−1 other processes have signed.
 * It then signs the value and relays it. It decides the only value that it has accepted, or else 0.
 */
export const dolevStrong = withChains('Dolev–Strong', (signers, round) => signers === round);

/** Buggy: accepts a short chain in a late round, when there is no time left to relay it. */
export const lenientDolevStrong = withChains('lenient Dolev–Strong', () => true);

function withChains(
  name: string,
  isEnough: (signers: number, round: number) => boolean,
): Algorithm<State, unknown> {
  const algorithm: Algorithm<State, unknown> = {
    name,
    rounds: (_n, f) => f + 1,
    init: (p, _n, _f, value) =>
      p === 0
        ? { p, accepted: [value], relays: [{ signer: p, value }] }
        : { p, accepted: [], relays: [] },
    send: ({ relays }) => (relays.length > 0 ? relays : undefined),
    receive({ p, accepted: before }, round, inbox) {
      const [accepted, relays]: [Value[], Signed[]] = [[...before], []];
      for (const chain of inbox.flatMap(({ message }) => (Array.isArray(message) ? message : []))) {
        const { value, signers } = unwrapChain(chain);
        const isValid = signers[0] === 0 && isEnough(new Set(signers).size, round);
        if (!isValid || value === undefined || accepted.includes(value) || accepted.length > 1)
          continue;
        accepted.push(value);
        relays.push({ signer: p, value: chain });
      }
      return { p, accepted: accepted.sort(), relays };
    },
    decide: ({ accepted }) => (accepted.length === 1 ? accepted[0] : 0),
    forProblem: ({ values }: { readonly values: number }) => ({
      decide: ({ accepted: [only, other] }: State) =>
        only !== undefined && only < values && other === undefined ? only : 0,
    }),
  };
  setDisplay(algorithm, {
    state: ({ accepted }) => `accepted ${setText(accepted)}`,
    message: (message) => signedText(MessageTerm.of(PLAIN_DATA, message)),
  });
  return algorithm;
}

/** A chain's signers, innermost first, and its value unless that is malformed. */
function unwrapChain(chain: unknown): {
  readonly value: Value | undefined;
  readonly signers: number[];
} {
  const signers: number[] = [];
  let value = chain;
  for (; isSigned(value); value = value.value) signers.unshift(value.signer);
  return {
    value: Number.isInteger(value) && Number(value) >= 0 ? Number(value) : undefined,
    signers,
  };
}

function isSigned(it: unknown): it is Signed {
  return typeof it === 'object' && it !== null && 'signer' in it && typeof it.signer === 'number';
}
