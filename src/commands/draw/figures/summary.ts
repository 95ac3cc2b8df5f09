import type { ProofTable } from '../../../draw/table/chain-table.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { isSame } from '../../../model/notation/same-execution.js';
import { ProofLevel } from '../../../proof/levels/level.js';
import { excerptFacts } from '../../../report/figure-content/facts.js';
import {
  crashNotationIn,
  definitionsIn,
  definitionText,
  renumberingText,
} from '../../../report/figure-content/statement-rows.js';
import { argumentPicture } from '../../../report/figure-content/table/argument-picture.js';
import type { ProofTableOptions } from '../../../report/figure-content/table/proof-table.js';
import { statementsPicture } from '../../../report/figure-content/table/statements-picture.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import type { Drawn, SummaryFigure } from '../figure.js';
import { blankIndicesIn } from '../places.js';
import type { DrawRequest } from '../request.js';
import { namesIn, proofStyleFor, styleFor } from '../style.js';
import type { FileSubject } from '../subjects/subject.js';
import { sizeFacts } from './outline.js';

type BlankChoice = ProofTableOptions['chooseBlanks'];

/** Draws the plan or the statements of a long proof. @throws CommandError */
export function drawSummary(summary: SummaryFigure, request: DrawRequest): Drawn {
  const { subject, chain } = summary;
  if (subject.kind === 'computed') {
    const picture = pictureOf(summary, request, proofStyleFor(subject, request).chooseBlanks);
    return { picture, facts: () => sizeFacts(chain), takesBlanks: true };
  }

  const picture = pictureOf(summary, request, blanksOfFile(subject, request));
  return { picture, facts: () => excerptFacts(subject.excerpt, {}), takesBlanks: true };
}

/** Returns the executions that a summary shows, which are known only once it is laid out. */
export function executionsShownIn(
  summary: SummaryFigure,
  request: DrawRequest,
): readonly Execution[] {
  const executions: Execution[] = [];
  pictureOf(summary, request, ({ steps }) => {
    executions.push(...steps.map(({ execution }) => execution));
    return new Set();
  });
  return executions;
}

function pictureOf(
  { subject, chain, annotations, content }: SummaryFigure,
  request: DrawRequest,
  chooseBlanks: BlankChoice,
): ProofTable {
  const style = { ...styleFor(subject, request), ...annotations, chooseBlanks };
  if ('statements' in content) {
    return statementsPicture(new ProofLevel(chain), content.statements, style);
  }

  const ownDefinitions = subject.kind === 'file' ? definitionsOfFile(subject, request) : [];
  return argumentPicture(content.plan, { ...style, ownDefinitions });
}

/** The user counts a file's executions as they are written, so blanks are matched by content. */
function blanksOfFile({ model, excerpt, first }: FileSubject, request: DrawRequest): BlankChoice {
  const indices = blankIndicesIn(excerpt, request, first);
  if (indices === undefined) {
    return undefined;
  }

  const blanks = excerpt.steps.filter(({ index }) => indices.has(index));
  return (shown: Excerpt) => {
    const matching = blanks.flatMap(
      (blank) =>
        shown.steps.find((step) => isSame(step.execution, blank.execution, model.rounds)) ?? [],
    );
    return new Set(matching.map(({ index }) => index));
  };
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
