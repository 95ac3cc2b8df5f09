import {
  type CodeAction,
  CodeActionKind,
  type Position,
  type Range,
  type TextEdit,
} from 'vscode-languageserver';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { type Advice, chooseAdvice } from '../../proof/advice/choose-advice.js';
import { diagnosisOf } from '../../proof/advice/diagnosis.js';
import type { CheckedChain } from '../../proof/check/checked-chain.js';
import { MAX_DRAFT_LINES } from '../../proof/check/draft-lines.js';
import type { NextStep } from '../../proof/next/next-step.js';
import type { Diagnostic, Fix, FixEdit } from '../../support/input/diagnostic.js';
import { capitalize } from '../../support/text/capitalize.js';
import { checkText } from './chain-text.js';
import { diagnoseProof } from './diagnose.js';
import { formatOf, openText } from './open-text.js';

/**
 * Searches for a fix for the error at the start of a range, or else the first one on its line. At
 * the end of an unfinished chain, and at an invalid link without a fix, it offers the next line.
 */
export async function quickFixActions(
  document: TextDocument,
  { start }: Range,
  signal: AbortSignal,
): Promise<readonly CodeAction[]> {
  if (document.lineCount > MAX_DRAFT_LINES) {
    return [];
  }
  const offer = await offerAt(document, start, signal);
  if (offer === undefined) {
    return [];
  }

  const { title, fix, ...preference } = offer;
  const edit = { changes: { [document.uri]: fix.edits.map(textEdit) } };
  return [{ title, kind: CodeActionKind.QuickFix, ...preference, edit }];
}

interface Offer extends Pick<CodeAction, 'title' | 'isPreferred'> {
  readonly fix: Fix;
}

async function offerAt(
  document: TextDocument,
  start: Position,
  signal: AbortSignal,
): Promise<Offer | undefined> {
  const format = await formatOf(document, signal);
  const line = start.line + 1;
  if (format === 'proof') {
    const [error] = await diagnoseProof(await openText(document.getText(), signal), signal, line);
    return error && fixOffer(error);
  }
  if (format !== 'chain') {
    return undefined;
  }

  const checked = await checkText(document.getText(), signal);
  const advice = await adviceAt(checked, start);
  if (advice === undefined || advice.kind === 'none') {
    return undefined;
  }
  return advice.kind === 'next-line' ? nextLineOffer(advice.next, line) : fixOffer(advice.error);
}

/** Returns the advice that `check --next --fix` follows, but for the error at the cursor. */
async function adviceAt(checked: CheckedChain, start: Position): Promise<Advice | undefined> {
  const request = { searchesFix: true, plans: 'line', addsStatement: true } as const;
  if (checked.status !== 'rejected') {
    return checked.status === 'unfinished' ? chooseAdvice(checked, request) : undefined;
  }

  const diagnosis = await diagnosisOf(checked);
  const onLine = diagnosis.diagnostics.filter(({ at }) => at?.line === start.line + 1);
  // An error about a witness starts one column after its sign.
  const error = onLine.findLast(({ at }) => at && at.column <= start.character + 2) ?? onLine[0];
  if (error === undefined) {
    return undefined;
  }
  const errorIndex = diagnosis.diagnostics.indexOf(error);
  return chooseAdvice({ ...checked, diagnosis }, { ...request, errorIndex });
}

function fixOffer({ hint = '', fix }: Diagnostic): Offer | undefined {
  const startsWithName = /^(p\d|\S*[_^])/.test(hint);
  return fix && { title: startsWithName ? hint : capitalize(hint), isPreferred: true, fix };
}

/**
 * Editors list titles unasked, so this one does not quote the line. It is not the preferred action
 * either, which an editor may apply automatically.
 */
function nextLineOffer(next: NextStep | undefined, line: number): Offer | undefined {
  if (!next?.fix || line < next.at.line) {
    return undefined;
  }
  return { title: `Insert the next step after line ${next.at.line}`, fix: next.fix };
}

function textEdit({ line, column, length, text }: FixEdit): TextEdit {
  const start = { line: line - 1, character: column - 1 };
  const end = { ...start, character: start.character + length };
  return { range: { start, end }, newText: text };
}
