import { type CodeAction, CodeActionKind, type Range, type TextEdit } from 'vscode-languageserver';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { adviseOn, withFix } from '../../proof/advice/advise.js';
import { MAX_DRAFT_LINES } from '../../proof/fix/draft.js';
import type { Diagnostic, FixEdit } from '../../support/input/diagnostic.js';
import { openInput } from '../../support/input/input.js';
import { capitalize } from '../../support/text/capitalize.js';
import { checkText } from './chain-text.js';
import { diagnoseProof, formatOf } from './diagnose.js';

/** Searches for a fix for the error at the start of a range, or else the first one on its line. */
export async function quickFixActions(
  document: TextDocument,
  { start }: Range,
  signal: AbortSignal,
): Promise<readonly CodeAction[]> {
  if (document.lineCount > MAX_DRAFT_LINES) return [];
  const { hint = '', fix } = (await fixedError(document, start, signal)) ?? {};
  if (fix === undefined) return [];
  const edit = { changes: { [document.uri]: fix.edits.map(textEdit) } };
  return [{ title: capitalize(hint), kind: CodeActionKind.QuickFix, isPreferred: true, edit }];
}

async function fixedError(
  document: TextDocument,
  start: Range['start'],
  signal: AbortSignal,
): Promise<Diagnostic | undefined> {
  const format = formatOf(document);
  if (format === 'proof')
    return (await diagnoseProof(await openInput(document.getText()), signal, start.line + 1))[0];
  if (format !== 'chain') return undefined;
  const checked = await checkText(document.getText(), signal);
  if (checked.status !== 'rejected') return undefined;
  const advice = await adviseOn(checked);
  const onLine = advice.diagnostics.filter((it) => it.at?.line === start.line + 1);
  // An error about a witness starts one column after its sign.
  const error = onLine.findLast((it) => it.at!.column <= start.character + 2) ?? onLine[0];
  return error && withFix(advice, advice.diagnostics.indexOf(error));
}

function textEdit({ line, column, length, text }: FixEdit): TextEdit {
  const start = { line: line - 1, character: column - 1 };
  const end = { ...start, character: start.character + length };
  return { range: { start, end }, newText: text };
}
