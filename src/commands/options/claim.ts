import { option } from '../framework/declare/option.js';

export function claimOption() {
  return option(
    '--claim <claim>',
    'what the chain must prove (default: bound if it runs from all-0 to all-1 inputs)',
    { group: 'requirements', common: true, notFor: ['shard', 'simplicesFile'] },
  ).choices(['bound', 'similar'] as const);
}

export function whyOption() {
  return option('--why', 'explain the verdict, and add the bound for randomised algorithms', {
    group: 'output',
  });
}
