import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { parseShard, type Shard } from '../../lower-bound/chain/shard/shard.js';

export function shardOption(description: string) {
  return new Option('--shard <i/k>', description).argParser(shardArgument);
}

function shardArgument(text: string): Shard {
  const shard = parseShard(text);
  if (shard === undefined)
    throw new InvalidArgumentError('It must be i/k with i from 1 to k, as in 3/8.');
  return shard;
}
