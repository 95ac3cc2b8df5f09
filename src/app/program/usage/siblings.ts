import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { didYouMean, type UsageContext } from './suggestion.js';

/* What a user meant by an option or a value that belongs to another command about the proof. */

const SIBLINGS: readonly string[] = [
  'check',
  'verify',
  'draw',
  'generate',
  'expand',
  'explore',
  'worksheet',
];

/** Offers the same command line with the first sibling that accepts it. */
export async function siblingHint(context: UsageContext): Promise<string | undefined> {
  const [name = '', ...typed] = context.argv;
  if (!SIBLINGS.includes(name)) return undefined;
  const rest = typed.flatMap((word) =>
    /^--(?:la)?tex$/.test(word)
      ? ['--format', 'tikz']
      : word.replace(/^(--format=)?(?:la)?tex$/, '$1tikz'),
  );
  for (const sibling of SIBLINGS.filter((other) => other !== name)) {
    const operands = await context.dryRun([sibling, ...rest]);
    if (operands && canUse(sibling, operands))
      return `that belongs to ${sibling}; ${await didYouMean([[sibling, ...rest]], context)}`;
  }
  return undefined;
}

/** `expand` has nothing to do without a proof, and the file of `worksheet` is not a proof. */
function canUse(sibling: string, proofs: readonly string[]): boolean {
  return sibling !== (proofs.length === 0 ? 'expand' : 'worksheet');
}

/** A part of a chain, by its first and last execution, and the rest of the command line. */
interface SelectedPart {
  readonly from: string;
  readonly to: string;
  readonly others: readonly string[];
}

/** The command line with this command's way to select the part that a sibling's option selects. */
export function withOwnSelection(
  command: CommandUnknownOpts,
  argv: readonly string[],
): readonly string[] | undefined {
  const part = selectedPart(argv);
  const words = part && selectionFor(command, part);
  return words && [...part.others, ...words];
}

function selectionFor(
  command: CommandUnknownOpts,
  part: SelectedPart,
): readonly string[] | undefined {
  const { from, to } = part;
  const name = command.name();
  if (isIndex(from) && isIndex(to)) return byIndices(name, part);
  if (name === 'draw') return ['--strip', `${from}..${to}`];
  if (isIndex(from) || isIndex(to)) return undefined;
  if (name === 'generate') return ['--between', from, to];
  // A generated chain has no ends to require.
  const hasFile = /^(-$|[^-])/.test(command.args[0] ?? '');
  return name === 'check' && hasFile ? ['--from', from, '--to', to] : undefined;
}

function byIndices(
  name: string,
  { from, to, others }: SelectedPart,
): readonly string[] | undefined {
  const links = Number(to) - Number(from);
  if (name === 'draw') return links === 1 ? ['--link', to] : ['--strip', `${from}..${to}`];
  if (name === 'generate' || name === 'expand')
    return ['--from', from, '--count', String(links + 1)];
  const step = links > 1 ? `${Number(from) + 1}..${to}` : to;
  const terminal = others.includes('--terminal') ? [] : ['--terminal'];
  return name === 'explore' ? [...terminal, '--step', step] : undefined;
}

function selectedPart(argv: readonly string[]): SelectedPart | undefined {
  const others = argv.flatMap((word) => /^(--[a-z]+)=(.*)/s.exec(word)?.slice(1) ?? word);
  const take = (flag: string, values = 1): readonly string[] | undefined =>
    others.includes(flag) ? others.splice(others.indexOf(flag), values + 1).slice(1) : undefined;
  const range = (flag: string): readonly string[] | undefined =>
    take(flag)?.[0]?.split(/\.\.|(?<=^\d+)-/);
  const [from, to = from] =
    endsOfLinks(range('--step') ?? range('--link')) ??
    take('--between', 2) ??
    range('--strip') ??
    range('--at') ??
    endsOf(take('--from')?.[0], take('--to')?.[0], take('--count')?.[0]);
  return from && to ? { from, to, others } : undefined;
}

/** Returns the indices at the ends of a range of links. Link k starts at execution k−1. */
function endsOfLinks(links: readonly string[] | undefined): readonly string[] | undefined {
  if (!links?.every(isIndex)) return undefined;
  return [String(Math.max(0, Number(links[0]) - 1)), links.at(-1)!];
}

function endsOf(from?: string, to?: string, count?: string): readonly string[] {
  const start = from ?? '0';
  if (count)
    return [start, count].every(isIndex) ? [start, String(Number(start) + Number(count) - 1)] : [];
  if (to === undefined) return from ? [from, 'alpha^n'] : [];
  // `--to svg` names a format.
  if (/^[a-z]+$/.test(to)) return [];
  return [from ?? (isIndex(to) ? '0' : 'alpha^0'), to];
}

/** Whether a text is an index. Three or more binary digits are more likely inputs. */
function isIndex(text: string): boolean {
  return /^\d{1,15}$/.test(text) && !/^[01]{3,}$/.test(text);
}
