import type { Random } from '../../support/random.js';
import type { Disguise } from './exercise.js';

/**
 * Permutes the processes, and swaps the inputs 0 and 1 for some of them. Neither changes which
 * executions are similar, so a short chain has enough different exercises for a class.
 */
export function randomDisguise(n: number, random: Random): Disguise {
  return (steps, keepsEnd) => {
    const places = random.shuffled(Array.from({ length: n }, (_, p) => p));
    const moved = (inputs: readonly number[]) => inputs.map((_, p) => inputs[places.indexOf(p)]!);
    const end = steps.at(-1)!.execution.inputs;
    const swaps = moved(end).map((input, p) => (keepsEnd ? input ^ end[p]! : random.below(2)));
    return steps.map(({ execution: { inputs, crashes }, witness, ...step }) => ({
      ...step,
      witness: witness === undefined ? undefined : places[witness],
      execution: {
        inputs: moved(inputs).map((input, p) => input ^ swaps[p]!),
        crashes: crashes.map(({ process, round, reaches }) => ({
          process: places[process]!,
          round,
          reaches: reaches.map((p) => places[p]!).sort((a, b) => a - b),
        })),
      },
    }));
  };
}
