import type { Option } from '@commander-js/extra-typings';
import { withPlainCharacters } from '../model/notation/forgery-notation.js';
import { PICTURE_FORMATS } from '../report/figure-content/render.js';
import { visible } from '../support/text/escape.js';
import { assertAnimatable, drawAnimation } from './draw/animation.js';
import { type Drawn, drawGiven } from './draw/draw-excerpt.js';
import { drawProof } from './draw/draw-proof.js';
import { givenExecutions } from './draw/excerpt.js';
import { areExecutions, looksLikeName, namedExcerpt } from './draw/named.js';
import { type DrawOptions, type GivenOptions, parsePlace } from './draw/options.js';
import { usageError } from './framework/command-error.js';
import type { Declare } from './framework/declare/declaration.js';
import { type HelpExample, withExamples } from './framework/declare/examples.js';
import { option, pathArgument, withTraits } from './framework/declare/option.js';
import { OWN_FACTS } from './framework/declare/result.js';
import type { Context } from './framework/host/context.js';
import { exists } from './framework/host/files.js';
import { asChainOptions, modelOf, type OrByzantine } from './model/model-of.js';
import { assertTextbookAnswers, withRequiredProblem } from './model/question.js';
import {
  cleanCrashError,
  failuresOrByzantineOption,
  faultyOption,
  processesOption,
  roundsOption,
  valuesOption,
} from './options/model.js';
import { firstOption } from './options/naming.js';
import { parseBigInt } from './options/number.js';
import { withExecutionStyle, withPicture } from './options/picture.js';
import { withQuestion } from './options/problem.js';
import { strategyOption } from './options/strategy.js';
import { withoutProcess } from './options/view-suffix.js';
import { isChain } from './proof/chain-argument.js';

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
  ['Draw the proof for two crashes on one page', 'draw -n 4 -f 2 -o argument.svg'],
  ['Draw the whole recursion', 'draw -n 4 -f 2 --levels -o levels.svg'],
  ['Animate a short chain', 'draw -n 3 -f 1 --animate -o proof.svg'],
  ['Draw one link of a long chain', 'draw -n 6 -f 4 --link 20000'],
];

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES)
    .description(
      'Draws space-time diagrams of one execution, several side by side, or a chain. ' +
        'For a long generated chain, it draws the argument behind it, or an outline of its lemmas.',
    )
    .addArgument(
      pathArgument(
        '[what...]',
        'executions such as "0000 p0@1-p3", names such as alpha_1^2 or a ' +
          'family such as alpha_j^2 ' +
          '(with -n), a chain in quotes, or a chain or proof file (- for standard input), ' +
          'perhaps followed by names that it defines, or by a link between them',
      ),
    )
    .addOption(processesOption())
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(failuresOrByzantineOption('clean-crash'))
    .addOption(Object.assign(valuesOption(), { attributeName: () => 'valueCount' }) as Option)
    .addOption(strategyOption('shortest'))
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
      option('--outline', 'draw the lemmas of a chain with their numbers of links', {
        group: 'chain',
        notFor: ['executions', 'windows'],
      }).conflicts(['at', 'link', 'strip', 'levels', 'ends', 'animate']),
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
        const { texts, highlight } = await withoutViews(context, what, options.highlight);
        const drawn = await draw(context, texts, { ...options, highlight });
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

/** The slides write a view as `α|p1`, which means α with `--highlight p1`. */
async function withoutViews(
  context: Context,
  what: readonly string[],
  given: number | undefined,
): Promise<{ readonly texts: readonly string[]; readonly highlight: number | undefined }> {
  const texts: string[] = [];
  let highlight = given;
  for (const text of what) {
    const isPlain = text.includes('#') || isChain(text) || (await exists(context.files, text));
    const view = isPlain ? undefined : withoutProcess(text, highlight, '--highlight');
    texts.push(view?.text ?? text);
    highlight ??= view?.process;
  }
  return { texts, highlight };
}

/**
 * Chooses what to draw: the executions on the command line, or a proof in any form.
 * `--failures byzantine` arrives here as `lying`.
 */
async function draw(
  context: Context,
  what: readonly string[],
  { failures, ...others }: OrByzantine<DrawOptions> | GivenOptions,
): Promise<Drawn> {
  const [argument, ...names] = what;
  const isQuotedChain =
    argument !== undefined && !(await exists(context.files, argument)) && isChain(argument);
  if (!isQuotedChain && (await areExecutions(context, what))) {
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
  if (argument === undefined || isQuotedChain || !looksLikeName(argument))
    return drawProof(context, argument, names, given);
  const { processes } = given;
  if (processes !== undefined && names.every(looksLikeName))
    return drawNamed(context, what, { ...given, processes });
  if (processes === undefined && !(await exists(context.files, argument)))
    throw usageError(`${visible(argument)} requires -n and -f`, 'add a model, such as -n 4 -f 1');
  return drawProof(context, argument, names, given);
}

/** Draws executions by their textbook names, such as alpha_1^2. */
function drawNamed(
  context: Context,
  names: readonly string[],
  given: OrByzantine<DrawOptions> & { readonly processes: number },
): Promise<Drawn> {
  const options = asChainOptions(given);
  if (options === undefined)
    throw usageError(
      '--failures byzantine cannot be combined with a name',
      'pass an execution, or use -n and -f to draw the generated proof',
    );
  // The names refer to the chain for one crash, so f defaults to 1 for them.
  const { faulty = 1, valueCount: values } = options;
  const model = withRequiredProblem(modelOf({ ...options, faulty, values }), options);
  return drawGiven(context, namedExcerpt(model, names, options), options);
}
