import type { Algorithm } from '../algorithm/algorithm.js';

/**
 * What a process was told by another, which was told by another …: `/2/0=1` means "p2 told me that
 * p0 proposes 1". The path never names a process twice. A text is copied and compared quickly.
 */
type Heard = string;

/** All it knows, and what was new in the last round. */
interface State {
  readonly process: number;
  readonly all: readonly Heard[];
  readonly fresh: readonly Heard[];
}

/**
 * Exponential information gathering: in each round, every process relays all that it heard in the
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
    const fresh = inbox.flatMap(({ from, message }) =>
      message.filter((it) => !names(it, from) && !names(it, process)).map((it) => `/${from}${it}`),
    );
    return { process, all: [...all, ...fresh], fresh };
  },
  decide: ({ all }) => (all.some((it) => it.endsWith('=0')) ? 0 : 1),
};

/** Is the process on the path? A number ends where the next one begins, or the value. */
function names(heard: Heard, process: number): boolean {
  return heard.includes(`/${process}/`) || heard.includes(`/${process}=`);
}
