import { Option } from '@commander-js/extra-typings';
import type { ChainAnimation } from '../draw/layout/animation.js';
import { length } from '../lower-bound/chain/derivation.js';
import type { Excerpt } from '../lower-bound/chain/excerpt.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import {
  type Arrangement,
  brokenLink,
  chainPicture,
  endsPicture,
  lemmasOf,
} from '../report/pictures/chain-picture.js';
import { type Drawable, PICTURE_FORMATS } from '../report/pictures/render.js';
import { range } from '../text/count.js';
import { animationOf, assertAnimatable, assertShort, drawAnimation } from './draw/animation.js';
import { fileExcerpt, generatedExcerpt, givenExecutions } from './draw/excerpt.js';
import { type DrawOptions, selectionOf } from './draw/options.js';
import { usageError } from './framework/command-error.js';
import type { Context } from './framework/context.js';
import { type HelpExample, withExamples } from './framework/examples.js';
import { type InputFile, openFor } from './framework/input.js';
import { perform } from './framework/perform.js';
import type { Declare } from './framework/question.js';
import { chainFor, strategyOption } from './options/chain.js';
import {
  failuresOrLyingOption,
  faultyOption,
  modelOf,
  type OrLying,
  processesOption,
  roundsOption,
  withoutLying,
} from './options/model.js';
import { firstOption } from './options/naming.js';
import { bigNumber, processNumber } from './options/number.js';
import { withPicture } from './options/picture.js';

const EXAMPLES: readonly HelpExample[] = [
  ['Draw one execution with two rounds', 'draw "0110 p0@1-p3" -r 2'],
  ['Compare two executions', 'draw "0000 p0@1-p3" "0000 p0@1:p1"'],
  ['Save the first eight executions of a chain', 'draw -n 4 -f 1 --strip 0..7 -o chain.svg'],
  ['Animate a short chain', 'draw -n 3 -f 1 --animate -o proof.svg'],
  ['Draw one link of a long chain', 'draw -n 6 -f 4 --link 20000'],
];

export const declare: Declare = (command, context, answering) => {
  const ofChain = withExamples(command, EXAMPLES)
    .description(
      'Draws space-time diagrams of one execution, two executions side by side, or a chain. ' +
        'A long chain is drawn as an outline of its lemmas.',
    )
    .argument(
      '[what...]',
      'one or two executions such as "0000 p0@1-p3", or a chain file (- for standard input)',
    )
    .addOption(processesOption('number of processes in the generated chain'))
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(failuresOrLyingOption())
    .addOption(strategyOption())
    .addOption(firstOption())
    .addOption(
      new Option('--at <index>', 'draw only this execution (counted from 0)')
        .argParser(bigNumber)
        .conflicts(['link', 'strip']),
    )
    .addOption(
      new Option('--link <index>', 'draw only this link (counted from 1)')
        .argParser(bigNumber)
        .conflicts('strip'),
    )
    .option('--strip <from..to>', 'draw only this range of executions, such as 0..7')
    .addOption(
      new Option('--ends', 'draw only the first and last executions, joined by ≈').conflicts([
        'at',
        'link',
      ]),
    )
    .addOption(
      new Option('--animate', 'write an animated SVG that shows a chain link by link').conflicts([
        'at',
        'link',
        'ends',
        'blank',
      ]),
    );
  withPicture(ofChain, PICTURE_FORMATS)
    .option(
      '--highlight <process>',
      'highlight the view of this process, such as p2',
      processNumber,
    )
    .addOption(
      new Option('--lost <how>', 'show or hide lost messages')
        .choices(['show', 'hide'] as const)
        .default('show' as const),
    )
    .addOption(
      new Option(
        '--messages <which>',
        'draw all messages, or only those of the process being silenced',
      )
        .choices(['all', 'silenced'] as const)
        .default('all' as const),
    )
    .option('--no-decisions', 'omit the forced decisions below a chain')
    .option('--no-labels', 'omit process and round labels')
    .option('--no-values', 'omit the inputs')
    .option('--no-marks', 'do not mark what changes from one execution to the next')
    .option('--blank', 'draw only the process lines, for filling in by hand')

    .action(
      answering(async (what, options) => {
        if (options.animate) assertAnimatable(options);
        const drawn = await draw(context, what, options);
        const firstProcess = options.firstProcess ?? (drawn.first || undefined);
        const form = { ...options, firstProcess };
        if ('animation' in drawn)
          return { outcome: 'holds', document: drawAnimation(drawn.animation, form), form };
        if (options.animate) throw usageError('--animate requires a chain');
        return { outcome: 'holds', picture: () => drawn.picture, form };
      }),
    );
};

/** A diagram numbers processes from `first`, as its input does. */
type Drawn = ({ readonly picture: Drawable } | { readonly animation: ChainAnimation }) & {
  readonly first?: number | undefined;
};

async function draw(
  context: Context,
  what: readonly string[],
  given: OrLying<DrawOptions>,
): Promise<Drawn> {
  const options = withoutLying(given);
  if (options === undefined) {
    if (what.length > 0)
      throw usageError(
        '--failures byzantine cannot be combined with an execution or a file',
        'use -n and -f to draw the generated proof',
      );
    return drawWindows(context, given);
  }
  const { processes } = options;
  return processes === undefined
    ? drawGiven(context, what, options)
    : drawGenerated(context, what, { ...options, processes });
}

async function drawWindows(
  context: Context,
  options: OrLying<DrawOptions>,
  file?: InputFile,
): Promise<Drawn> {
  const { ringOf, windowsOf } = await import('./lying.js');
  const checked = await windowsOf(options, file);
  const [picture, { fault }] = [ringOf(checked, file?.name), checked];
  if (fault) await context.note((style) => `${renderDiagnostic(fault, file?.name, style)}\n`);
  return { picture };
}

/** A chain with more links than this is drawn as its lemmas, unless a part of it is selected. */
const LONGEST_STRIP = 63n;

async function drawGenerated(
  context: Context,
  what: readonly string[],
  options: DrawOptions & { readonly processes: number },
): Promise<Drawn> {
  const { processes, faulty, rounds, failures, strategy = 'textbook' } = options;
  if (what.length > 0)
    throw usageError(
      '-n cannot be combined with an execution or a file',
      'remove -n, which selects a generated chain',
    );
  if (faulty === undefined)
    throw usageError('-n requires -f', 'add the maximum number of faulty processes, such as -f 1');
  const selection = selectionOf(options);
  const chain = chainFor(strategy, modelOf({ processes, faulty, rounds, failures }));
  const last = length(chain.derivation);
  if (options.animate) assertShort((selection?.to ?? last) - (selection?.from ?? 0n));
  if (selection === undefined && !options.ends && last > LONGEST_STRIP)
    return { picture: lemmasOf(chain.derivation) };
  const { arrangement, from, to } = selection ?? { arrangement: 'strip', from: 0n, to: last };
  return drawExcerpt(context, generatedExcerpt(chain, from, to), arrangement, options);
}

/** Draws executions from the command line, or a chain in a file. */
async function drawGiven(
  context: Context,
  what: readonly string[],
  options: DrawOptions,
): Promise<Drawn> {
  const [first, ...others] = what;
  if (first === undefined)
    throw usageError(
      'nothing to draw',
      'pass an execution such as "0000 p0@1-p3", a chain file, or -n and -f',
    );
  if (isExecution(first)) {
    const arrangement = others.length === 0 ? 'single' : 'link';
    return drawExcerpt(context, givenExecutions(what, options), arrangement, options);
  }
  if (others.length > 0) throw usageError('cannot draw several files', 'draw one file at a time');
  if ((options.faulty ?? options.rounds ?? options.failures) !== undefined)
    throw usageError(
      '-f, -r and --failures cannot be used with a file',
      'remove them, because the file specifies its own model',
    );
  const selection = selectionOf(options);
  const file = await openFor(context, first, 'draw');
  if (file.input.format?.name === 'windows') return drawWindows(context, options, file);
  const { reading } = file.input;
  reading.first = options.first ?? 0;
  const { arrangement = 'strip', from = 0n, to } = selection ?? {};
  const excerpt = await fileExcerpt(file, from, to, arrangement === 'strip');
  return drawExcerpt(context, excerpt, arrangement, {
    ...options,
    first: reading.first,
  });
}

/** A file whose name looks like an execution can be drawn as ./0110. */
function isExecution(text: string): boolean {
  return /^\d+(\s|$)/.test(text);
}

async function drawExcerpt(
  context: Context,
  excerpt: Excerpt,
  arrangement: Arrangement,
  options: DrawOptions,
): Promise<Drawn> {
  const { n } = excerpt.model;
  const { first = 0, highlight: named } = options;
  const highlight = named === undefined ? undefined : named - first;
  if (highlight !== undefined && (highlight < 0 || highlight >= n))
    throw usageError(`--highlight p${named}: ${range('process', first, first + n - 1)}`);
  if (options.animate) return { animation: animationOf(excerpt, { ...options, highlight }), first };
  if (options.ends) {
    const broken = brokenLink(excerpt);
    if (broken !== undefined)
      throw usageError(`--ends: link ${broken} is invalid`, 'draw it without --ends to see why');
    return { picture: endsPicture(excerpt, { ...options, highlight }), first };
  }
  const task = { doing: 'drawn', unit: 'executions', total: excerpt.steps.length };
  const work = chainPicture(excerpt, arrangement, { ...options, highlight });
  return { picture: await perform(context, task, work), first };
}
