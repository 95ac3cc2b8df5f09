import { type CodeAction, CodeActionKind, type Range, type TextEdit } from 'vscode-languageserver';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { type Input, openInput } from '../input/input.js';
import { Reading } from '../input/reading.js';
import { type Chain, stepsFrom } from '../lower-bound/chain/chain.js';
import { ChainJudge, type Gap } from '../lower-bound/chain/check/chain-judge.js';
import { length } from '../lower-bound/chain/derivation.js';
import { Connector } from '../lower-bound/connect/connector.js';
import { SketchExpansion } from '../lower-bound/sketch/expansion.js';
import { fillGaps } from '../lower-bound/sketch/judge-sketch.js';
import { formatNumbered } from '../model/notation/notation.js';
import { parseTextbookName } from '../model/notation/textbook-name.js';
import { groupedCount } from '../text/count.js';
import { lineOf, termAt } from './chain-text.js';
import { runTimeSliced, timeSlicedChunks } from './time-slicing.js';

/** The maximum number of links that an edit inserts. */
const MAX_LINKS = 10_000;

/** Offers to replace each gap on the first line of a range with its links. */
export async function fillGapActions(
  document: TextDocument,
  { start: { line } }: Range,
  signal: AbortSignal,
): Promise<readonly CodeAction[]> {
  // Editors ask at every move of the cursor, and reading a long chain takes time.
  if (!/[≈…⋯⋮]|\.{3}|dots/.test(lineOf(document, line).replace(/[#%].*/, ''))) return [];
  const judge = new ChainJudge({}, true, []);
  const { first = 0 } = await judge.read(await inputOf(document, signal));
  const gaps = judge.gaps!.filter(({ at, end }) => at.line <= line + 1 && line + 1 <= end.line);
  if (gaps.length === 0) return [];
  if (gaps[0]!.at.instance !== undefined) return writeOutInstances(document, signal);
  const connector = new Connector(judge.checker.model);
  const actions: CodeAction[] = [];
  for (const gap of gaps) {
    const found = await runTimeSliced(connector.connect(gap.from, gap.to), signal);
    if (found.kind !== 'connected' || length(found.chain.derivation) > MAX_LINKS) continue;
    const links = groupedCount(length(found.chain.derivation), 'link');
    const edit = filling(document, gap, found.chain, first);
    actions.push(action(document, `Fill ${gap.ends.join(' ≈ ')} with ${links}`, [edit]));
  }
  return actions;
}

/** Replaces a gap's sign. Its last execution and all comments stay as the author wrote them. */
function filling(document: TextDocument, { at, end }: Gap, chain: Chain, first: number): TextEdit {
  const range = {
    start: { line: at.line - 1, character: at.column - 1 },
    end: { line: end.line - 1, character: end.column - 1 },
  };
  const steps = [...stepsFrom(chain, 1n)];
  const lines = steps.map(
    ({ execution, witness }, i) =>
      `~p${witness! + first} ${i + 1 < steps.length ? formatNumbered(execution, first) : ''}`,
  );
  const comments = document.getText(range).match(/[#%].*/g) ?? [];
  const startsLine = lineOf(document, at.line - 1).search(/\S/) === at.column - 1;
  return { range, newText: [...(startsLine ? [] : ['']), ...comments, ...lines].join('\n') };
}

/** A gap with the variable i has other links for each i, so the whole chain is written out. */
async function writeOutInstances(
  document: TextDocument,
  signal: AbortSignal,
): Promise<readonly CodeAction[]> {
  const judge = new SketchExpansion({});
  const written = await judge.read(await inputOf(document, signal));
  const sketch = await runTimeSliced(fillGaps(judge, written), signal);
  if (sketch.kind !== 'sketch' || sketch.links > MAX_LINKS) return [];
  const { first } = sketch;
  let line = 0;
  while (!parseTextbookName(termAt(document, { line, character: 0 })?.text ?? '')) line++;
  const range = { start: { line, character: 0 }, end: { line: document.lineCount, character: 0 } };
  const kept = document
    .getText(range)
    .trimEnd()
    .replace(/^(?=.*\S)/gm, '# ');
  const lines = Array.from(
    stepsFrom(judge.chain(sketch.gaps)),
    ({ execution, witness }) =>
      (witness === undefined ? '' : `~p${witness + first} `) + formatNumbered(execution, first),
  );
  const title = `Fill the gaps for every i, which gives ${groupedCount(sketch.links, 'link')}`;
  return [action(document, title, [{ range, newText: [kept, ...lines, ''].join('\n') }])];
}

function inputOf(document: TextDocument, signal: AbortSignal): Promise<Input> {
  return openInput(timeSlicedChunks(document.getText(), signal), new Reading(true));
}

function action({ uri }: TextDocument, title: string, edits: TextEdit[]): CodeAction {
  return { title, kind: CodeActionKind.QuickFix, edit: { changes: { [uri]: edits } } };
}
