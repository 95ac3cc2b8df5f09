import {
  type Command,
  InvalidArgumentError,
  Option,
  type OptionValues,
} from '@commander-js/extra-typings';
import type { PictureTheme } from '../../draw/render/svg-style.js';
import { type PictureWidth, parseWidth } from '../../report/pictures/width.js';
import {
  firstProcessOption,
  type NamingOptions,
  processNamesOption,
  valueNamesOption,
} from './naming.js';
import { positiveNumber } from './number.js';
import { formatOption, outputOption } from './output.js';

/** The size, theme and naming options that all drawing commands share. */
export interface PictureSize extends NamingOptions {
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
>(command: Command<A, O, G>, formats: readonly [F, ...F[]]): Command<A, O & PictureOutput<F>, G> {
  const options: readonly Option[] = [
    formatOption(formats) as Option,
    new Option('--standalone', 'write a complete LaTeX document (tikz and beamer)'),
    new Option(
      '--width <length>',
      'maximum width, such as 12cm, 307pt or \\textwidth; a bare number means pixels, ' +
        'or columns for text (default for tikz: 345pt)',
    ).argParser(pictureWidth) as Option,
    new Option('--scale <factor>', 'scale the diagram by this factor').argParser(
      positiveNumber,
    ) as Option,
    themeOption() as Option,
    new Option('--no-legend', 'omit the legend') as Option,
    processNamesOption() as Option,
    firstProcessOption() as Option,
    valueNamesOption() as Option,
    outputOption() as Option,
  ];
  const plain = command as unknown as Command;
  for (const option of options) plain.addOption(option);
  return plain as unknown as Command<A, O & PictureOutput<F>, G>;
}

export function themeOption() {
  return new Option(
    '--theme <theme>',
    'colour theme; auto makes an SVG follow the system theme (default: light)',
  ).choices(['light', 'dark', 'auto'] as const);
}

function pictureWidth(text: string): PictureWidth {
  const width = parseWidth(text);
  if (width === undefined)
    throw new InvalidArgumentError('Expected a length such as 12cm, 307pt, 560 or \\textwidth.');
  return width;
}
