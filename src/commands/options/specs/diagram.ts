import { type PictureWidth, parseWidth } from '../../../draw/output/width.js';
import { IMAGES, LAID_OUT, LATEX } from '../../framework/declare/diagram-formats.js';
import {
  InvalidValue,
  type OptionSpec,
  type OptionTable,
  oneOf,
} from '../../framework/declare/option-spec.js';
import { itemsOf } from '../list.js';
import { numberBetween, positiveNumber, processNumber } from '../number.js';

/** The title, size, theme and naming options that all drawing commands share. */
export const DIAGRAM_OPTIONS = {
  title: {
    flags: '--title <text>',
    description: 'title above the diagram ("" for none)',
    group: 'diagram',
    formats: [...LAID_OUT, 'mermaid', 'html'],
  },
  caption: {
    flags: '--caption <text>',
    description: 'caption below the diagram',
    group: 'diagram',
  },
  noCaption: {
    flags: '--no-caption',
    description: 'omit the caption and the other sentences around the diagram',
    group: 'diagram',
    field: 'caption',
  },
  legend: {
    flags: '--no-legend',
    description: 'omit the legend',
    group: 'diagram',
    formats: LAID_OUT,
  },
  standalone: {
    flags: '--standalone',
    description: 'write a complete LaTeX document (tikz and beamer)',
    group: 'diagram',
    formats: LATEX,
  },
  width: {
    flags: '--width <length>',
    description:
      'maximum width, such as 12cm, 307pt or \\textwidth; a bare number means pixels, ' +
      'or columns for text (default for tikz: 345pt)',
    group: 'diagram',
    formats: LAID_OUT,
    parse: pictureWidth,
  },
  scale: {
    flags: '--scale <factor>',
    description: 'scale the diagram by this factor',
    group: 'diagram',
    formats: [...IMAGES, ...LATEX],
    parse: positiveNumber,
  },
  theme: {
    flags: '--theme <theme>',
    description:
      'colour theme; auto makes an SVG follow the system theme, and mono has no colours ' +
      '(default: light)',
    group: 'diagram',
    formats: [...IMAGES, ...LATEX],
    ...oneOf(['light', 'dark', 'auto', 'mono']),
  },
  processNames: {
    flags: '--process-names <names>',
    description: 'process names in order, such as "λ,q,r" or "p_0,…,p_{n-1}"',
    group: 'diagram',
    multiple: 'list',
    parse: namesOf,
  },
  firstProcess: {
    flags: '--first-process <number>',
    description: 'number of the first process in the output (0 or 1)',
    group: 'diagram',
    parse: numberBetween(0, 1),
  },
  valueNames: {
    flags: '--value-names <names>',
    description: 'names for the values, such as "abort,commit"',
    group: 'diagram',
    multiple: 'list',
    parse: namesOf,
  },
} as const satisfies OptionTable;

/** For a command that has all three options that this one stands for. */
export const NO_TEXT = {
  flags: '--no-text',
  description: 'omit the English text; short for --no-caption --no-legend --no-decisions',
  group: 'diagram',
  implies: { caption: false, legend: false, decisions: false },
} as const satisfies OptionSpec;

/** What to show of an execution with rounds. */
export const STYLE_OPTIONS = {
  highlight: {
    flags: '--highlight <process>',
    description: 'highlight the view of this process, such as p2',
    group: 'diagram',
    notFor: ['windows'],
    parse: processNumber,
  },
  lost: {
    flags: '--lost <how>',
    description: 'show or hide lost messages',
    group: 'diagram',
    ...oneOf(['show', 'hide']),
    default: 'show',
  },
  messages: {
    flags: '--messages <which>',
    description:
      'draw all messages, or only those of the process being silenced (the default for ' +
      'pairs and chains)',
    group: 'diagram',
    ...oneOf(['all', 'silenced']),
  },
  labels: {
    flags: '--no-labels',
    description: 'omit process and round labels',
    group: 'diagram',
    formats: LAID_OUT,
  },
  marks: {
    flags: '--no-marks',
    description: 'do not mark what changes, or what leads to a violation',
    group: 'diagram',
  },
} as const satisfies OptionTable;

function pictureWidth(text: string): PictureWidth {
  const width = parseWidth(text);
  if (width === undefined)
    throw new InvalidValue('Expected a length such as 12cm, 307pt, 560 or \\textwidth.');
  return width;
}

/** Any text can be a name, so only commas separate names. */
function namesOf(text: string): readonly string[] {
  const names = itemsOf(text, () => true);
  if (names.some((name) => !/^[^\p{C}\p{Zl}\p{Zp}]{1,12}$/u.test(name)))
    throw new InvalidValue('It must be a list such as "λ,q,r" (1 to 12 characters each).');
  return names;
}
