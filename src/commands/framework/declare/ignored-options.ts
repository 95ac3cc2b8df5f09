/*
 * Some options apply only to some outputs, as `--theme` does. Giving one for another output causes
 * a note and not an error, so that existing command lines keep working.
 */

import type { CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { list } from '../../../support/text/list.js';
import { LAID_OUT } from './diagram-formats.js';
import { traitsOf } from './option.js';
import type { OptionUse } from './option-traits.js';

const DIAGRAM_FORMATS = [...LAID_OUT, 'mermaid'];

type Answered = Omit<OptionUse, 'options'>;

/** Notes on the options that the user gave, but that had no effect on these answers. */
export async function ignoredOptionNotes(
  command: CommandUnknownOpts,
  answers: readonly Answered[],
): Promise<readonly string[]> {
  const drawn = command.getOptionValue('animate') ? ['svg'] : answers.flatMap(diagramFormat);
  const flagsByReason = new Map<string, string[]>();
  for (const option of command.options.filter((it) => isGiven(command, it))) {
    const { group, formats = DIAGRAM_FORMATS, whyIgnored } = traitsOf(option);
    const reason = whyIgnored
      ? whyIgnored({ ...answers.at(-1)!, options: command.opts() })
      : group === 'diagram' &&
        (whyNotDrawn(formats, drawn) ?? (await whyNotSupported(option, answers)));
    if (reason) flagsByReason.set(reason, [...(flagsByReason.get(reason) ?? []), option.long!]);
  }
  return Array.from(flagsByReason, ([reason, flags]) => {
    return `note: ${list(flags)} ${flags.length === 1 ? 'has' : 'have'} no effect ${reason}\n`;
  });
}

function isGiven(command: CommandUnknownOpts, option: Option): boolean {
  const name = option.attributeName();
  // An option shares its value with its negation, as --caption does with --no-caption.
  const isNegated = command.getOptionValue(name) === false;
  const source = command.getOptionValueSource(name);
  // A shorthand such as --no-text gives the negations that it stands for.
  const isAskedFor = source === 'cli' || (source === 'implied' && isNegated);
  return isAskedFor && option.negate === isNegated;
}

/** The format of an answer's diagram or page, if it is written as one. */
function diagramFormat({ answer, form }: Answered): readonly string[] {
  const { format = 'text', reporter = 'human' } = form;
  if (reporter !== 'human') return [];
  if (answer.page !== undefined) return ['html'];
  const isReport = format === 'text' && (answer.text !== undefined || !answer.drawable);
  return DIAGRAM_FORMATS.includes(format) && (!isReport || answer.textHasPicture) ? [format] : [];
}

function whyNotDrawn(formats: readonly string[], drawn: readonly string[]): string | undefined {
  const [format] = drawn;
  if (format === undefined) return 'without a diagram; add -o FILE.svg';
  if (drawn.some((it) => formats.includes(it))) return undefined;
  return format === 'html' ? 'on a page' : `on the format ${format}`;
}

/** Names the kind of figure that is drawn, if it does not support the option. */
async function whyNotSupported(
  { long }: Option,
  answers: readonly Answered[],
): Promise<string | undefined> {
  const { KIND_OPTIONS, kindOf } = await import('../../../draw/output/drawable.js');
  const flag = KIND_OPTIONS.find((it) => it === long);
  const drawable = answers.find((it) => diagramFormat(it).length > 0)?.answer.drawable;
  if (flag === undefined || drawable === undefined) return undefined;
  const { options, noun } = kindOf(drawable());
  return options.includes(flag) ? undefined : `on ${noun}`;
}

/** For an option that has no effect if the answer is a figure. */
export function onFigure({ answer }: OptionUse): string | undefined {
  return answer.drawable && 'on a figure';
}
