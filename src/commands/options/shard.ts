import { CHECK_OPTIONS } from '../check/option-table.js';
import { optionFrom } from '../framework/declare/option.js';

export function shardOption(description: string) {
  return optionFrom({ ...CHECK_OPTIONS.shard, description });
}
