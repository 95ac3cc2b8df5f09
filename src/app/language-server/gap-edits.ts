import { type CodeAction, CodeActionKind, type Range, type TextEdit } from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { formatNumbered } from '../../model/notation/notation.js';
import { isSame } from '../../model/notation/same-execution.js';
import type { CheckedChain } from '../../proof/check/checked-chain.js';
import { plainNotation } from '../../proof/read/markup/markup.js';
import { type Chain, stepsFrom } from '../../similarity/chain/chain.js';
import { length, reverse } from '../../similarity/chain/derivation.js';
import type { DecidedGap } from '../../similarity/connect/fill-gaps.js';
import { groupBy } from '../../support/collections/groups.js';
import { groupedCount } from '../../support/text/count.js';
import { checkText, lineOf, stepsAround, typedRange } from './chain-text.js';

/** The maximum number of links that an edit inserts. */
const MAX_LINKS = 10_000;

/** Offers to replace each gap on the first line of a range with its links. */
export async function fillGapActions(
  document: TextDocument,
  { start: { line } }: Range,
  signal: AbortSignal,
): Promise<readonly CodeAction[]> {
  // Editors ask at every move of the cursor, and checking a long chain takes time.
  if (!/[≈…]/.test(plainNotation(lineOf(document, line).replace(/[#%].*/, '')))) return [];
  const checked = await checkText(document.getText(), signal);
  const here = checked.gaps.filter(({ at, end }) => at.line <= line + 1 && line + 1 <= end.line);
  const actions: CodeAction[] = [];
  for (const instances of groupBy(here, ({ at }) => `${at.line}:${at.column}`).values()) {
    const [gap] = instances as [DecidedGap];
    const chains = instances.flatMap(({ connection: it }) =>
      it.kind === 'connected' ? [it.chain] : [],
    );
    const links = chains.reduce((sum, it) => sum + length(it.derivation), 0n);
    if (chains.length < instances.length || links > MAX_LINKS) continue;
    const edit = gap.at.variables
      ? appended(document, chains, checked.first)
      : await inPlace(document, gap, chains[0]!, checked.first, signal);
    // Markup around a gap, such as a table row, may not survive new lines in its middle.
    const edited = await checkText(TextDocument.applyEdits(document, [edit]), signal);
    if (edited.gaps.length >= checked.gaps.length || faultsIn(edited) > faultsIn(checked)) continue;
    actions.push({
      title: `Fill ${gap.ends.join(' ≈ ')} with ${groupedCount(links, 'link')}`,
      kind: CodeActionKind.QuickFix,
      edit: { changes: { [document.uri]: [edit] } },
    });
  }
  return actions;
}

function faultsIn(checked: CheckedChain): number {
  return checked.status === 'rejected' ? checked.faulty.faults.length + checked.faulty.more : 0;
}

/**
 * Replaces a gap's sign. Its last execution and all comments stay as the author wrote them. The
 * first link stays on the line of the sign, because an execution before it may not stand alone.
 */
async function inPlace(
  document: TextDocument,
  { at, end, to }: DecidedGap,
  chain: Chain,
  first: number,
  signal: AbortSignal,
): Promise<TextEdit> {
  const { onLine } = await stepsAround(document.getText(), end.line - 1, signal);
  const { written } = onLine.find(({ gap }) => gap?.end.column === end.column)!;
  const { sign, signAt, signEnd } = written.term;
  const range = {
    start: { line: at.line - 1, character: at.column - 1 },
    end: sign ? typedRange(written, signAt, signEnd).end : { line: end.line - 1, character: 0 },
  };
  // The path through a file's statements may cross a gap from right to left.
  const isForwards = isSame(written.execution, to, chain.model.rounds);
  const derivation = reverse(chain.derivation) as Chain['derivation'];
  const lines = linesOf(isForwards ? chain : { ...chain, start: to, derivation }, first);
  const lastSign = lines.pop()!.replace(/ .*/, '');
  const comments = document.getText(range).match(/[#%].*/g) ?? [];
  const space = /^\s/.test(lineOf(document, range.end.line).slice(range.end.character)) ? '' : ' ';
  return { range, newText: [...lines, ...comments, lastSign + space].join('\n') };
}

/** A gap with variables has other links in each instance, so they become statements at the end. */
function appended(document: TextDocument, chains: readonly Chain[], first: number): TextEdit {
  const end = document.positionAt(document.getText().length);
  const statements = chains.map((it) =>
    [formatNumbered(it.start, first), ...linesOf(it, first)].join('\n'),
  );
  return { range: { start: end, end }, newText: `\n${statements.join('\n\n')}\n` };
}

function linesOf(chain: Chain, first: number): string[] {
  return Array.from(
    stepsFrom(chain, 1n),
    ({ execution, witness }) => `~p${witness! + first} ${formatNumbered(execution, first)}`,
  );
}
