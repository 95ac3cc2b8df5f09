import type { NumberedStep } from '../lower-bound/chain/excerpt.js';
import type { Random } from '../random.js';

/** Makes other steps with the same links. With `keepsEnd`, the last one keeps its inputs. */
export type Disguise = (
  steps: readonly NumberedStep[],
  keepsEnd?: boolean,
) => readonly NumberedStep[];

/**
 * Permutes the processes, and swaps 0 and 1 in the inputs of some. Neither changes which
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
