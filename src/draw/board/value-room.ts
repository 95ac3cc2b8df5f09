import { DEFAULT_NAMES, valueName } from '../../support/text/names.js';
import { measure } from '../model/label.js';
import type { Board } from './board.js';

const FONT = 16;

/** The widest text that fits into a round disc, and the maximum by which a disc is stretched. */
const [FITTING, MAX_STRETCH] = [16, 100];

/** By how many pixels a board's discs are stretched for values with names, such as "commit". */
export function stretchOf({ names = DEFAULT_NAMES, comparison, decisions, wrong }: Board): number {
  if (names.values === undefined) return 0;
  const inputs = comparison.second.execution.inputs.map((input) => valueName(names, input));
  const texts = [...inputs, ...decisions, wrong?.demanded ?? ''];
  const widest = Math.max(...texts.map((text) => measure(text, FONT)));
  return Math.min(MAX_STRETCH, Math.max(0, widest - FITTING));
}
