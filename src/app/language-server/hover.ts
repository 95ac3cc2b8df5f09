import type { Hover, MarkupKind, Position } from 'vscode-languageserver';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import type { Path } from '../../kernel/model/model.js';
import { listedDelivery } from '../../model/message-delivery.js';
import { briefExecution } from '../../model/notation/notation.js';
import { viewOf } from '../../model/view.js';
import { describeByzantine } from '../../proof/byzantine/explain.js';
import { checkWindows } from '../../proof/byzantine/format.js';
import type { StepText } from '../../proof/read/step-text.js';
import { processView, renderProcessView } from '../../report/chain/process-view.js';
import { renderComparisons, similarityText } from '../../report/chain/similarity.js';
import { statementLines } from '../../report/chain/statements.js';
import { typedLink } from '../../report/chain/typed-link.js';
import { PLAIN } from '../../report/style.js';
import { variablesText } from '../../support/input/diagnostic.js';
import { lineOf, linkOf, type StepInText, stepAt, witnessRange } from './chain-text.js';
import { formatOf, openText } from './open-text.js';
import { runTimeSliced } from './time-slicing.js';

/** Returns the hover text for a position, or null if there is none. */
export async function hover(
  document: TextDocument,
  position: Position,
  signal: AbortSignal,
  kind: MarkupKind = 'markdown',
): Promise<Hover | null> {
  const format = await formatOf(document, signal);
  const text =
    typeof format === 'string'
      ? await HOVERS[format](document, position, signal)
      : await format.describeLine(await openText(document.getText(), signal), position.line + 1);
  const words = text?.trimEnd();
  if (words === undefined) return null;
  return { contents: { kind, value: kind === 'markdown' ? codeBlock(words) : words } };
}

/** The fence is longer than any in the text, which may quote the document. */
function codeBlock(text: string): string {
  let fence = '```';
  while (text.includes(fence)) {
    fence += '`';
  }
  return `${fence}text\n${text}\n${fence}`;
}

const HOVERS = {
  chain: chainText,
  proof: lemmaText,
  windows: doubleText,
} as const;

/**
 * Hovering over a process shows its view, and over a name its execution. Hovering over a witness
 * shows which processes can distinguish the two executions, and how.
 */
async function chainText(
  document: TextDocument,
  { line, character }: Position,
  signal: AbortSignal,
): Promise<string | undefined> {
  const step = await stepAt(document.getText(), { line, character }, signal);
  if (step === undefined) return undefined;
  const { written } = step;
  const { execution, name, definitions, variables } = written;
  const { model, first } = definitions;
  const instance = variables ? `For ${variablesText(variables)}:\n` : '';
  const reading = variables && step.values ? `\n\n${statementLines(step.values).join('\n')}` : '';
  if (character <= (witnessRange(written)?.end.character ?? -1)) {
    const text = linkText(document, step);
    return text && instance + text.trimEnd() + reading;
  }
  if (name !== undefined)
    return `${instance}${name} = ${briefExecution(execution, first)}${reading}`;
  const process = processAt(written, character);
  if (process === undefined) return undefined;
  const delivery = await runTimeSliced(listedDelivery(model, execution), signal);
  const view = processView(viewOf(model, execution, process, delivery), execution);
  return renderProcessView(view, model, first);
}

function linkText(document: TextDocument, step: StepInText): string | undefined {
  const link = linkOf(step);
  if (link === undefined) return undefined;
  const { before, written, nameBefore } = step;
  const { model, first } = written.definitions;
  const executions = [before!, written.execution] as const;
  const named = { executions, names: [nameBefore, written.name] };
  const names = typedLink(named, written.locate([]), (it) => lineOf(document, it - 1), first);
  const table = renderComparisons(...executions, link.standings, PLAIN, first, names);
  return `${table}\n${similarityText(model, link, PLAIN, first)}`;
}

/** Returns the process whose input or failure is at this column. */
function processAt(written: StepText, column: number): number | undefined {
  const { inputs, crashes, omissions = [] } = written.execution;
  const startOf = (...path: Path): number => written.locate(path).column - 1;
  const input = column - startOf('inputs');
  if (input < inputs.length) return input < 0 ? undefined : input;
  const failures = [
    ...crashes.map(({ process }, i) => ({ process, start: startOf('crashes', i) })),
    ...omissions.map(({ process }, i) => ({ process, start: startOf('omissions', i) })),
  ];
  const before = failures.filter(({ start }) => start <= column);
  return before.sort((a, b) => b.start - a.start)[0]?.process;
}

/** Hovering over a lemma call shows the lemma's statement and its comment. */
async function lemmaText(
  document: TextDocument,
  { line, character }: Position,
): Promise<string | undefined> {
  const lines = document.getText().split(/\r\n?|\n/);
  const use = wordAt(lineOf(document, line), character, /[\p{L}_][\p{L}\p{N}_]*(?=\()/gu);
  const start = lines.findIndex((it) => use && it.startsWith(`lemma ${use}(`));
  if (start < 0) return undefined;
  const comment = lines.slice(0, start).findLastIndex((it) => !it.startsWith('#')) + 1;
  return lines.slice(comment, start + 3).join('\n');
}

function wordAt(text: string, column: number, words: RegExp): string | undefined {
  const found = [...text.matchAll(words)];
  return found.find(({ 0: word, index }) => index <= column && column <= index + word.length)?.[0];
}

/** Hovering over a double shows whom it hears and, in a window, which processes are Byzantine. */
async function doubleText(
  document: TextDocument,
  { line, character }: Position,
  signal: AbortSignal,
): Promise<string | undefined> {
  const read = await checkWindows(await openText(document.getText(), signal));
  if (read.kind === 'invalid') return undefined;
  const { doubles, names } = read.proof;
  const [text, words] = [lineOf(document, line).replace(/#.*/, ''), /[^\s,]+/g];
  const name = wordAt(text, character, words) ?? '';
  const double = doubles[names.indexOf(name)];
  if (double === undefined) return undefined;
  const hears = `${name} hears ${double.hears.map((it) => names[it]).join(' ')}`;
  const members = text.match(words)!.map((it) => names.indexOf(it));
  const isWindow = members.every((it) => it in doubles);
  return isWindow ? `${hears}\nIn this window, ${describeByzantine(read.proof, members)}.` : hears;
}
