import {
  type Command,
  InvalidArgumentError,
  type Option,
  type OptionValues,
} from '@commander-js/extra-typings';
import type { PictureOptions } from '../../draw/model/picture.js';
import type { PictureTheme } from '../../draw/render/svg-style.js';
import { type PictureWidth, parseWidth } from '../../report/figure-content/width.js';
import { range } from '../../support/text/count.js';
import { usageError } from '../framework/command-error.js';
import { IMAGES, LAID_OUT, LATEX } from '../framework/declare/ignored-options.js';
import { option } from '../framework/declare/option.js';
import {
  firstProcessOption,
  type NamingOptions,
  processNamesOption,
  valueNamesOption,
} from './naming.js';
import { positiveNumber, processNumber } from './number.js';
import { formatOption, outputOption } from './output.js';
import { withOptions } from './with-options.js';

/** The title, size, theme and naming options that all drawing commands share. */
export interface PictureSize extends NamingOptions {
  readonly title?: string | undefined;
  readonly caption?: string | false | undefined;
  readonly standalone?: true | undefined;
  readonly width?: PictureWidth | undefined;
  readonly theme?: PictureTheme | undefined;
  readonly legend?: boolean | undefined;
  readonly scale?: number | undefined;
}

/** The parsed diagram options of a command that writes one of these formats. */
type PictureOutput<F extends string> = PictureSize & {
  readonly format?: F;
  readonly output: string;
};

/**
 * Adds the diagram options to a command that writes these formats (the first is the default).
 * The return type is explicit because the compiler takes minutes to infer it.
 */
export function withPicture<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
  const F extends string,
>(
  command: Command<A, O, G>,
  formats: readonly [F, ...F[]],
  valueNames = valueNamesOption(),
): Command<A, O & PictureOutput<F>, G> {
  return withOptions(command, [
    formatOption(formats) as Option,
    ...diagramOptions(valueNames),
    outputOption() as Option,
  ]);
}

/** The parsed options of a command that draws an algorithm's execution only if asked to. */
export interface OptionalPicture<F extends string = string> extends PictureSize, ExecutionStyle {
  readonly format?: F | undefined;
  readonly output?: string | undefined;
}

/** Like `withPicture` and `withExecutionStyle`, for a command whose main output is a verdict. */
export function withOptionalPicture<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
  const F extends string,
>(
  command: Command<A, O, G>,
  formats: readonly [F, ...F[]],
  description: string,
  valueNames = valueNamesOption(),
): Command<A, O & OptionalPicture<F>, G> {
  return withOptions(command, [
    formatOption(formats) as Option,
    ...diagramOptions(valueNames),
    ...styleOptions(),
    option('-o, --output <file>', description, { group: 'output', common: true, path: 'output' }),
  ]);
}

/** What to show of an execution with rounds. */
export type ExecutionStyle = Pick<
  PictureOptions,
  'highlight' | 'lost' | 'messages' | 'labels' | 'marks'
>;

export function withExecutionStyle<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
>(command: Command<A, O, G>): Command<A, O & ExecutionStyle, G> {
  return withOptions(command, styleOptions());
}

function diagramOptions(valueNames = valueNamesOption()): readonly Option[] {
  return [
    option('--title <text>', 'title above the diagram ("" for none)', {
      group: 'diagram',
      formats: [...LAID_OUT, 'mermaid', 'html'],
    }),
    option('--caption <text>', 'caption below the diagram', { group: 'diagram' }),
    option('--no-caption', 'omit the caption and notes below the diagram', { group: 'diagram' }),
    option('--no-legend', 'omit the legend', { group: 'diagram', formats: LAID_OUT }),
    option('--standalone', 'write a complete LaTeX document (tikz and beamer)', {
      group: 'diagram',
      formats: LATEX,
    }),
    option(
      '--width <length>',
      'maximum width, such as 12cm, 307pt or \\textwidth; a bare number means pixels, ' +
        'or columns for text (default for tikz: 345pt)',
      { group: 'diagram', formats: LAID_OUT },
    ).argParser(pictureWidth),
    option('--scale <factor>', 'scale the diagram by this factor', {
      group: 'diagram',
      formats: [...IMAGES, ...LATEX],
    }).argParser(positiveNumber),
    themeOption(),
    processNamesOption(),
    firstProcessOption(),
    valueNames,
  ] as Option[];
}

function styleOptions(): readonly Option[] {
  return [
    option('--highlight <process>', 'highlight the view of this process, such as p2', {
      group: 'diagram',
      notFor: ['windows'],
    }).argParser(processNumber),
    option('--lost <how>', 'show or hide lost messages', { group: 'diagram' })
      .choices(['show', 'hide'] as const)
      .default('show' as const),
    option(
      '--messages <which>',
      'draw all messages, or only those of the process being silenced (the default for a ' +
        "chain's table and for --levels)",
      {
        group: 'diagram',
      },
    ).choices(['all', 'silenced'] as const),
    option('--no-labels', 'omit process and round labels', { group: 'diagram', formats: LAID_OUT }),
    option('--no-marks', 'do not mark what changes, or what leads to a violation', {
      group: 'diagram',
    }),
  ] as Option[];
}

/**
 * The process that `--highlight` names, counted from 0.
 * @throws CommandError if there is no such process
 */
export function highlightedProcess(
  { highlight, first = 0 }: ExecutionStyle & { readonly first?: number | undefined },
  n: number,
): number | undefined {
  if (highlight === undefined) return undefined;
  if (highlight < first || highlight - first >= n)
    throw usageError(`--highlight p${highlight}: ${range('process', first, first + n - 1)}`);
  return highlight - first;
}

export function themeOption() {
  return option(
    '--theme <theme>',
    'colour theme; auto makes an SVG follow the system theme (default: light)',
    { group: 'diagram', formats: [...IMAGES, ...LATEX] },
  ).choices(['light', 'dark', 'auto'] as const);
}

function pictureWidth(text: string): PictureWidth {
  const width = parseWidth(text);
  if (width === undefined)
    throw new InvalidArgumentError('Expected a length such as 12cm, 307pt, 560 or \\textwidth.');
  return width;
}
