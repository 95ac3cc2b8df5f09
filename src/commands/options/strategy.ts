import type { Strategy } from '../../similarity/generate/strategy.js';
import { option } from '../framework/declare/option.js';

/** Listed here, so that checking a file does not load the generators. */
const CONSTRUCTIONS: Readonly<Record<Strategy, Strategy>> = {
  textbook: 'textbook',
  short: 'short',
};

/** The `--strategy` option with the constructions, and with the search if it is named. */
export function strategyOption<Search extends 'shortest' = never>(...search: Search[]) {
  return option('--strategy <strategy>', 'how to build the chain (default: textbook)', {
    group: 'chain',
    notFor: ['file', 'assignment'],
  }).choices([...Object.values(CONSTRUCTIONS), ...search]);
}
