import type { Execution, Model } from '../../kernel/index.js';
import { formatExecution } from '../../model/notation/notation.js';
import type { ChainContents } from '../../proof/check/checked-chain.js';
import type { KeptStep } from '../../proof/check/kept-steps.js';
import { closestVisits } from '../../proof/levels/closest-visits.js';
import { moreSteps, rowCuts } from '../../proof/levels/row-cuts.js';
import { textbookDefinitions } from '../../proof/levels/textbook-names.js';
import type { StatementExample, StatementWords } from '../../proof/statements/examples.js';
import {
  crashNotationIn,
  definitionText,
  exampleRow,
  exampleText,
  fileStatements,
  type LevelStep,
  mathematics,
  renumberingText,
} from '../../report/figure-content/statement-rows.js';
import type { Names } from '../../support/text/names.js';
import type { Work } from '../../support/work.js';
import { keySteps } from '../rows/proof-row.js';
import { MAX_OWN_STOPS, type StatedRow, type StatedRowStep } from './subject.js';

/** The part of a file's chain that is on the page. */
interface WrittenChain {
  readonly model: Model;
  readonly steps: readonly KeptStep[];
  /** The last execution of the whole chain. */
  readonly end: Execution;
  /** The number that an execution has once all gaps are filled. */
  readonly numberOf: (step: KeptStep) => bigint;
}

/** The page holds only the key steps of a longer row. */
const MAX_EXECUTIONS = 25;

/**
 * The rows that `draw --levels` shows for a file's statements, if it has any. There is at most one
 * more than the tour visits, which shows that it skips some.
 */
export function* statedRows(
  { statements, gaps, first }: ChainContents,
  chain: WrittenChain,
  names: Names,
): Work<readonly StatedRow[] | undefined> {
  const { model, steps, end } = chain;
  const whole = statements?.file;
  const file = whole && { ...whole, lists: whole.lists.slice(0, MAX_OWN_STOPS + 2) };
  const positions = gaps.map((it) => it.at);
  const stated = steps[0] && (yield* fileStatements(file, [steps[0].execution, end], positions));
  if (!stated) return undefined;
  const spanOf = yield* spanFinder(chain);
  const explained = new Set<string | undefined>([undefined]);
  return stated.others.slice(0, MAX_OWN_STOPS + 1).map((example, i): StatedRow => {
    const definitions = definitionsFor(example, stated.definitions);
    const texts = [example, ...definitions].map((it) => it.text);
    const notation = crashNotationIn(texts);
    const hasOwnMeaning = definitions.some((it) => /^[αβ][_^]/.test(it.text));
    const notes = [...notation, renumberingText(first, names)].filter((it) => !explained.has(it));
    for (const it of notes) explained.add(it);
    const row = withoutMiddle(exampleRow(example, model, first, names)).map(
      ({ execution, name, witness, step, isGap }, j, all): StatedRowStep => ({
        execution: formatExecution(execution),
        name,
        witness,
        words: step,
        isGap,
        span: j > 0 ? spanOf(all[j - 1]!.execution, execution, witness !== undefined) : undefined,
      }),
    );
    return {
      title: example.title ?? `Statement ${i + 1}`,
      text: mathematics(example.text),
      explanation: exampleText(example, model),
      definitions: [
        ...(hasOwnMeaning ? [] : textbookDefinitions(texts.join(' '), model, names)),
        ...definitions.map(definitionText),
        ...(notes[0] ? [notes.join(' ')] : []),
      ],
      steps: row,
    };
  });
}

/** The definitions of the names in a statement, and of the names that those use in turn. */
function definitionsFor(
  example: StatementExample,
  definitions: readonly StatementWords[],
): readonly StatementWords[] {
  const lettersIn = ({ text }: StatementWords): readonly string[] =>
    text.match(/[\p{Lu}\p{Script=Greek}]['′]*/gu) ?? [];
  const used = new Set(lettersIn(example));
  // A definition can only use earlier ones.
  for (const [own = '', ...others] of definitions.map(lettersIn).reverse())
    if (used.has(own)) for (const it of others) used.add(it);
  return definitions.filter((it) => used.has(lettersIn(it)[0]!));
}

/** Finds where the chain comes closest to taking a step, which it may take in either direction. */
function* spanFinder({
  model,
  steps,
  numberOf,
}: WrittenChain): Work<(from: Execution, to: Execution, isLink: boolean) => StatedRowStep['span']> {
  const find = yield* closestVisits(steps, model.rounds);
  return (from, to, isLink) => {
    const span = find(from, to);
    if (span === undefined) return undefined;
    const [first, last] = [numberOf(span[0]), numberOf(span[1])];
    return isLink && last > first + 1n ? undefined : [String(first), String(last)];
  };
}

function withoutMiddle(row: readonly LevelStep[]): readonly LevelStep[] {
  if (row.length <= MAX_EXECUTIONS) return row;
  const size = row.length - 1;
  const kept = keySteps(size, (i) => row[i]!.execution);
  return rowCuts(size, kept).map((end, i, cuts) => {
    const joined = row.slice((cuts[i - 1] ?? -1) + 1, end + 1);
    if (joined.length === 1) return row[end]!;
    const { execution, name } = row[end]!;
    return {
      execution,
      name,
      step: moreSteps(joined.length),
      isGap: joined.some((it) => it.isGap),
    };
  });
}
