import type { Option } from '@commander-js/extra-typings';
import type { ChainAnimation } from '../draw/layout/animation.js';
import { length } from '../lower-bound/chain/derivation.js';
import type { Excerpt } from '../lower-bound/chain/excerpt.js';
import { inNames } from '../lower-bound/chain/name.js';
import { withPlainCharacters } from '../model/notation/forgery-notation.js';
import type { Facts } from '../report/answer.js';
import { placeOf, statusNote } from '../report/chain/status.js';
import { renderDiagnostic } from '../report/diagnostic.js';
import { asksSimilarity } from '../report/pictures/blanks.js';
import {
  type Arrangement,
  brokenLink,
  chainPicture,
  endsPicture,
  lemmasOf,
  MAX_STRIP_LINKS,
  whyBroken,
} from '../report/pictures/chain-picture.js';
import { excerptFacts, ringFacts } from '../report/pictures/facts.js';
import { type Drawable, PICTURE_FORMATS } from '../report/pictures/render.js';
import {
  MAX_LABEL_LENGTH,
  omittedLabels,
  withLabels,
  withoutStaleLabels,
} from '../report/pictures/step-titles.js';
import { visible } from '../text/escape.js';
import { exactNumber } from '../text/json.js';
import { problemChain } from './chain/problem-chain.js';
import { animationOf, assertAnimatable, assertShort, drawAnimation } from './draw/animation.js';
import { fileExcerpt, generatedExcerpt, givenExecutions } from './draw/excerpt.js';
import {
  areExecutions,
  assertNames,
  blankIndicesIn,
  looksLikeName,
  namedExcerpt,
  rangeIn,
  withAskedNames,
} from './draw/named.js';
import {
  type DrawOptions,
  drawnNames,
  type GivenOptions,
  parsePlace,
  selectionOf,
} from './draw/options.js';
import { usageError } from './framework/command-error.js';
import type { Context } from './framework/context.js';
import type { Declare } from './framework/declaration.js';
import { type HelpExample, withExamples } from './framework/examples.js';
import { exists } from './framework/files.js';
import { type InputFile, openFor } from './framework/input.js';
import { option, pathArgument, withTraits } from './framework/option.js';
import { perform } from './framework/perform.js';
import { OWN_FACTS } from './framework/result.js';
import { chainFor, strategyOption } from './options/chain.js';
import { figureNames } from './options/figure-names.js';
import {
  asChainOptions,
  cleanCrashError,
  failuresOrByzantineOption,
  faultyOption,
  modelOf,
  type OrByzantine,
  processesOption,
  roundsOption,
  valuesOption,
} from './options/model.js';
import { firstOption } from './options/naming.js';
import { parseBigInt } from './options/number.js';
import { highlightedProcess, withExecutionStyle, withPicture } from './options/picture.js';
import { assertTextbookAnswers, withQuestion, withRequiredProblem } from './options/problem.js';
import { optionsForFile } from './options/requirements.js';

const EXAMPLES: readonly HelpExample[] = [
  ['Draw one execution with two rounds', 'draw "0110 p0@1-p3" -r 2'],
  ['Compare two executions', 'draw "0000 p0@1-p3" "0000 p0@1:p1"'],
  ['Draw an execution of the one-round proof', 'draw "alpha_1^2" -n 4 -f 1 --messages silenced'],
  ['Draw a family of executions', 'draw "alpha_j^1" -n 4'],
  [
    'Leave gaps for an assignment',
    'draw "alpha_j^1" -n 4 --blank-executions alpha_2^1 --blank-witnesses',
  ],
  ['Save the first eight executions of a chain', 'draw -n 4 -f 1 --strip 0..7 -o chain.svg'],
  ['Draw the proof that Byzantine agreement needs n > 3f', 'draw -n 3 -f 1 --failures byzantine'],
  ['Draw the whole recursion', 'draw -n 4 -f 2 --levels -o levels.svg'],
  ['Animate a short chain', 'draw -n 3 -f 1 --animate -o proof.svg'],
  ['Draw one link of a long chain', 'draw -n 6 -f 4 --link 20000'],
];

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Draws space-time diagrams of one execution, several side by side, or a chain. ' +
        'A long chain is drawn as an outline of its lemmas.',
    )
    .addArgument(
      pathArgument(
        '[what...]',
        'executions such as "0000 p0@1-p3", names such as alpha_1^2 or a ' +
          'family such as alpha_j^2 ' +
          '(with -n), or a chain file (- for standard input), ' +
          'perhaps followed by names that it defines, or by a link between them',
      ),
    )
    .addOption(processesOption())
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(failuresOrByzantineOption('clean-crash'))
    .addOption(Object.assign(valuesOption(), { attributeName: () => 'valueCount' }) as Option)
    .addOption(strategyOption())
    .addOption(withTraits(firstOption(), { notFor: [] }))
    .addOption(
      option(
        '--at <execution>',
        'draw only this execution: its index (counted from 0) or its name',
        {
          group: 'chain',
          notFor: ['executions', 'windows'],
        },
      )
        .argParser((text) => parsePlace(text) ?? parseBigInt(text))
        .conflicts(['link', 'strip']),
    )
    .addOption(
      option('--link <index>', 'draw only this link (counted from 1)', {
        group: 'chain',
        notFor: ['executions', 'windows'],
      })
        .argParser(parseBigInt)
        .conflicts('strip'),
    )
    .addOption(
      option('--strip <from..to>', 'draw only this range, such as 0..7 or alpha^1..alpha^2', {
        group: 'chain',
        common: true,
        notFor: ['executions', 'windows'],
      }),
    )
    .addOption(
      option(
        '--levels',
        'draw a row for each statement, or each level of the recursion (--link picks the path)',
        {
          group: 'chain',
          common: true,
          notFor: ['executions', 'windows'],
        },
      ).conflicts(['at', 'strip', 'ends', 'animate']),
    )
    .addOption(
      option('--ends', 'draw only the first and last executions, joined by ≈', {
        group: 'chain',
      }).conflicts(['at', 'link']),
    )
    .addOption(
      option('--animate', 'write an animated SVG that shows a chain link by link', {
        group: 'chain',
      }).conflicts(['at', 'link', 'ends', 'blank']),
    );
  withPicture(withExecutionStyle(withQuestion(baseCommand)), PICTURE_FORMATS)
    .addOption(
      option('--no-decisions', 'omit the forced decisions below a chain', { group: 'diagram' }),
    )
    .addOption(option('--no-values', 'omit the inputs', { group: 'diagram' }))
    .addOption(
      option('--blank', 'draw only the process lines, for filling in by hand', {
        group: 'diagram',
        notFor: ['windows'],
      }),
    )
    .addOption(
      option(
        '--blank-executions <list>',
        'leave these executions empty: names, indices counted from 0, or ranges such as 2..4',
        { group: 'diagram' },
      ).conflicts(['at', 'link', 'ends', 'animate']),
    )
    .addOption(
      option('--blank-witnesses', 'leave a gap for each witness, or for the sign of a pair', {
        group: 'diagram',
      }).conflicts(['at', 'ends', 'animate']),
    )
    .action(
      toAction(OWN_FACTS, async (what, options) => {
        if (options.animate) assertAnimatable(options);
        const drawn = await draw(context, what, options);
        const { facts, note = '' } = drawn;
        const answer = { outcome: 'holds', facts, error: () => note } as const;
        if ('animation' in drawn)
          return { ...answer, document: drawAnimation(drawn.animation, options) };
        if (options.animate) throw usageError('--animate requires a chain');
        if ((options.blankExecutions ?? options.blankWitnesses) !== undefined && !drawn.takesBlanks)
          throw usageError(
            '--blank-executions and --blank-witnesses require a row of executions',
            'select part of a chain with --strip, or give at least three executions',
          );
        return { ...answer, picture: () => drawn.picture };
      }),
    );
};

type Drawn = ({ readonly picture: Drawable } | { readonly animation: ChainAnimation }) & {
  readonly takesBlanks?: boolean;
  readonly facts: () => Facts;
  /** Says that the chain in a file is no finished proof. */
  readonly note?: string;
};

/**
 * Chooses what to draw: the executions on the command line, the Byzantine proof, a file or a
 * generated chain. `--failures byzantine` arrives here as `lying`.
 */
async function draw(
  context: Context,
  what: readonly string[],
  { failures, ...others }: OrByzantine<DrawOptions> | GivenOptions,
): Promise<Drawn> {
  if (await areExecutions(context, what)) {
    // A `*` outside a comment marks a forged message, which makes Byzantine failures the default.
    const isForged = what.some((text) => /^[^#]*\*/.test(withPlainCharacters(text)));
    if (failures !== 'lying' && (failures !== undefined || !isForged))
      return drawGiven(context, givenExecutions(what, { ...others, failures }), others);
    assertTextbookAnswers(others.question, 'an execution with Byzantine failures');
    const { byzantinePicture } = await import('./draw/byzantine.js');
    return {
      picture: byzantinePicture(what, others),
      facts: () => ({ executions: what }),
    };
  }
  if (failures === 'clean-crash')
    throw cleanCrashError('--failures clean-crash requires an execution');
  const given = { ...others, failures };
  const isNamed = given.processes !== undefined && what.every(looksLikeName);
  if (what.length > 0 && !isNamed) return drawFile(context, what, given);
  const options = asChainOptions(given);
  if (options === undefined) {
    if (what.length > 0)
      throw usageError(
        '--failures byzantine cannot be combined with a name',
        'pass an execution, or use -n and -f to draw the generated proof',
      );
    return drawByzantineProof(context, given);
  }
  const { processes } = options;
  if (processes === undefined)
    throw usageError(
      'nothing to draw',
      'pass an execution such as "0000 p0@1-p3", a chain file, or -n and -f',
    );
  return drawGenerated(context, what, { ...options, processes });
}

/** Draws the proof that Byzantine agreement needs n > 3f (see `byzantine.ts`). */
async function drawByzantineProof(
  context: Context,
  options: OrByzantine<DrawOptions>,
  file?: InputFile,
): Promise<Drawn> {
  const { ringOf, windowsOf } = await import('./byzantine.js');
  const checked = await windowsOf(options, file);
  const [picture, { fault }] = [ringOf(checked, file?.name, figureNames(options)), checked];
  if (fault) await context.note((style) => `${renderDiagnostic(fault, file?.name, style)}\n`);
  return { picture, facts: () => ringFacts(picture, fault === undefined) };
}

async function drawGenerated(
  context: Context,
  what: readonly string[],
  options: DrawOptions & { readonly processes: number },
): Promise<Drawn> {
  const { processes, rounds, failures, valueCount: values, strategy = 'textbook' } = options;
  // Names such as alpha_1^2 refer to the chain for one crash, so f defaults to 1 for them.
  const { faulty = what.length > 0 ? 1 : undefined } = options;
  if (faulty === undefined)
    throw usageError('-n requires -f', 'add the maximum number of faulty processes, such as -f 1');
  const selection = selectionOf(options);
  const model = withRequiredProblem(
    modelOf({ processes, faulty, rounds, failures, values }),
    options,
  );
  if (what.length > 0) return drawGiven(context, namedExcerpt(model, what, options), options);
  const chain = model.problem
    ? await problemChain(context, model, strategy)
    : chainFor(strategy, model);
  if (options.levels) return (await import('./draw/levels.js')).drawLevels(chain, options);
  const names = drawnNames(model, options);
  const last = length(chain.derivation);
  const [from, to] = selection ? rangeIn(chain, selection, options.first) : [0n, last];
  if (options.animate) assertShort(to - from);
  if (selection === undefined && !options.ends && last > MAX_STRIP_LINKS)
    return {
      picture: lemmasOf(chain.derivation, names),
      facts: () => ({ model, links: exactNumber(last) }),
    };
  const { arrangement = 'strip' } = selection ?? {};
  return drawExcerpt(
    context,
    generatedExcerpt(inNames(chain, names), from, to),
    arrangement,
    options,
  );
}

/** Suggests other figures if a whole chain is too long to take in. */
function lengthNote({ steps }: Excerpt, options: Omit<DrawOptions, 'failures'>): string {
  if (selectionOf(options) || options.ends || steps.length - 1 <= MAX_STRIP_LINKS) return '';
  const advice = 'use --levels to draw its structure, or --strip to draw a part';
  return `note: this chain has ${steps.length - 1} links; ${advice}\n`;
}

/** Draws a chain in a file. */
async function drawFile(
  context: Context,
  [path = '', ...others]: readonly string[],
  given: OrByzantine<DrawOptions>,
): Promise<Drawn> {
  if (given.processes === undefined && looksLikeName(path) && !(await exists(context.files, path)))
    throw usageError(`${visible(path)} requires -n and -f`, 'add a model, such as -n 4 -f 1');
  assertNames(others);
  const selection = selectionOf(given);
  const file = await openFor(context, path, given.levels ? 'draw --levels' : 'draw');
  const format = file.input.format?.name;
  const options = optionsForFile(given, format);
  // `windows` is the file format of the Byzantine proof.
  if (format === 'windows' || options === undefined) {
    if (others.length > 0)
      throw usageError('a Byzantine proof has no named executions', 'pass only the file');
    return drawByzantineProof(context, given, file);
  }
  file.input.reading.first = options.first ?? 0;
  if (others.length > 0) {
    const { familyExcerpt } = await import('./draw/family.js');
    const { excerpt, checked } = await familyExcerpt(context, file, others, options);
    return drawGiven(context, excerpt, { ...options, first: checked.first });
  }
  if (options.levels)
    return (await import('./draw/levels.js')).drawFileLevels(context, file, options);
  const { arrangement = 'strip', from = 0n, to } = selection ?? {};
  const { excerpt, checked } = await fileExcerpt(context, file, { from, to }, options);
  const { status } = checked;
  // The decision before the excerpt would appear out of nowhere in a single execution or link.
  const shown = arrangement === 'strip' ? excerpt : { ...excerpt, forced: undefined };
  const drawn = await drawGiven(context, shown, { ...options, first: checked.first }, arrangement);
  const isEvident = status === 'rejected' && !options.blank && brokenLink(excerpt) !== undefined;
  const note =
    (isEvident ? '' : statusNote(status, placeOf(checked))) + lengthNote(excerpt, options);
  return { ...drawn, facts: () => ({ ...drawn.facts(), status }), note };
}

/**
 * Draws the user's executions, whose links may be invalid. By default, two are compared and more
 * form a row.
 */
async function drawGiven(
  context: Context,
  excerpt: Excerpt,
  options: Omit<DrawOptions, 'failures'>,
  arrangement: Arrangement = (['single', 'link'] as const)[excerpt.steps.length - 1] ?? 'strip',
): Promise<Drawn> {
  const drawn = await drawExcerpt(context, withLabels(excerpt), arrangement, options);
  for (const index of omittedLabels(excerpt))
    await context.note(
      `note: execution ${index}'s label is left out, ` +
        `because it has more than ${MAX_LABEL_LENGTH} characters\n`,
    );
  const { output, format = 'text', blankExecutions, blankWitnesses } = options;
  const isOnScreen = output === '-' && (format === 'text' || format === 'ascii');
  const isEvident = isOnScreen && (blankExecutions ?? blankWitnesses) === undefined;
  const broken = isEvident ? undefined : brokenLink(excerpt);
  if (broken !== undefined) {
    const reason = whyBroken(excerpt, broken, { first: options.first });
    await context.note(`note: link ${broken} is invalid, because ${reason}\n`);
  }
  return drawn;
}

/**
 * Draws consecutive executions. `arrangement` selects one diagram (`single`), a pair to compare
 * (`link`) or a row (`strip`), unless --animate or --ends is given.
 */
async function drawExcerpt(
  context: Context,
  given: Excerpt,
  arrangement: Arrangement,
  options: Omit<DrawOptions, 'failures'>,
): Promise<Drawn> {
  const facts = (): Facts => excerptFacts(given, options);
  const names = drawnNames(given.model, options);
  const excerpt = withoutStaleLabels(withAskedNames(given, options), names, options.first);
  const style = { ...options, names, highlight: highlightedProcess(options, given.model.n) };
  const broken = options.ends && brokenLink(excerpt);
  if (broken !== undefined)
    throw usageError(`--ends: link ${broken} is invalid`, 'draw it without --ends to see why');
  if (options.animate) return { animation: animationOf(excerpt, style), facts };
  if (options.ends) return { picture: endsPicture(excerpt, style), facts };
  const task = { doing: 'drawn', unit: 'executions', total: excerpt.steps.length };
  const listed = options.blankExecutions;
  const blankIndices = listed === undefined ? undefined : blankIndicesIn(excerpt, listed);
  const work = chainPicture(excerpt, arrangement, { ...style, blankIndices });
  const picture = await perform(context, task, work);
  const isQuestion = asksSimilarity(excerpt, { ...options, blankIndices });
  return { picture, takesBlanks: arrangement === 'strip' || isQuestion, facts };
}
