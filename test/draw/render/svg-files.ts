import { stripPoster } from '../../../src/draw/board/strip-svg.js';
import { sameview } from '../../app/cli/sameview.js';

/** Runs a command line that draws, on the template that `sameview new` prints for `input`. */
function drawn(line: string, input?: string): () => Promise<string> {
  return async () => {
    const stdin = input === undefined ? '' : (await sameview(`new ${input}`)).stdout;
    return (await sameview(`${line} --format svg`, { stdin })).stdout;
  };
}

async function poster(): Promise<string> {
  const model = { n: 3, f: 1, rounds: 1 };
  const executions = ([0, 1] as const).map((it) => ({ inputs: [it, it, it], crashes: [] }));
  return stripPoster({ model, executions, words: 'Two executions' }, 'A chain');
}

/** A small SVG file for every kind of figure. */
export const SVG_FILES: Readonly<Record<string, () => Promise<string>>> = {
  execution: drawn("draw '011 p0@1-p2' --highlight p2"),
  pair: drawn('draw alpha^0 alpha_1^0 -n 3 --theme auto'),
  chain: drawn('draw -n 3 -f 1 --strip 0..2'),
  levels: drawn('draw -n 3 -f 1 --levels'),
  outline: drawn('draw -n 5 -f 3'),
  recovery: drawn('recover -', 'run'),
  slots: drawn('replicate - --slots', 'story'),
  phases: drawn('replicate -', 'story'),
  graph: drawn('graph -n 3 -f 1'),
  valence: drawn('valence floodset -n 3 -f 1'),
  ring: drawn('draw -n 3 -f 1 --failures byzantine'),
  plot: drawn('replicate simulate --trials 1'),
  animation: drawn('draw -n 3 -f 1 --animate'),
  poster,
};
