import { abridgedRun } from '../../../draw/model/abridged-run.js';
import { decisionSentence } from '../../../draw/model/decision.js';
import { type Picture, signOf, single } from '../../../draw/model/picture.js';
import { type ChainTable, tableWords } from '../../../draw/table/table.js';
import { textbookNameOf } from '../../../model/notation/textbook-name.js';
import type { Excerpt, NumberedStep } from '../../../similarity/chain/excerpt.js';
import { count } from '../../../support/text/count.js';
import { runToEnd } from '../../../support/work.js';
import { impossibility } from '../../chain/conclusion.js';
import { SKETCH_REMARK } from '../../chain/status.js';
import { chainDecisions } from '../chain-decisions.js';
import { asksSimilarity, hides } from '../hidden-parts.js';
import { MAX_NAME_LENGTH, notationLine, ownName } from '../step-titles.js';
import { titleValues } from '../title-values.js';
import { isWordless } from '../wordless.js';
import { chainSteps } from './chain-steps.js';
import { columnsOf, excerptTable, withAllMessages } from './excerpt-table.js';
import { executionCaption } from './execution-caption.js';
import { CONNECTED, endsRow, linkRow, type StepPair } from './pair-rows.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';

/* The figures of one or two executions. */

/** One execution with all its messages, and perhaps a view. */
export function executionTable(excerpt: Excerpt, options: TableOptions): ChainTable {
  const [step] = endsOf(excerpt, options);
  const steps = [step];
  const remark = executionCaption(excerpt.model, step.execution, withAllMessages(options));
  const planned = { role: 'close-up', steps, remark, columns: columnsOf(excerpt) } as const;
  const rows = [tableRow(planned, excerpt.model, withAllMessages(options))];
  const content = { title: step.name!, steps, rows, ...wordsAbout(excerpt, step) };
  const table = excerptTable(excerpt, content, options);
  const { n, rounds } = excerpt.model;
  const size = `${count(n, 'process', 'processes')} and ${count(rounds, 'round')}`;
  return {
    ...table,
    description: `${table.description} It has ${size}.`,
    inText: () => executionText(excerpt, options),
  };
}

/** Two executions, with the reason why they are similar or not. */
export function linkTable(excerpt: Excerpt, options: TableOptions): ChainTable {
  const steps = endsOf(excerpt, options);
  const row = linkRow(
    excerpt,
    steps,
    { asksSign: asksSimilarity(excerpt, options) },
    hides(options, 'contents') ? withAllMessages(options) : options,
  );
  const title = `${steps[0].name} ${signOf(row.cells[1]!)} ${steps[1].name}`;
  const table = excerptTable(
    excerpt,
    { title, steps, rows: [row], ...wordsAbout(excerpt, steps[1]) },
    options,
  );
  const inText = (): ChainTable => ({
    ...table,
    definitions: [...(table.definitions ?? []), ...notationOf(steps, options)],
    rows: [{ ...row, remark: row.remark && tableWords(`${title}: ${row.remark.shown}`) }],
  });
  return { ...table, inText };
}

/** Two executions with a blank between them. Nothing in it depends on whether they are similar. */
export function similarityQuestion(excerpt: Excerpt, options: TableOptions): ChainTable {
  const [first, second] = endsOf(excerpt, options);
  const steps = [first, { ...second, relation: { kind: 'similar', witness: 0 } }] as const;
  const rows = [linkRow(excerpt, steps, { asksSign: true }, options)];
  return excerptTable(
    excerpt,
    { title: 'Are these two executions similar?', steps, rows },
    options,
  );
}

/** The first and last executions with ≈ between them. The excerpt must have no `brokenLink`. */
export function endsTable(excerpt: Excerpt, options: TableOptions): ChainTable {
  const { decisions } = chainDecisions(excerpt, options);
  const decided = (step: PlannedStep, at: number): PlannedStep => {
    // A decision that validity fixes only between the two would appear out of nowhere.
    const decision = decisions[0] && decisions.at(at);
    return { ...step, decision, outcome: decision && decisionSentence(decision, step.name) };
  };
  const [first, last] = endsOf(excerpt, options);
  const relation = { kind: 'connected', witness: undefined } as const;
  const steps = [decided(first, 0), decided({ ...last, relation, marks: 'changes' }, -1)] as const;
  const isProof = steps[1].decision?.required !== undefined && !excerpt.isSketch;
  const remark = CONNECTED + (isProof ? `, so ${impossibility(excerpt.model)}` : '.');
  const rows = [endsRow(excerpt, steps, { remark }, options)];
  const title = `${first.name} ≈ ${last.name}`;
  return excerptTable(excerpt, { title, steps, rows, ...wordsAbout(excerpt, last) }, options);
}

/** An excerpt's first and last execution, with their titles but without decisions. */
function endsOf(excerpt: Excerpt, options: TableOptions): StepPair {
  const ends = { ...excerpt, steps: [excerpt.steps[0]!, excerpt.steps.at(-1)!] };
  const [first, last] = runToEnd(chainSteps(ends, options));
  return [first!, last!];
}

/** Says where the last execution is among the lemmas, and whether the chain is a sketch. */
function wordsAbout(
  excerpt: Excerpt,
  last: PlannedStep,
): Pick<ChainTable, 'definitions' | 'caption'> {
  return {
    definitions: lemmaPath(excerpt.steps.at(-1)!, last.name!).map((it) => `${it}.`),
    caption: excerpt.isSketch ? SKETCH_REMARK : undefined,
  };
}

/** The path through the lemmas to an execution, if that is too long for its title. */
function lemmaPath({ name = '', isLabel }: NumberedStep, title: string): readonly string[] {
  return isLabel || name.length <= MAX_NAME_LENGTH ? [] : [`${title} is a step in ${name}`];
}

function notationOf(steps: readonly PlannedStep[], options: TableOptions): readonly string[] {
  const { showsNotation, values, labels, names } = options;
  // The notation would give away what these options hide.
  if (!showsNotation || hides(options, 'contents') || values === false || labels === false)
    return [];
  return steps.map((it) => notationLine(it, names));
}

/** Returns one execution's full diagram for the text formats. */
function executionText(excerpt: Excerpt, options: TableOptions): Picture {
  const { model, steps, isSketch } = excerpt;
  const { blank, names } = options;
  const step = steps[0]!;
  const numbered = isWordless(options) ? `(${step.index})` : `execution ${step.index}`;
  const standard = hides(options, 'contents') ? undefined : textbookNameOf(step.execution);
  const name = ownName(step) ?? standard ?? numbered;
  const values = titleValues(model, steps, names);
  const remarks = [
    ...notationOf([{ ...step, name }], options),
    ...(values ? [`shown for ${values}`] : []),
    ...lemmaPath(step, numbered),
  ];
  const picture = single(
    { ...abridgedRun(model, step.execution, { ...options, blank }), name, blank },
    { ...options, remarks },
  );
  return { ...picture, caption: isSketch ? SKETCH_REMARK : undefined };
}
