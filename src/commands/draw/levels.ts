import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { formatExecution } from '../../model/notation/notation.js';
import type { KeptStep } from '../../proof/check/kept-steps.js';
import { groupSteps } from '../../proof/levels/group-steps.js';
import { ProofLevel } from '../../proof/levels/level.js';
import { contradictionAt } from '../../proof/levels/level-words.js';
import { figureStatusNote } from '../../report/chain/status.js';
import { levelRowFacts } from '../../report/figure-content/facts.js';
import { fileStatements } from '../../report/figure-content/statement-rows.js';
import {
  isGeneratedComment,
  isStaleLabel,
  ownNamesOf,
} from '../../report/figure-content/step-titles.js';
import {
  type LevelsOptions,
  levelsPicture,
  mostLabelled,
} from '../../report/figure-content/table/levels-picture.js';
import type { ProofTableOptions } from '../../report/figure-content/table/proof-table.js';
import {
  type DrawnStatements,
  statementsPicture,
} from '../../report/figure-content/table/statements-picture.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { children } from '../../similarity/chain/derivation.js';
import { once } from '../../support/collections/lazy.js';
import { groupedCount } from '../../support/text/count.js';
import { exactNumber } from '../../support/text/json.js';
import { type DescribedChain, describedChain } from '../chain/described-chain.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { assertChainDrawable } from '../framework/output/drawable.js';
import { highlightedProcess } from '../options/highlight.js';
import type { ProofFile } from '../proof/find-proof.js';
import type { Drawn } from './draw-excerpt.js';
import { drawFalseStep } from './false-step.js';
import { blankIndicesIn } from './named.js';
import { type DrawOptions, drawnNames } from './options.js';
import { drawOutline } from './outline.js';

/** Beyond these, the diagrams are too small to read on any page. */
const [MAX_PROCESSES, MAX_ROUNDS] = [12, 10];

export function hasLevels({ n, rounds }: Model): boolean {
  return n <= MAX_PROCESSES && rounds <= MAX_ROUNDS;
}

/** What is known about a chain beyond its links. */
interface LevelsSource
  extends Pick<
    LevelsOptions,
    'isSketch' | 'isTextbook' | 'ownLabels' | 'definitions' | 'hasOwnWitness'
  > {
  /** Set if the figure shows the file's statements, and not the levels of its chain. */
  readonly statements?: DrawnStatements | undefined;
}

/** The figure of `draw --levels`, for a valid chain. */
export function drawLevels(chain: Chain, options: DrawOptions, source: LevelsSource = {}): Drawn {
  const { model } = chain;
  if (!hasLevels(model))
    throw new CommandError({
      code: 'picture.too-large',
      at: undefined,
      message: `--levels draws at most ${MAX_PROCESSES} processes and ${MAX_ROUNDS} rounds`,
      hint: 'use "sameview explore", which shows one level at a time',
    });
  const whole = new ProofLevel(chain);
  const { link = 1n } = options;
  if (!source.statements && (link < 1n || link > whole.links))
    throw usageError(
      `there is no link ${link}, because the chain has ${groupedCount(whole.links, 'link')}`,
    );
  const opened = options.link === undefined ? whole.deepest : whole.link(link);
  const style = { ...proofOptions(model, options), ...source };
  const { statements, ownLabels } = source;
  const drawn = ownLabels && options.link === undefined ? mostLabelled(whole, ownLabels) : opened;
  const examples = statements ? [statements.theorem ?? [], statements.others].flat() : [];
  assertChainDrawable(model, examples.flatMap((it) => it.steps).length);
  return {
    picture: statements ? statementsPicture(whole, statements, style) : levelsPicture(drawn, style),
    takesBlanks: true,
    facts: () => ({
      model,
      links: exactNumber(whole.links),
      levels: drawn.path.map((it) => [it.first, it.last].map((end) => formatExecution(end))),
      rows: levelRowFacts(drawn),
      ...(statements && { statements: examples.map(({ line, values }) => ({ line, values })) }),
    }),
  };
}

export function proofOptions(model: Model, options: DrawOptions): ProofTableOptions {
  const listed = options.blankExecutions;
  return {
    ...options,
    names: drawnNames(model, options),
    highlight: highlightedProcess(options, model.n),
    chooseBlanks:
      listed === undefined ? undefined : (drawn) => blankIndicesIn(drawn, listed, options.first),
  };
}

/** Draws the levels or the outline of a file, or else its false step. */
export async function drawFileStructure(
  context: Context,
  found: ProofFile,
  options: DrawOptions,
): Promise<Drawn> {
  const described = await describedChain(context, found, {
    ...options,
    values: options.valueCount,
  });
  if (!('chain' in described)) return drawFalseStep(context, found.file, described, options);
  const { status, first } = described;
  const { chain, source } = authorsChain(described, options);
  const derivation =
    found.kind === 'lemmas'
      ? chain.derivation
      : groupSteps(chain.start, children(chain.derivation));
  const draw = options.outline ? drawOutline : drawLevels;
  const drawn = draw(
    { ...chain, derivation },
    { ...options, first },
    found.kind === 'lemmas' ? { ...source, hasOwnWitness: () => true } : source,
  );
  const hasContradiction = contradictionAt(new ProofLevel(chain), {}) !== undefined;
  const note = figureStatusNote(status, { hasContradiction });
  return { ...drawn, facts: () => ({ ...drawn.facts(), status }), note };
}

/** A file's chain with its author's names, and what else the file says about it. */
export function authorsChain(
  described: DescribedChain,
  options: DrawOptions,
): { readonly chain: Chain; readonly source: LevelsSource } {
  const { chain, status, first, definitions } = described;
  const names = drawnNames(chain.model, { ...options, first });
  const steps = described.steps.filter(({ label }) => !isStaleLabel(label, names, first));
  return {
    chain: { ...chain, ownNames: ownNamesOf(steps) },
    source: {
      isSketch: status === 'sketch',
      ownLabels: ownLabelsOf(steps),
      definitions,
      hasOwnWitness: ownWitnessTest(described.steps),
      statements: options.link === undefined ? statementsOf(described) : undefined,
    },
  };
}

function ownWitnessTest(steps: readonly KeptStep[]): (execution: Execution) => boolean {
  const named = once(
    () =>
      new Set(
        steps.flatMap((it) => (it.witness === undefined ? [] : formatExecution(it.execution))),
      ),
  );
  return (execution) => named().has(formatExecution(execution));
}

function statementsOf(described: DescribedChain): DrawnStatements | undefined {
  const { chain, status, statements, gaps = [], first = 0 } = described;
  const { first: start, last: end } = new ProofLevel(chain);
  const positions = gaps.map((it) => it.at);
  const stated = fileStatements(statements?.file, [start, end], positions);
  return stated && { ...stated, status, first };
}

/** The first label that the author gave to each execution, by the execution's notation. */
function ownLabelsOf(steps: readonly KeptStep[]): ReadonlyMap<string, string> {
  const labelled = steps.filter(({ label }) => label?.trim() && !isGeneratedComment(label));
  return new Map(labelled.reverse().map((it) => [formatExecution(it.execution), it.label!.trim()]));
}
