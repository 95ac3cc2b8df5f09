import { optionFrom } from '../framework/declare/option.js';
import { strategies } from './specs/model.js';

/** The `--strategy` option with the constructions, and with the search if it is named. */
export function strategyOption<Search extends 'shortest' = never>(...search: Search[]) {
  return optionFrom(strategies(...search));
}
