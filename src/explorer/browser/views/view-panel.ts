import { learnedPhrases, viewVerdict } from '../../../report/chain/view-words.js';
import type { Comparison } from '../../../similarity/link/comparison.js';
import {
  type HeardProcess,
  inputDiffers,
  type ViewRow,
  viewRows,
} from '../../../similarity/link/view-rows.js';
import { count } from '../../../support/text/count.js';
import { processNames } from '../../../support/text/list.js';
import { type Names, processName, valueName } from '../../../support/text/names.js';
import { type ViewNode, viewTree } from '../../views/view-tree.js';
import { type Child, each, fill, h, headerRow, label } from '../dom.js';
import type { Panel, ShownLink } from '../proof/panel.js';
import { menu, textButton } from '../widgets/controls.js';

/**
 * The maximum number of senders that each get a button. Beyond that, only senders whose messages
 * differ get one.
 */
const MAX_BUTTONS = 10;

/**
 * The views of one process in both executions, side by side. Each received message can be expanded
 * to show its sender's view.
 *
 * A message's `side` says in which execution it arrives: 'first', 'second' or 'both'.
 */
export class ViewPanel implements Panel {
  readonly name = 'process';
  readonly title = 'One process';
  readonly hasViewer = true;
  readonly element = h('section', { class: 'process-view', 'aria-live': 'off' });
  /**
   * The paths of the expanded messages. `0/2:1` is p1's round-2 message in p0's view, and
   * `0/2:1/1:3` is p3's round-1 message within that one. A row's path lacks the last sender: `0/2`.
   */
  readonly #expandedPaths = new Set<string>();
  #shown: { readonly comparison: Comparison; readonly process: number } | undefined;

  constructor(readonly names: Names) {}

  show(link: ShownLink): void {
    const { comparison, process = link.witness ?? 0 } = link;
    if (this.#shown?.comparison === comparison && this.#shown.process === process) return;
    this.#shown = { comparison, process };
    this.#expandedPaths.clear();
    this.#unfoldReason(comparison, process);
    this.#render();
  }

  /** If the process first learns of the difference from a message, expands that message. */
  #unfoldReason({ comparisons }: Comparison, process: number): void {
    const difference = comparisons[process]?.difference;
    if (difference?.cause.kind === 'told')
      this.#expandedPaths.add(`${process}/${difference.round}:${difference.cause.sender}`);
  }

  #render(): void {
    if (this.#shown === undefined) return;
    const { comparison, process } = this.#shown;
    const round = comparison.comparisons[process]?.difference?.round;
    const tag = h('span', { class: round === undefined ? 'tag same' : 'tag differs' });
    tag.textContent = viewVerdict(comparison.comparisons[process]!);
    fill(
      this.element,
      h('h3', {}, label(`${processName(this.names, process)}’s view`), tag),
      this.#table(comparison, process, comparison.model.rounds, String(process)),
      viewTrees(comparison, process, this.names),
    );
  }

  /** The view of a process at the end of a round. */
  #table(comparison: Comparison, process: number, until: number, path: string): HTMLElement {
    const rows = viewRows(comparison, process, until).flatMap((row) =>
      this.#rows(comparison, row, path),
    );
    return h(
      'table',
      { class: 'view' },
      h('caption', { class: 'hidden' }, `${processName(this.names, process)}’s view`),
      h(
        'thead',
        {},
        headerRow([h('span', { class: 'hidden' }, 'when'), 'first execution', 'second execution']),
      ),
      h('tbody', {}, startRow(comparison, process, this.names), ...rows),
    );
  }

  /** A table row, followed by its expanded messages. */
  #rows(comparison: Comparison, row: ViewRow, path: string): readonly HTMLElement[] {
    const { from, to, heard, status, dead } = row;
    const when = from === to ? `round ${from}` : `rounds ${from}–${to}`;
    const isSame =
      heard.every((it) => it.side === 'both' && !it.differs) && (dead ?? 'both') === 'both';
    const rowPath = `${path}/${to}`;
    const news = (side: 'first' | 'second'): Child =>
      (status === 'parts' ? learnedPhrases(row.learned()[side], this.names) : []).map((it) =>
        h('div', { class: 'minor' }, label(`only here: ${it}`)),
      );
    const cell = (side: 'first' | 'second'): Child =>
      dead === side || dead === 'both'
        ? 'crashed'
        : [this.#sendersCell(row, side, rowPath), news(side)];
    const unfolded = heard.filter((it) => this.#expandedPaths.has(`${rowPath}:${it.process}`));
    return [
      tableRow('', status, when, isSame ? [cell('first')] : [cell('first'), cell('second')]),
      ...unfolded.map((it) => this.#message(comparison, it, to, `${rowPath}:${it.process}`)),
    ];
  }

  /** A message is its sender's view at the end of the previous round. */
  #message(
    comparison: Comparison,
    { process, side }: HeardProcess,
    round: number,
    path: string,
  ): HTMLElement {
    const sender = processName(this.names, process);
    const note = side === 'both' ? '' : ` (${side} execution only)`;
    const cell = h(
      'td',
      { colspan: 3, class: 'nested' },
      h('p', { class: 'minor' }, label(`What ${sender} reports in round ${round}${note}:`)),
      this.#table(comparison, process, round - 1, path),
    );
    return h('tr', {}, cell);
  }

  /**
   * Lists who the process hears from in one execution. `heard` are the senders that reach it in at
   * least one execution, and `missed` are those that reach it in neither.
   */
  #sendersCell({ heard, missed }: ViewRow, side: 'first' | 'second', rowPath: string): Child {
    const isHeard = (it: HeardProcess): boolean => it.side === 'both' || it.side === side;
    const here = heard.filter(isHeard);
    if (here.length === 0) return 'receives no messages';
    const isFew = heard.length <= MAX_BUTTONS;
    const isRelevant = (it: HeardProcess): boolean => isFew || it.side !== 'both' || it.differs;
    const buttons = here.filter(isRelevant).map((it) => this.#button(it, rowPath));
    const others = here.filter((it) => !isRelevant(it)).map((it) => it.process);
    const silent = heard.filter((it) => !isHeard(it)).map((it) => it.process);
    const absent = [...silent, ...missed];
    return [
      'hears from ',
      buttons.map((it) => [it, ' ']),
      ...(others.length === 0 ? [] : [this.#select(others, rowPath, buttons.length > 0)]),
      ...(absent.length === 0 || isFew
        ? []
        : label(`, but not from ${processNames(absent, this.names)}`)),
    ];
  }

  /** A drop-down menu for choosing among many senders whose messages do not differ. */
  #select(processes: readonly number[], rowPath: string, followsButtons: boolean): HTMLElement {
    const title = followsButtons
      ? `and ${processes.length} more`
      : count(processes.length, 'other');
    const unfold = (p: number): void => this.#toggle(`${rowPath}:${p}`);
    return menu(
      'Expand a process’s message',
      title,
      processes,
      (p) => processName(this.names, p),
      unfold,
    );
  }

  #button({ process, side, differs }: HeardProcess, rowPath: string): HTMLElement {
    const key = `${rowPath}:${process}`;
    const isUnfolded = this.#expandedPaths.has(key);
    const symbol = side !== 'both' ? ' only here' : differs ? ' ≠' : '';
    const act = `${isUnfolded ? 'collapse' : 'expand'} its message`;
    const sender = processName(this.names, process);
    const name = `${sender}${symbol}: ${act}${differs ? ', which differs between the two' : ''}`;
    return textButton([label(sender), symbol], () => this.#toggle(key), {
      class: `process${side !== 'both' ? ' only' : differs ? ' differs' : ''}`,
      title: name,
      'aria-label': name,
      'aria-expanded': String(isUnfolded),
      'data-key': key,
    });
  }

  #toggle(key: string): void {
    const isFocused = document.activeElement?.getAttribute('data-key') === key;
    if (!this.#expandedPaths.delete(key)) this.#expandedPaths.add(key);
    this.#render();
    if (isFocused) this.element.querySelector<HTMLElement>(`[data-key="${key}"]`)?.focus();
  }
}

const SYMBOLS = { same: '=', parts: '≠', after: '' } as const;
const MEANINGS = {
  same: 'the same in both',
  parts: 'the first difference',
  after: 'already differs',
} as const;

function startRow(comparison: Comparison, process: number, names: Names): HTMLElement {
  const isDifferent = inputDiffers(comparison, process);
  const executions = [comparison.first, comparison.second].slice(0, isDifferent ? 2 : 1);
  const cells = executions.map(({ execution }) => [
    `has input ${valueName(names, execution.inputs[process]!)}`,
  ]);
  return tableRow('start', isDifferent ? 'parts' : 'same', 'initial state', cells);
}

/** If there is only one cell, it applies to both executions. */
function tableRow(
  kind: string,
  status: ViewRow['status'],
  when: string,
  cells: readonly Child[],
): HTMLElement {
  const meaning = h('span', { class: 'hidden' }, MEANINGS[status]);
  const symbol = h('span', { class: 'sign', title: MEANINGS[status] }, SYMBOLS[status], meaning);
  const columns = [cells[0], cells[1] ?? h('span', { class: 'minor' }, 'the same')].map((cell) =>
    h('td', {}, cell),
  );
  return h(
    'tr',
    { class: `${kind} ${status}` },
    h('th', { scope: 'row' }, symbol, when),
    ...columns,
  );
}

/** A tree with more leaves than this does not fit on the screen. */
const MAX_LEAVES = 18;

/** A process's views in both executions as two trees, with matching nodes at the same height. */
function viewTrees(comparison: Comparison, process: number, names: Names): Child {
  const tree = viewTree(comparison, process, MAX_LEAVES);
  // With many processes, not even the first level of branches fits.
  if (tree.isFolded) return undefined;
  const sides = (['first', 'second'] as const).map((side) => [
    h('figcaption', {}, label(`${processName(names, process)} in the ${side} execution`)),
    h('ul', {}, nodeElement(tree, side, names)),
  ]);
  return [
    h('div', { class: 'view-trees beside' }, each('figure', sides)),
    h('p', { class: 'notes' }, EXPLANATION),
  ];
}

const EXPLANATION =
  'The root, on the left, is the process after its last round. Each node’s children are the ' +
  'process itself and those it heard from, one round earlier. The leaves are the inputs.';

function nodeElement(node: ViewNode, side: 'first' | 'second', names: Names): HTMLElement {
  const { process, inputs, parts, differs, isFolded } = node;
  const isAbsent = node.side !== 'both' && node.side !== side;
  const isChanged = differs || node.side === side;
  const value = inputs?.[side === 'first' ? 0 : 1];
  const words = [
    label(processName(names, process)),
    value === undefined ? undefined : h('b', {}, valueName(names, value)),
    isFolded ? ' …' : undefined,
    isAbsent ? h('span', { class: 'hidden' }, ' (no message received)') : undefined,
  ];
  const kind = isAbsent ? 'absent' : isChanged ? 'news' : 'same';
  const below = parts.map((part) => nodeElement(part, side, names));
  const list = below[0] && h('ul', { 'aria-hidden': isAbsent && 'true' }, below);
  return h('li', { class: kind }, h('span', { class: 'node' }, words), list);
}
