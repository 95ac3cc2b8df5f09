import {
  type CodeAction,
  CodeActionKind,
  type CompletionItem,
  CompletionItemKind,
  type Position,
  type Range,
  type TextEdit,
} from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { faultyIn } from '../../model/failures/omissions.js';
import type { StepText } from '../../proof/read/step-text.js';
import { lineOf, linkOf, stepAt, stepsAround, typedRange } from './chain-text.js';

/**
 * Completes the valid witnesses after `~`. If the line has no execution yet, offers the processes
 * that are correct in the previous execution.
 */
export async function completeWitness(
  document: TextDocument,
  position: Position,
  signal: AbortSignal,
): Promise<readonly CompletionItem[]> {
  const range = witnessBeingTyped(document, position);
  if (range === undefined) return [];
  // Half a witness does not parse, so the text is read without it.
  const blank = ' '.repeat(range.end.character - range.start.character);
  const text = TextDocument.applyEdits(document, [{ range, newText: blank }]);
  const step = await stepAt(text, position, signal);
  const link = step && linkOf(step);
  const written = link ? step.written : (await stepsAround(text, position.line, signal)).above;
  if (written === undefined || written.variables) return [];
  const detail = link
    ? 'has the same view in both executions'
    : 'is correct in the previous execution';
  return (link?.witnesses ?? correctIn(written))
    .map((it) => it + written.definitions.first)
    .map((process, i) => ({
      label: `p${process}`,
      kind: CompletionItemKind.Value,
      detail,
      sortText: String(i).padStart(4, '0'),
      textEdit: { range, newText: `p${process}` },
    }));
}

/** The range after a sign that the cursor is in. It may be empty, or have only the p. */
function witnessBeingTyped(
  document: TextDocument,
  { line, character }: Position,
): Range | undefined {
  const text = lineOf(document, line).replace(/[#%].*/, '');
  const [typed] = /(?<=[~≈])(?:p\d*)?$/.exec(text.slice(0, character)) ?? [];
  if (typed === undefined) return undefined;
  const start = character - typed.length;
  const end = start + /^(?:p\d*)?/.exec(text.slice(start))![0].length;
  return { start: { line, character: start }, end: { line, character: end } };
}

function correctIn({ execution }: StepText): readonly number[] {
  const faulty = faultyIn(execution);
  return [...execution.inputs.keys()].filter((process) => !faulty.has(process));
}

/** Maximum number of witnesses to offer. */
const MAX_OFFERED = 3;

/**
 * Offers to name a witness of the link at the start of a range, if it has none yet. With variables,
 * no one process need be a witness of every instance.
 */
export async function addWitnessActions(
  document: TextDocument,
  { start }: Range,
  signal: AbortSignal,
): Promise<readonly CodeAction[]> {
  const step = await stepAt(document.getText(), start, signal);
  if (step === undefined || step.gap?.isEllipsis) return [];
  const { written } = step;
  const { sign, witness } = written.term;
  if ((sign !== '~' && sign !== '≈') || written.variables || witness) return [];
  const witnesses = linkOf(step)?.witnesses.map((it) => it + written.definitions.first) ?? [];
  return witnesses.slice(0, MAX_OFFERED).map((process, i) => ({
    title: `Add p${process} as the witness`,
    kind: CodeActionKind.RefactorRewrite,
    isPreferred: i === 0,
    edit: { changes: { [document.uri]: [witnessEdit(document, written, process)] } },
  }));
}

/** Names a witness, in the notation that the step's sign has. */
function witnessEdit(document: TextDocument, written: StepText, process: number): TextEdit {
  const { signAt, signEnd, textAt } = written.term;
  const sign = typedRange(written, signAt, signEnd);
  const name = document.getText(sign).length === 1 ? `p${process}` : `_{p_${process}}`;
  const range = { start: sign.end, end: sign.end };
  return { range, newText: textAt === signEnd ? `${name} ` : name };
}
