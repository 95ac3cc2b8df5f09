import { InvalidArgumentError } from '@commander-js/extra-typings';
import { parseShard, type Shard } from '../../proof/check/shard/shard.js';
import { option } from '../framework/declare/option.js';
import { ALWAYS_WHOLE } from '../framework/declare/subjects.js';

export function shardOption(description: string) {
  return option('--shard <i/k>', description, {
    group: 'long',
    notFor: [...ALWAYS_WHOLE, 'simplicesFile'],
  }).argParser(shardArgument);
}

function shardArgument(text: string): Shard {
  const shard = parseShard(text);
  if (shard === undefined)
    throw new InvalidArgumentError('It must be i/k with i from 1 to k, as in 3/8.');
  return shard;
}
