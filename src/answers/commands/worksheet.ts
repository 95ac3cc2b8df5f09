import { Option } from '@commander-js/extra-typings';
import { html } from '../../exercises/html.js';
import { latex } from '../../exercises/latex.js';
import { moodle } from '../../exercises/moodle.js';
import type { SheetStyle } from '../../exercises/sheet-text.js';
import { FEWEST_LINKS, SUBJECTS } from '../../exercises/worksheet.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import { length } from '../../lower-bound/chain/derivation.js';
import type { Strategy } from '../../lower-bound/chain/strategy.js';
import { chainFor, strategyOption } from '../options/chain.js';
import {
  faultyOption,
  type ModelOptions,
  modelOf,
  processesOption,
  roundsOption,
} from '../options/model.js';
import {
  firstProcessOption,
  type NamingOptions,
  namingOf,
  processNamesOption,
  valueNamesOption,
} from '../options/naming.js';
import { formatOf, formatOption, outputOption } from '../options/output.js';
import { anySeed, seedOption } from '../options/random.js';
import { type SheetChoice, sheetFor, sheetOptions } from '../options/sheet.js';
import type { Declare } from '../question.js';
import { usageError } from '../refusal.js';
import { markdownFiles } from './worksheet/markdown-files.js';

const FORMATS = ['markdown', 'latex', 'html', 'pdf', 'moodle'] as const;

const HELP = `
The exercises: ${Object.entries(SUBJECTS)
  .map(([subject, names]) => `\n  ${subject.padEnd(9)} ${names.join(', ')}`)
  .join('')}
The pictures of a Markdown file stand in SVG files beside it. PDF needs Chromium.

Examples:
  sameview worksheet -n 4 -f 1 --seed 7
  sameview worksheet -n 4 -f 1 --seed 7 --solution --format latex
  sameview worksheet --exercises recovery,paxos --difficulty hard --format html
`;

export const declare: Declare = (command, context, answering) => {
  command.description(
    'Writes exercises, or their solution: about the generated chain, about views, about ' +
      'rollback-recovery and about Multi-Paxos. "sameview check --hints few" grades the chains ' +
      'that students hand in.',
  );
  for (const option of OPTIONS()) command.addOption(option);
  command.addHelpText('after', HELP).action(
    answering(async (given) => {
      const { output, ...options } = given as WorksheetOptions;
      const format = formatOf(FORMATS, { ...options, output });
      const style = styleOf(options);
      const sheet = sheetFor(chainOf(options), options.seed ?? anySeed(), options);
      if (format === 'pdf') return { outcome: 'holds', page: html(sheet, style) };
      if (format !== 'markdown')
        return { outcome: 'holds', document: WRITERS[format](sheet, style) };
      const { text, pictures } = markdownFiles(sheet, style, output);
      for (const [path, svg] of pictures)
        await context.files.write(path, (sink) => sink.write(svg));
      return { outcome: 'holds', document: text };
    }),
  );
};

/** The compiler would need minutes to find the type of so many options in a chain. */
const OPTIONS = (): readonly Option[] =>
  [
    processesOption().default(4),
    faultyOption().default(1),
    roundsOption(),
    strategyOption(),
    ...sheetOptions(),
    seedOption('the same seed gives the same exercises; it stands on the sheet'),
    new Option('--hide-seed', 'do not print the seed'),
    new Option('--solution', 'write the answers too'),
    new Option('--paper <size>', 'the size of a page').choices(['a4', 'letter']).default('a4'),
    processNamesOption(),
    firstProcessOption(),
    valueNamesOption(),
    formatOption(FORMATS),
    outputOption(),
  ] as readonly Option[];

interface WorksheetOptions extends ModelOptions, NamingOptions, SheetChoice {
  readonly strategy?: Strategy | undefined;
  readonly seed?: number | undefined;
  readonly hideSeed?: true | undefined;
  readonly solution?: true | undefined;
  readonly paper: 'a4' | 'letter';
  readonly format?: (typeof FORMATS)[number] | undefined;
  readonly output: string;
}

function styleOf(options: Omit<WorksheetOptions, 'output'>): SheetStyle {
  const { solution: isSolved = false, paper, hideSeed: hidesSeed } = options;
  return { isSolved, paper, hidesSeed, naming: namingOf(options) };
}

const WRITERS = { latex, html, moodle } as const;

/** Larger executions do not fit on a sheet of paper so that they can be read. */
const [MOST_PROCESSES, MOST_ROUNDS] = [8, 6];

function chainOf({ strategy = 'textbook', ...options }: Omit<WorksheetOptions, 'output'>): Chain {
  const model = modelOf(options);
  const chain = chainFor(strategy, model);
  const links = length(chain.derivation);
  if (model.rounds === 0 || links < FEWEST_LINKS)
    throw usageError(
      `a chain of ${links} links in ${model.rounds} rounds is too short for exercises`,
      'take -n 3 -f 1, or more',
    );
  if (model.n > MOST_PROCESSES || model.rounds > MOST_ROUNDS)
    throw usageError(
      'these executions are too large for a sheet of paper',
      `take -n ${MOST_PROCESSES} and -r ${MOST_ROUNDS}, or less`,
    );
  return chain;
}
