import type { Command, Option, OptionValues } from '@commander-js/extra-typings';
import type { PictureOptions } from '../../draw/model/picture.js';
import type { PictureWidth } from '../../draw/output/width.js';
import type { PictureTheme } from '../../draw/render/svg-style.js';
import { option, optionFrom } from '../framework/declare/option.js';
import type { OptionSpec } from '../framework/declare/option-spec.js';
import type { NamingOptions } from './figure-names.js';
import { valueNamesOption } from './naming.js';
import { formatOption, outputOption } from './output.js';
import { DIAGRAM_OPTIONS, STYLE_OPTIONS } from './specs/diagram.js';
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

/** Like `withPicture` plus `ExecutionStyle`, for a command whose main output is a verdict. */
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

function diagramOptions(valueNames = valueNamesOption()): readonly Option[] {
  return Object.values<OptionSpec>(DIAGRAM_OPTIONS).map(
    (it) => (it === DIAGRAM_OPTIONS.valueNames ? valueNames : optionFrom(it)) as Option,
  );
}

function styleOptions(): readonly Option[] {
  return Object.values<OptionSpec>(STYLE_OPTIONS).map((it) => optionFrom(it) as Option);
}

export function themeOption() {
  return optionFrom(DIAGRAM_OPTIONS.theme);
}
