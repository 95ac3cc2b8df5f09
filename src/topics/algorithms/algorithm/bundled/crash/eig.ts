import type { Algorithm } from '../../algorithm.js';
import { setDisplay } from '../../display.js';
import { joinPhrases, type Phrase } from '../../phrase.js';

/**
 * A relayed value with its path: `/2/0=1` means "p2 told me that p0 has input 1". A path never
 * repeats a process. Strings are cheap to copy and compare.
 */
type Heard = string;

/** Everything the process knows, and what was new in the last round. */
interface State {
  readonly process: number;
  readonly all: readonly Heard[];
  readonly fresh: readonly Heard[];
}

/**
 * Exponential information gathering: in each round, every process relays everything it heard in the
 * round before, and from which process.
 */
export const eig: Algorithm<State, readonly Heard[]> = {
  name: 'EIG',
  rounds: (_n, f) => f + 1,
  init(process, _n, _f, input) {
    const own: readonly Heard[] = [`=${input}`];
    return { process, all: own, fresh: own };
  },
  send: ({ fresh }) => fresh,
  receive({ process, all }, _round, inbox) {
    // A process number ends at the next `/` or `=`. A sender is never on a path that it sends.
    const [inner, last] = [`/${process}/`, `/${process}=`];
    const fresh: Heard[] = [];
    for (const { from, message } of inbox) {
      const sender = `/${from}`;
      for (let i = 0; i < message.length; i++) {
        const heard = message[i]!;
        if (!heard.includes(inner) && !heard.includes(last)) fresh.push(sender + heard);
      }
    }
    return { process, all: all.concat(fresh), fresh };
  },
  decide: ({ all }) => (all.some((it) => it.endsWith('=0')) ? 0 : 1),
};

setDisplay(eig, { state: ({ all }) => heardText(all), message: heardText });

/** For example, `{own: 0, p0 via p2: 1}` for `=0` and `/2/0=1`. */
function heardText(all: unknown): Phrase | undefined {
  const isHeard = (it: unknown) => typeof it === 'string' && /^(\/\d+)*=\d+$/.test(it);
  if (!Array.isArray(all) || !all.every(isHeard)) return undefined;
  const entries = all.map((heard: Heard) => {
    const [value, ...path] = heard.match(/\d+/g)!.reverse();
    const senders = path.map((it) => ({ process: Number(it) }));
    return [path.length > 0 ? joinPhrases(senders, ' via ') : 'own', `: ${value}`];
  });
  return ['{', joinPhrases(entries, ', '), '}'];
}
