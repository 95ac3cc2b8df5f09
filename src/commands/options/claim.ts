import { Option } from '@commander-js/extra-typings';

export function claimOption() {
  return new Option(
    '--claim <claim>',
    'what the chain must prove (default: bound if it runs from all-0 to all-1 inputs)',
  ).choices(['bound', 'similar'] as const);
}

export function whyOption() {
  return new Option('--why', 'explain the verdict, and add the bound for randomised algorithms');
}
