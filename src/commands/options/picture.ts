import type { PictureOptions } from '../../draw/model/picture.js';
import type { PictureWidth } from '../../draw/output/width.js';
import type { PictureTheme } from '../../draw/render/svg-style.js';
import type { NamingOptions } from './figure-names.js';
import { DIAGRAM_OPTIONS, STYLE_OPTIONS } from './specs/diagram.js';
import { type Formats, formatsAmong, OPTIONAL_OUTPUT, OUTPUT } from './specs/output.js';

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

/** The options of a command that writes a diagram in these formats (the first is the default). */
export function pictureOptions<const F extends string>(formats: Formats<F>) {
  return { format: formatsAmong(formats), ...DIAGRAM_OPTIONS, output: OUTPUT } as const;
}

/** The parsed options of a command that draws an algorithm's execution only if asked to. */
export interface OptionalPicture<F extends string = string> extends PictureSize, ExecutionStyle {
  readonly format?: F | undefined;
  readonly output?: string | undefined;
}

/** Like `pictureOptions` with `ExecutionStyle`, for a command whose main output is a verdict. */
export function optionalPictureOptions<const F extends string>(
  formats: Formats<F>,
  description: string,
) {
  return {
    format: formatsAmong(formats),
    ...DIAGRAM_OPTIONS,
    ...STYLE_OPTIONS,
    output: { ...OPTIONAL_OUTPUT, description },
  } as const;
}

/** What to show of an execution with rounds. */
export type ExecutionStyle = Pick<
  PictureOptions,
  'highlight' | 'lost' | 'messages' | 'labels' | 'marks'
>;
