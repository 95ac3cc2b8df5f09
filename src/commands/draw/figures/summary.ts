import type { ProofTable } from '../../../draw/table/table.js';
import { isSame } from '../../../model/notation/same-execution.js';
import { ProofLevel } from '../../../proof/levels/level.js';
import { excerptFacts } from '../../../report/figure-content/facts.js';
import {
  crashNotationIn,
  definitionsIn,
  definitionText,
  renumberingText,
} from '../../../report/figure-content/statement-rows.js';
import {
  argumentPicture,
  executionsInArgument,
} from '../../../report/figure-content/table/argument-picture.js';
import type { ProofTableOptions } from '../../../report/figure-content/table/proof-table.js';
import {
  executionsInStatements,
  statementsPicture,
} from '../../../report/figure-content/table/statements-picture.js';
import type { Excerpt, NumberedStep } from '../../../similarity/chain/excerpt.js';
import { blankIndicesIn } from '../places.js';
import type { DrawRequest } from '../request.js';
import type { ChosenSummary, Composition } from '../stages.js';
import { namesIn, proofStyleFor, styleFor } from '../style.js';
import type { FileSubject } from '../subjects/subject.js';
import { sizeFacts } from './outline.js';

/** Composes the plan or the statements of a long proof. @throws CommandError */
export function composeSummary(summary: ChosenSummary, request: DrawRequest): Composition {
  const { subject, chain } = summary;
  if (subject.kind === 'computed') {
    const drawable = pictureOf(summary, request, proofStyleFor(subject, request).chooseBlanks);
    return { drawable, facts: () => sizeFacts(chain) };
  }

  const blanks = blankStepsOf(subject, request);
  const chooseBlanks = (shown: Excerpt): ReadonlySet<bigint> =>
    new Set(blanks.flatMap((blank) => indexOfSame(blank, shown) ?? []));
  const drawable = pictureOf(summary, request, request.blanks && chooseBlanks);
  return { drawable, facts: () => excerptFacts(subject.excerpt, {}) };
}

/** Whether a summary shows the executions of all these steps. */
export function showsAll(
  { chain, content }: ChosenSummary,
  steps: readonly NumberedStep[],
): boolean {
  if (steps.length === 0) {
    return true;
  }

  const shown =
    'plan' in content
      ? executionsInArgument(content.plan)
      : executionsInStatements(new ProofLevel(chain), content.statements);
  const { rounds } = chain.model;
  return steps.every((step) =>
    shown.some((execution) => isSame(execution, step.execution, rounds)),
  );
}

function pictureOf(
  { subject, chain, annotations, content }: ChosenSummary,
  request: DrawRequest,
  chooseBlanks: ProofTableOptions['chooseBlanks'],
): ProofTable {
  const style = { ...styleFor(subject, request), ...annotations, chooseBlanks };
  if ('statements' in content) {
    return statementsPicture(new ProofLevel(chain), content.statements, style);
  }

  const ownDefinitions = subject.kind === 'file' ? definitionsOfFile(subject, request) : [];
  return argumentPicture(content.plan, { ...style, ownDefinitions });
}

/** Returns the steps of a file that `--blank-executions` lists. @throws CommandError */
export function blankStepsOf(
  { excerpt, first }: FileSubject,
  { blanks = [] }: DrawRequest,
): readonly NumberedStep[] {
  const indices = blankIndicesIn(excerpt, blanks, first);
  return excerpt.steps.filter(({ index }) => indices.has(index));
}

/** A summary numbers its executions differently from the file, so they are matched by content. */
function indexOfSame({ execution }: NumberedStep, { model, steps }: Excerpt): bigint | undefined {
  return steps.find((step) => isSame(step.execution, execution, model.rounds))?.index;
}

/** Returns a file's definitions, followed by what a reader needs to know about their notation. */
function definitionsOfFile(subject: FileSubject, request: DrawRequest): readonly string[] {
  const { statements, first } = subject.checked;
  const definitions = definitionsIn(statements?.file);

  const crashNotation = crashNotationIn(definitions.map(({ text }) => text));
  const renumbering = definitions[0] && renumberingText(first, namesIn(subject, request));
  const notation = [...crashNotation, renumbering].join(' ').trim();
  return [...definitions.map(definitionText), notation].filter(Boolean);
}
