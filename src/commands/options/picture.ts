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

/** How large pictures are, and where they go: the same for every command that draws. */
export interface PictureSize extends NamingOptions {
  readonly standalone?: true | undefined;
  readonly width?: PictureWidth | undefined;
  readonly theme?: PictureTheme | undefined;
  readonly legend?: boolean | undefined;
  readonly scale?: number | undefined;
}

/** What a command is told about the pictures that it writes in one of these formats. */
type PictureOutput<F extends string> = PictureSize & {
  readonly format?: F;
  readonly output: string;
};

/**
 * Adds the options of pictures to a command that writes these formats, the default first. The type
 * of the command is given, because the compiler would need minutes to find it.
 */
export function withPicture<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
  const F extends string,
>(command: Command<A, O, G>, formats: readonly [F, ...F[]]): Command<A, O & PictureOutput<F>, G> {
  const options: readonly Option[] = [
    formatOption(formats) as Option,
    new Option('--standalone', 'with --format tikz or beamer: a whole document'),
    new Option(
      '--width <length>',
      'the greatest width, as in 12cm, 307pt, 80mm or \\textwidth; a number alone counts pixels, ' +
        'or characters of a text (default for tikz: 345pt, a column of text)',
    ).argParser(pictureWidth) as Option,
    new Option('--scale <factor>', 'draw everything larger or smaller').argParser(
      positiveNumber,
    ) as Option,
    themeOption() as Option,
    new Option('--no-legend', 'leave out the legend below a diagram') as Option,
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
    '--theme <colours>',
    'with auto, an SVG follows the screen (default: light)',
  ).choices(['light', 'dark', 'auto'] as const);
}

function pictureWidth(text: string): PictureWidth {
  const width = parseWidth(text);
  if (width === undefined)
    throw new InvalidArgumentError('It must be a length, as in 12cm, 307pt, 560 or \\textwidth.');
  return width;
}
