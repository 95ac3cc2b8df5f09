import { Option } from '@commander-js/extra-typings';

export function claimOption() {
  return new Option(
    '--claim <claim>',
    'what the chain must prove (default: the bound if it leads from α^0 to α^n)',
  ).choices(['bound', 'similar'] as const);
}
