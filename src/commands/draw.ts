import { Option } from '@commander-js/extra-typings';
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
import { fileExcerpt, generatedExcerpt, givenExecutions } from './draw/excerpt.js';
import { type DrawOptions, selectionOf } from './draw/options.js';
import type { Context } from './framework/context.js';
import { type InputFile, openFor } from './framework/input.js';
import { perform } from './framework/perform.js';
import type { Declare } from './framework/question.js';
import { usageError } from './framework/refusal.js';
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

const EXAMPLES = `
Examples:
  sameview draw '0110 p0@1-p3' -r 2
  sameview draw '0000 p0@1-p3' '0000 p0@1:p1'
  sameview draw '0120 p0!1-p3' '0120 p3?1-p0'
  sameview draw -n 4 -f 1 --strip 0..7
  sameview draw '110 # α^i' --process-names 'p_0,…,p_{i-1},p_i,…' -o alpha.svg
  sameview draw -n 3 -f 1 --failures lying
  sameview draw -n 6 -f 4 --link 20000 --format svg
`;

export const declare: Declare = (command, context, answering) => {
  const ofChain = command
    .description(
      'Draws one execution, two executions side by side, or a chain: all of it or a part. Of a ' +
        'long chain it draws the lemmas.',
    )
    .argument(
      '[what...]',
      'an execution as in "0000 p0@1-p3", two of them, or a file with a chain; - is standard input',
    )
    .addOption(processesOption('draw the generated chain for this many processes'))
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(failuresOrLyingOption())
    .addOption(strategyOption())
    .addOption(firstOption())
    .addOption(
      new Option('--at <index>', 'only this execution of the chain; 0 is the first')
        .argParser(bigNumber)
        .conflicts(['link', 'strip']),
    )
    .addOption(
      new Option('--link <index>', 'only the link that leads to this execution')
        .argParser(bigNumber)
        .conflicts('strip'),
    )
    .option('--strip <from..to>', 'only these executions of the chain, as in 0..7')
    .addOption(
      new Option('--ends', 'only the first and the last execution, with ≈ between them').conflicts([
        'at',
        'link',
      ]),
    );
  withPicture(ofChain, PICTURE_FORMATS)
    .option('--highlight <process>', 'highlight what this process sees, as in p2', processNumber)
    .addOption(
      new Option('--lost <how>', 'messages that no process receives')
        .choices(['show', 'hide'] as const)
        .default('show' as const),
    )
    .option('--no-labels', 'leave out the names of processes and rounds')
    .option('--no-values', 'leave out the inputs')
    .option('--no-marks', 'do not mark what changes from one execution to the next')
    .option('--blank', 'draw only the lines, to be filled in by hand')
    .addHelpText('after', EXAMPLES)
    .action(
      answering(async (what, options) => {
        const { picture, first } = await draw(context, what, options);
        const form = { ...options, firstProcess: options.firstProcess ?? (first || undefined) };
        return { outcome: 'holds', picture: () => picture, form };
      }),
    );
};

/** A picture counts the processes as its input does: from `first`. */
interface Drawn {
  readonly picture: Drawable;
  readonly first?: number | undefined;
}

async function draw(
  context: Context,
  what: readonly string[],
  given: OrLying<DrawOptions>,
): Promise<Drawn> {
  const options = withoutLying(given);
  if (options === undefined) {
    if (what.length > 0) throw usageError('--failures lying is for the proof that -n and -f name');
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
  if (what.length > 0) throw usageError('-n draws a generated chain: give nothing else to draw');
  if (faulty === undefined) throw usageError('-n needs -f: how many processes may be faulty');
  const selection = selectionOf(options);
  const chain = chainFor(strategy, modelOf({ processes, faulty, rounds, failures }));
  const last = length(chain.derivation);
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
      "give an execution as in '0000 p0@1-p3', a file with a chain, or -n and -f",
    );
  if (isExecution(first)) {
    const arrangement = others.length === 0 ? 'single' : 'link';
    return drawExcerpt(context, givenExecutions(what, options), arrangement, options);
  }
  if (others.length > 0) throw usageError('cannot draw several files', 'draw them one by one');
  if ((options.faulty ?? options.rounds ?? options.failures) !== undefined)
    throw usageError('-f, -r and --failures are not for files: a file names its own model');
  const selection = selectionOf(options);
  const file = await openFor(context, first, 'draw');
  if (file.input.format?.name === 'windows') return drawWindows(context, options, file);
  const { reading } = file.input;
  reading.first = options.first ?? 0;
  const excerpt = await fileExcerpt(file, selection?.from ?? 0n, selection?.to);
  return drawExcerpt(context, excerpt, selection?.arrangement ?? 'strip', {
    ...options,
    first: reading.first,
  });
}

/** A file with such a name can be drawn as ./0110. */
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
  if (options.ends) {
    const broken = brokenLink(excerpt);
    if (broken !== undefined)
      throw usageError(`--ends: link ${broken} does not hold`, 'draw it without --ends to see why');
    return { picture: endsPicture(excerpt, { ...options, highlight }), first };
  }
  const task = { doing: 'drawn', unit: 'executions', total: excerpt.steps.length };
  const work = chainPicture(excerpt, arrangement, { ...options, highlight });
  return { picture: await perform(context, task, work), first };
}
