/*
 * Some options apply only to some outputs, as `--theme` does. Giving one for another output causes
 * a note and not an error, so that existing command lines keep working.
 */

import type { CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { list } from '../../text/list.js';
import type { CommandAnswer } from './declaration.js';
import { DIAGRAM_OPTIONS } from './option-groups.js';

const IMAGES = ['svg', 'png', 'pdf'];
const LATEX = ['tikz', 'beamer'];
const LAID_OUT = ['text', 'ascii', ...IMAGES, ...LATEX];

/** The formats in which a diagram option has an effect, unless that is every diagram. */
const FORMATS: Readonly<Record<string, readonly string[]>> = {
  '--title': [...LAID_OUT, 'mermaid', 'html'],
  '--standalone': LATEX,
  '--theme': [...IMAGES, ...LATEX],
  '--scale': [...IMAGES, ...LATEX],
  '--width': LAID_OUT,
  '--no-legend': LAID_OUT,
  '--no-labels': LAID_OUT,
};

const DIAGRAM_FORMATS = [...LAID_OUT, 'mermaid'];

/** Notes on the options that the user gave, but that had no effect on these answers. */
export function ignoredOptionNotes(
  command: CommandUnknownOpts,
  answers: readonly CommandAnswer[],
): readonly string[] {
  const drawn = command.getOptionValue('animate') ? ['svg'] : answers.flatMap(diagramFormat);
  const flagsByReason = new Map<string, string[]>();
  for (const option of command.options.filter((it) => isGiven(command, it))) {
    const reason =
      option.helpGroupHeading === DIAGRAM_OPTIONS
        ? whyNotDrawn(option.long!, drawn)
        : whyUnused(option.long!, command, answers);
    if (reason) flagsByReason.set(reason, [...(flagsByReason.get(reason) ?? []), option.long!]);
  }
  return Array.from(flagsByReason, ([reason, flags]) => {
    return `note: ${list(flags)} ${flags.length === 1 ? 'has' : 'have'} no effect ${reason}\n`;
  });
}

function isGiven(command: CommandUnknownOpts, option: Option): boolean {
  return command.getOptionValueSource(option.attributeName()) === 'cli';
}

/** The format of an answer's diagram or page, if it is written as one. */
function diagramFormat({ answer, form }: CommandAnswer): readonly string[] {
  const { format = 'text', reporter = 'human' } = form;
  if (reporter !== 'human') return [];
  if (answer.page !== undefined) return ['html'];
  const isReport = format === 'text' && (answer.text !== undefined || !answer.picture);
  return DIAGRAM_FORMATS.includes(format) && (!isReport || answer.textHasPicture) ? [format] : [];
}

function whyNotDrawn(flag: string, drawn: readonly string[]): string | undefined {
  // These options ask for a diagram or a table in the first place.
  if (flag === '--slots' || flag === '--table') return undefined;
  const [format] = drawn;
  if (format === undefined) return 'without a diagram; add -o FILE.svg';
  if (drawn.some((it) => (FORMATS[flag] ?? DIAGRAM_FORMATS).includes(it))) return undefined;
  return format === 'html' ? 'on a page' : `on the format ${format}`;
}

function whyUnused(
  flag: string,
  command: CommandUnknownOpts,
  answers: readonly CommandAnswer[],
): string | undefined {
  const { export: exported, algorithm, exec } = command.opts();
  const { format = '' } = answers.at(-1)?.form ?? {};
  const onFigure = answers.at(-1)?.answer.picture && 'on a figure';
  switch (`${command.name()} ${flag}`) {
    case 'graph --why':
      return exported ? 'with --export' : onFigure;
    case 'graph --eccentricity':
    case 'graph --limit':
    case 'graph --symmetry':
      return onFigure;
    case 'explore --signatures':
      return (algorithm ?? exec) ? undefined : 'without --algorithm';
    case 'worksheet --paper':
      return ['html', 'pdf', 'latex'].includes(format) ? undefined : `on the format ${format}`;
    default:
      return undefined;
  }
}
