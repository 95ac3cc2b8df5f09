import type { ProofTable } from '../../draw/table/chain-table.js';
import { isSame } from '../../model/notation/same-execution.js';
import type { ValidChain } from '../../proof/check/checked-chain.js';
import { expansionOf } from '../../proof/check/expansion.js';
import { ProofLevel } from '../../proof/levels/level.js';
import { planOf } from '../../proof/plan/plan.js';
import type { Facts } from '../../report/answer.js';
import { brokenLink } from '../../report/figure-content/chain-links.js';
import { excerptFacts } from '../../report/figure-content/facts.js';
import { PICTURE_FORMATS } from '../../report/figure-content/formats.js';
import {
  crashNotationIn,
  definitionsIn,
  definitionText,
  renumberingText,
} from '../../report/figure-content/statement-rows.js';
import { argumentPicture } from '../../report/figure-content/table/argument-picture.js';
import type { ProofTableOptions } from '../../report/figure-content/table/proof-table.js';
import { statementsPicture } from '../../report/figure-content/table/statements-picture.js';
import type { Chain } from '../../similarity/chain/chain.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { DecisionTracker } from '../../similarity/chain/forced-decision.js';
import { groupedCount } from '../../support/text/count.js';
import { shellWord } from '../../support/text/shell.js';
import type { Context } from '../framework/host/context.js';
import { MAX_EXECUTIONS } from '../framework/output/drawable.js';
import { formatOf } from '../options/specs/output.js';
import { type Drawn, drawGiven } from './draw-excerpt.js';
import type { FileExcerpt } from './excerpt.js';
import { authorsChain, hasLevels, proofOptions } from './levels.js';
import { blankIndicesIn } from './named.js';
import { type DrawOptions, drawnNames } from './options.js';
import { drawOutline } from './outline.js';

/* Chooses the figure of a proof that is too long for a table, by what that proof is like. */

/** The plan of a generated chain or of lemmas, or else their outline. Both have the same facts. */
export function drawLongChain(
  chain: Chain,
  options: DrawOptions & { readonly isGenerated?: boolean },
): Drawn {
  const outline = drawOutline(chain, options, { reason: ', as its steps do not fit on a page' });
  const plan = planOf(new ProofLevel(chain));
  if (plan === undefined) return outline;
  const style = {
    ...proofOptions(chain.model, options),
    hasOwnWitness: () => !options.isGenerated,
  };
  const note = foldingNote('folds the repeated steps', plan.whole.links, options);
  return { picture: argumentPicture(plan, style), takesBlanks: true, facts: outline.facts, note };
}

/** The first wrong link of a long chain file, its statements or its plan, or else its table. */
export async function drawLongFile(
  context: Context,
  { excerpt, checked }: FileExcerpt,
  options: DrawOptions,
): Promise<Drawn> {
  const { steps } = excerpt;
  const links = BigInt(steps.length - 1);
  // A scenario records the whole chain, whichever part of it is drawn.
  const facts = (): Facts => excerptFacts(excerpt, options);
  const table = async (note: string): Promise<Drawn> => ({
    ...(await drawGiven(context, excerpt, options, 'strip')),
    note,
  });
  if (options.marks === false || options.blank) return table(keyNote(context, links, options));
  const { blankExecutions: listed } = options;
  const blankIndices = listed === undefined ? undefined : blankIndicesIn(excerpt, listed);
  const blanks = steps.filter((it) => blankIndices?.has(it.index));
  const broken = brokenLink(excerpt);
  if (broken !== undefined) {
    const part = around(excerpt, Number(broken));
    if (!blanks.every((it) => part.steps.includes(it)))
      return table(keyNote(context, links, options));
    const note = foldingNote(`shows only link ${broken} and its neighbours`, links, options);
    return { ...(await drawGiven(context, part, options, 'strip')), facts, note };
  }
  const draw =
    checked.status !== 'rejected' && checked.status !== 'undecided' && summaryOf(checked, options);
  const advice = 'use --levels to draw its structure, or --strip to draw a part';
  if (!draw) return table(`note: this chain has ${links} links; ${advice}\n`);
  const folded = new Set(blanks);
  const chooseBlanks = ({ model, steps: drawn }: Excerpt): ReadonlySet<bigint> => {
    const chosen = blanks.flatMap((blank) => {
      const drawnStep = drawn.find((it) => isSame(it.execution, blank.execution, model.rounds));
      if (drawnStep) folded.delete(blank);
      return drawnStep?.index ?? [];
    });
    return new Set(chosen);
  };
  const picture = draw(blankIndices && chooseBlanks);
  if (folded.size > 0) return table(keyNote(context, links, options));
  const folding =
    picture.kind === 'argument'
      ? 'folds the repeated steps'
      : 'shows one instance of each statement';
  return { picture, takesBlanks: true, facts, note: foldingNote(folding, links, options) };
}

/** The link that leads to an execution, with one more execution on each side. */
function around(excerpt: Excerpt, index: number): Excerpt {
  const start = Math.max(0, index - 2);
  const tracker = new DecisionTracker(excerpt.model);
  const forced = excerpt.steps.slice(0, start + 1).map((it) => tracker.next(it));
  return { ...excerpt, steps: excerpt.steps.slice(start, index + 2), forced: forced.at(-1) };
}

/** Returns a function that draws the file's statements or its plan, if either is shorter. */
function summaryOf(
  checked: ValidChain,
  options: DrawOptions,
): ((chooseBlanks: ProofTableOptions['chooseBlanks']) => ProofTable) | undefined {
  const { model, status, steps, first } = checked;
  if (!hasLevels(model)) return undefined;
  const { chain, source } = authorsChain({ ...checked, chain: expansionOf(checked) }, options);
  const whole = new ProofLevel(chain);
  const style = { ...proofOptions(model, options), ...source };
  const { statements } = source;
  // A plain chain in pieces also has several statements, but they spell out every execution.
  const examples = statements?.others ?? [];
  if (statements && examples.length > 1 && examples.flatMap((it) => it.steps).length < steps.length)
    return (chooseBlanks) => statementsPicture(whole, statements, { ...style, chooseBlanks });
  const plan = status === 'proof' ? planOf(whole) : undefined;
  const defined = definitionsIn(checked.statements?.file);
  const renumbering = defined[0] && renumberingText(first, drawnNames(model, options));
  const notation = [...crashNotationIn(defined.map((it) => it.text)), renumbering].join(' ').trim();
  const ownDefinitions = [...defined.map(definitionText), notation].filter(Boolean);
  return (
    plan && ((chooseBlanks) => argumentPicture(plan, { ...style, ownDefinitions, chooseBlanks }))
  );
}

/** Says what a figure leaves out, and how to see the rest. */
function foldingNote(folding: string, links: bigint, options: DrawOptions): string {
  const hasSizeLimit = ['png', 'beamer'].includes(formatOf(PICTURE_FORMATS, options));
  const advice =
    links < MAX_EXECUTIONS
      ? `${hasSizeLimit ? 'write an SVG file with' : 'add'} --strip 0..${links}`
      : 'use "sameview explore", or draw parts with --strip';
  return (
    `note: the chain has ${groupedCount(links, 'link')}, so this figure ${folding}; ` +
    `to see every execution, ${advice}\n`
  );
}

/** The options that make a figure a question or name its file, and those that take a value. */
const OF_QUESTION = /^(?:--no-marks$|--blank|-o|--output)/;
const TAKES_VALUE = /^(?:--blank-executions|-o|--output)$/;

/** Gives the command for a question's key, which needs `--strip` so that it is not folded. */
function keyNote({ argv, shell }: Context, links: bigint, { output }: DrawOptions): string {
  const kept = argv.filter(
    (word, i) => !OF_QUESTION.test(word) && !TAKES_VALUE.test(argv[i - 1] ?? ''),
  );
  const keyFile = output === '-' ? [] : ['-o', output.replace(/(\.\w+)?$/, '-key$&')];
  const command = ['sameview', ...kept, '--strip', `0..${links}`, ...keyFile].map((it) =>
    shellWord(it, shell),
  );
  return `note: this question shows every execution; for its key, run\n  ${command.join(' ')}\n`;
}
