import {
  type CodeAction,
  CodeActionKind,
  type CompletionItem,
  CompletionItemKind,
  type Position,
  type Range,
  type TextEdit,
} from 'vscode-languageserver';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { faultyIn } from '../model/failures/omissions.js';
import type { TextModel } from './chain-text.js';
import {
  executionBefore,
  linkTo,
  modelIn,
  type PlacedTerm,
  termAt,
  type WitnessRange,
  witnessIn,
} from './chain-text.js';

/**
 * Completes the valid witnesses after `~`. If the line has no execution yet, offers the processes
 * that are correct in the previous execution.
 */
export function completeWitness(
  document: TextDocument,
  { line, character }: Position,
): readonly CompletionItem[] {
  const term = termAt(document, { line, character });
  const place = term && witnessIn(term);
  const model = place && modelIn(document);
  if (!model || character < place.start || character > place.end) return [];
  const link = linkTo(document, model, term);
  const detail = link
    ? 'has the same view in both executions'
    : 'is correct in the previous execution';
  const processes = link ? link.witnesses : correctBefore(document, model, term);
  return processes
    .map((it) => it + model.first)
    .map((process, i) => ({
      label: `p${process}`,
      kind: CompletionItemKind.Value,
      detail,
      sortText: String(i).padStart(4, '0'),
      textEdit: replacement(place, `p${process}`),
    }));
}

function correctBefore(
  document: TextDocument,
  model: TextModel,
  term: PlacedTerm,
): readonly number[] {
  const execution = executionBefore(document, model, term);
  if (execution === undefined) return [];
  const faulty = faultyIn(execution);
  return [...execution.inputs.keys()].filter((process) => !faulty.has(process));
}

/** Maximum number of quick fixes to offer. */
const MAX_OFFERED = 3;

/**
 * Offers quick fixes for the link at the start of a range, if its witness is wrong or missing
 * and a valid one exists.
 */
export function quickFixLink(document: TextDocument, { start }: Range): readonly CodeAction[] {
  const term = termAt(document, start);
  const place = term && witnessIn(term);
  const model = place && modelIn(document);
  if (!model) return [];
  const link = linkTo(document, model, term);
  const witnesses = link?.witnesses.map((it) => it + model.first) ?? [];
  const isWrong = place.witness !== undefined;
  if (isWrong && witnesses.includes(place.witness)) return [];
  return witnesses.slice(0, MAX_OFFERED).map((process, i) => ({
    title: isWrong ? `Use p${process} as the witness` : `Add p${process} as the witness`,
    kind: isWrong ? CodeActionKind.QuickFix : CodeActionKind.RefactorRewrite,
    isPreferred: i === 0,
    edit: { changes: { [document.uri]: [replacement(place, `p${process}`)] } },
  }));
}

/** Creates the edit that replaces the witness. */
function replacement({ line, start, end }: WitnessRange, newText: string): TextEdit {
  return {
    range: { start: { line, character: start }, end: { line, character: end } },
    newText,
  };
}
