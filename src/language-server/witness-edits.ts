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
import { faultyIn } from '../lower-bound/failures/omissions.js';
import type { TextModel } from './chain-text.js';
import { executionAbove, linkTo, modelIn, type WitnessPlace, witnessIn } from './chain-text.js';

/**
 * Behind `~`, the witnesses that hold. Where the execution is still to be written, those processes
 * that are correct in the one above.
 */
export function completeWitness(
  document: TextDocument,
  { line, character }: Position,
): readonly CompletionItem[] {
  const place = witnessIn(document, line);
  const model = place && modelIn(document);
  if (!model || character < place.start || character > place.end) return [];
  const link = linkTo(document, model, line);
  const detail = link ? 'sees the same in both executions' : 'is correct in the execution above';
  const processes = link ? link.witnesses : correctAbove(document, model, line);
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

function correctAbove(document: TextDocument, model: TextModel, line: number): readonly number[] {
  const execution = executionAbove(document, model, line)?.execution;
  if (execution === undefined) return [];
  const faulty = faultyIn(execution);
  return [...execution.inputs.keys()].filter((process) => !faulty.has(process));
}

/** More than these are of no help. */
const MOST_OFFERED = 3;

/**
 * Makes the link right that leads to the execution in the first line of a range: names a witness
 * that holds, where there is one, and the link names another one or none.
 */
export function repairLink(document: TextDocument, { start }: Range): readonly CodeAction[] {
  const place = witnessIn(document, start.line);
  const model = place && modelIn(document);
  return model ? repairs(document, model, place) : [];
}

function repairs(
  document: TextDocument,
  model: TextModel,
  place: WitnessPlace,
): readonly CodeAction[] {
  const link = linkTo(document, model, place.line);
  const witnesses = link?.witnesses.map((it) => it + model.first) ?? [];
  const isWrong = place.witness !== undefined;
  if (isWrong && witnesses.includes(place.witness)) return [];
  return witnesses.slice(0, MOST_OFFERED).map((process, i) => ({
    title: isWrong
      ? `Make this link right: its witness is p${process}`
      : `Name the witness p${process}`,
    kind: isWrong ? CodeActionKind.QuickFix : CodeActionKind.RefactorRewrite,
    isPreferred: i === 0,
    edit: { changes: { [document.uri]: [replacement(place, `p${process}`)] } },
  }));
}

/** Writes another witness into its place. */
function replacement({ line, start, end }: WitnessPlace, newText: string): TextEdit {
  return {
    range: { start: { line, character: start }, end: { line, character: end } },
    newText,
  };
}
