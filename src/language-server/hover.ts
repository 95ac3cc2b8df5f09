import type { Hover, Position } from 'vscode-languageserver';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { readRun } from '../events/format/read.js';
import { describeByzantine } from '../lower-bound/byzantine/explain.js';
import { checkWindows } from '../lower-bound/byzantine/format.js';
import { briefExecution } from '../model/notation/notation.js';
import { textbookNameOf } from '../model/notation/textbook-name.js';
import { knownInputs, processView, renderProcessView } from '../report/chain/process-view.js';
import { renderComparisons, similarityText } from '../report/chain/similarity.js';
import { typedLink } from '../report/chain/typed-link.js';
import { EXTENT_WORDS, rollbackText, verdictText } from '../report/rollback-recovery/text.js';
import { PLAIN } from '../report/style.js';
import { withCrashes } from '../rollback-recovery/pattern.js';
import { recover } from '../rollback-recovery/recovery.js';
import {
  executionIn,
  lineOf,
  linkTo,
  modelIn,
  type PlacedTerm,
  type TextModel,
  termAt,
  type WrittenExecution,
  witnessIn,
} from './chain-text.js';
import { formatOf } from './diagnose.js';
import { runTimeSliced, timeSlicedChunks } from './time-slicing.js';

/** Returns the hover text for a position, or null if there is none. */
export async function hover(
  document: TextDocument,
  position: Position,
  signal: AbortSignal,
): Promise<Hover | null> {
  const words = await HOVERS[formatOf(document)](document, position, signal);
  if (words === undefined) return null;
  return { contents: { kind: 'markdown', value: `\`\`\`text\n${words.trimEnd()}\n\`\`\`` } };
}

const HOVERS = {
  chain: chainText,
  proof: lemmaText,
  run: rollbackOf,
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
  const model = modelIn(document);
  const term = termAt(document, { line, character });
  if (model === undefined || term === undefined) return undefined;
  const witness = witnessIn(term);
  if (witness && character <= witness.end) return linkText(document, model, term);
  const here = executionIn(model, term);
  if (here?.isNamed) {
    const { execution } = here;
    return `${textbookNameOf(execution)} = ${briefExecution(execution, model.first)}`;
  }
  const process = here && processAt(here, character);
  return process === undefined ? undefined : viewText(here!, model, process, signal);
}

function linkText(document: TextDocument, model: TextModel, term: PlacedTerm): string | undefined {
  const link = linkTo(document, model, term);
  if (link === undefined) return undefined;
  const { before, after, standings } = link;
  const at = { line: term.line + 1, column: term.signAt + 1 };
  const names = typedLink([before, after], at, (it) => lineOf(document, it - 1), model.first);
  const table = renderComparisons(before, after, standings, PLAIN, model.first, names);
  return `${table}\n${similarityText(model, { kind: 'compared', ...link }, PLAIN, model.first)}`;
}

async function viewText(
  { execution }: WrittenExecution,
  model: TextModel,
  process: number,
  signal: AbortSignal,
): Promise<string> {
  const known = await runTimeSliced(knownInputs(model, execution), signal);
  return renderProcessView(processView(model, execution, known, process), model.first);
}

/** Returns the process whose input or failure is at this column. */
function processAt(
  { execution: { inputs, crashes, omissions = [] }, columnOf }: WrittenExecution,
  column: number,
): number | undefined {
  const input = column - columnOf(['inputs']);
  if (input < inputs.length) return input < 0 ? undefined : input;
  const failures = [
    ...crashes.map(({ process }, i) => ({ process, start: columnOf(['crashes', i]) })),
    ...omissions.map(({ process }, i) => ({ process, start: columnOf(['omissions', i]) })),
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
  const read = await checkWindows(timeSlicedChunks(document.getText(), signal));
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

/** Maximum number of rollback steps to show. */
const MAX_STEPS = 12;

/** Hovering over a process in a run shows the rollback that follows if it crashes at the end. */
async function rollbackOf(
  document: TextDocument,
  { line }: Position,
  signal: AbortSignal,
): Promise<string | undefined> {
  const named = await readRun(timeSlicedChunks(document.getText(), signal));
  if (named.kind === 'invalid' || named.placeOf === undefined) return undefined;
  const { placeOf } = named;
  const process = named.run.events.findIndex(
    (_, it) => placeOf({ process: it, index: 0 }).line === line + 1,
  );
  if (process < 0) return undefined;
  const run = withCrashes(named.run, [process]);
  const recovery = recover(run);
  const { pattern, steps, extent } = recovery;
  const rollbacks = steps
    .slice(0, MAX_STEPS)
    .map((step) => `  ${rollbackText({ ...named, run }, pattern, step)}`);
  const more = steps.length > MAX_STEPS ? ['  …'] : [];
  const verdict = `${EXTENT_WORDS[extent]}: ${verdictText({ ...named, run }, recovery)}`;
  return [`If ${named.names[process]} crashes:`, ...rollbacks, ...more, verdict].join('\n');
}
