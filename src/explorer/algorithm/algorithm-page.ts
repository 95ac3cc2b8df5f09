import { type Handle, handleName, type MessageHandle } from '../../draw/board/board.js';
import type { Execution } from '../../kernel/model/execution.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import {
  failuresName,
  isByzantine,
  withForgeriesDelivered,
} from '../../lower-bound/failures/adversary.js';
import type { MessageSlot } from '../../lower-bound/failures/delivery.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { compare } from '../../lower-bound/link/comparison.js';
import { settingOf } from '../../refute/setting.js';
import { runCommand } from '../../report/refute/again.js';
import { count, groupedCount } from '../../text/count.js';
import { BoardView } from '../browser/board-view.js';
import { button, textButton } from '../browser/controls.js';
import { each, fill, h, set } from '../browser/dom.js';
import { arrowKeys, listenTo } from '../browser/keys.js';
import { ByzantineControls } from './byzantine-controls.js';
import { withMessageToggled, withNextInput } from './edits.js';
import { withOnlyForgeries } from './forgeries.js';
import { pinnedDecisions } from './pinned-decisions.js';
import { type AlgorithmSubject, inModel, type RunPlace, readRun } from './place.js';
import type { ShownRun } from './questions.js';
import { RoundTable } from './round-table.js';
import { AlgorithmRunner } from './runner.js';
import { ValenceLine } from './valence-line.js';

const HOW: Readonly<Record<string, string>> = {
  byzantine:
    'Pick the Byzantine processes, then click their messages to change them. You can also ' +
    'choose from the menus in the table, or type any message into the execution.',
  'clean-crash':
    'Click a message to crash or revive its sender, or an input to change it. A crash loses ' +
    'all messages of the round.',
};
const USUAL_HOW = 'Click a message to drop or deliver it, or an input to change it.';

/** Shows an algorithm running in one execution, which the reader can step through and edit. */
export class AlgorithmPage {
  readonly element: HTMLElement;
  readonly #runner: AlgorithmRunner;
  readonly #searcher: AlgorithmRunner;
  readonly #table: RoundTable;
  readonly #valence: ValenceLine;
  readonly #byzantine: ByzantineControls | undefined;
  readonly #board = new BoardView((name) => this.#touch(this.#handles.get(name ?? '')));
  readonly #title = h('h1');
  readonly #verdict = h('div', { class: 'outcome', role: 'status' });
  readonly #notice = h('p', { class: 'notice', role: 'status' });
  readonly #round = h('h2', { 'aria-live': 'polite' });
  readonly #command = h('code');
  readonly #stop = textButton('Stop', () => this.tell('Stopped.'), { hidden: true });
  readonly #notation: HTMLInputElement = h('input', {
    spellcheck: 'false',
    onchange: () => this.#edit(readRun(this.#notation.value, this.subject.model)),
  });
  #handles = new Map<string, Handle>();
  #shown: ShownRun | undefined;

  /** `onMove` is called with the reader's new position, and whether the execution was edited. */
  constructor(
    readonly subject: AlgorithmSubject,
    worker: string,
    public place: RunPlace,
    tools: readonly HTMLElement[],
    readonly onMove: (place: RunPlace, isEdit: boolean) => void,
  ) {
    const { model } = subject;
    const runner = () => new AlgorithmRunner(subject, worker);
    const edit = (execution: Execution) => this.#edit(execution);
    this.#runner = runner();
    this.#searcher = runner();
    this.#valence = new ValenceLine(runner());
    if (isByzantine(model))
      this.#byzantine = new ByzantineControls(runner(), edit, () => this.#drawRound());
    this.#table = new RoundTable(model, edit, this.#byzantine);
    Object.assign(this.#board.element.style, {
      minWidth: `${10 + model.rounds * Math.max(6.5, 2 * model.n - 1.5)}em`,
      height: `${3 + 4 * model.n}em`,
    });
    const condition = failuresOf(model).condition(model.f);
    const size = `${count(model.rounds, 'round')} with n=${count(model.n, 'process')}`;
    const header = h(
      'header',
      {},
      h('div', {}, this.#title, h('p', {}, `${size}; ${condition}`)),
      h('nav', {}, tools),
    );
    this.element = h('div', { class: 'algorithm' }, header, this.#main());
    const keys = arrowKeys((by) => this.#step(by));
    listenTo(this.element, keys);
  }

  #main(): HTMLElement {
    const scrolling = (name: string, ...content: HTMLElement[]) =>
      h('section', { 'aria-label': name, tabindex: 0 }, content);
    const board = [
      h('p', { class: 'how' }, HOW[failuresName(this.subject.model)] ?? USUAL_HOW),
      this.#byzantine?.element,
      scrolling('The execution', this.#board.element, pinnedDecisions(this.#board.element)),
      this.#board.legend,
    ];
    const controls = h(
      'div',
      { class: 'controls row' },
      button('←', 'Previous round (←)', () => this.#step(-1)),
      this.#round,
      button('→', 'Next round (→)', () => this.#step(1)),
      textButton('Find a counterexample from here', () => this.#search('fromHere')),
      textButton('Search all executions', () => this.#search('anywhere')),
      this.#stop,
      this.#notice,
    );
    return h(
      'main',
      {},
      this.#verdict,
      this.subject.model.rounds > 0 ? board : undefined,
      controls,
      this.#valence.element,
      scrolling('This round', this.#table.element),
      h('label', {}, 'Execution', this.#notation),
      h('p', { class: 'how' }, 'To reproduce this execution, share the URL or run ', this.#command),
    );
  }

  /** Runs the algorithm in the execution at `place`, and shows the result. */
  open(given: RunPlace): void {
    const { execution } = given;
    const place = this.#byzantine
      ? { ...given, execution: withOnlyForgeries(execution, this.subject.model) }
      : given;
    this.place = place;
    this.#shown = undefined;
    this.tell('');
    this.#notation.value = formatExecution(place.execution);
    set(this.element, 'aria-busy', 'true');
    this.#runner.ask('run', place, (reply) => {
      if ('steps' in reply) return;
      this.#shown = 'answer' in reply ? reply.answer : this.#failed(reply.error);
      set(this.element, 'aria-busy', undefined);
      this.#drawVerdict(this.#shown);
      this.#byzantine?.show(this.#shown);
      this.#drawRound();
      this.#valence.open(this.place);
    });
    this.#valence.reset();
    this.#byzantine?.open(place);
  }

  /** Shows a notice next to the buttons, and stops any running search. */
  tell(words: string): void {
    this.#searcher.stop();
    this.#stop.hidden = true;
    this.#notice.textContent = words;
  }

  #failed(error: string): ShownRun {
    const { execution, coin } = this.place;
    return {
      name: this.subject.reference,
      coin,
      holds: false,
      sentences: [`The algorithm cannot run here: ${error}`],
      decisions: execution.inputs.map(() => '?'),
      trace: [],
      sent: [],
    };
  }

  #drawVerdict({ name, coin, holds, sentences }: ShownRun): void {
    const { reference, model, demands } = this.subject;
    document.title = this.#title.textContent = coin === undefined ? name : `${name}, coin ${coin}`;
    set(this.#verdict, 'data-holds', holds);
    fill(this.#verdict, each('p', sentences));
    this.#command.textContent = runCommand(
      reference,
      { execution: this.place.execution, setting: settingOf(demands, { model, coin }) },
      'posix',
    );
  }

  #drawRound(): void {
    if (this.#shown === undefined) return;
    const { decisions, sent, trace } = this.#shown;
    const byzantine = this.#byzantine;
    const { model } = this.subject;
    const { execution, round } = this.place;
    const handles: readonly Handle[] = [
      ...execution.inputs.map((_, process) => ({ kind: 'input', process }) as const),
      ...(byzantine?.changeable() ?? sent).map(handleOf),
    ];
    this.#handles = new Map(handles.map((it) => [handleName(it), it]));
    const tampering = byzantine && ((it: MessageHandle) => byzantine.tamperingAt(slotOf(it)));
    const names = new Set(sent.map((it) => handleName(handleOf(it))));
    const isSent = (it: MessageHandle) =>
      names.has(handleName(it)) || tampering?.(it)?.tampered !== undefined;
    const delivered = withForgeriesDelivered(execution);
    const comparison = compare(model, delivered, delivered);
    if (model.rounds > 0)
      this.#board.show({ comparison, marks: 'none', decisions, handles, isSent, tampering, round });
    this.#round.textContent = round === 0 ? 'Initial state' : `Round ${round} of ${model.rounds}`;
    this.#table.show(execution, trace[round] ?? { round, steps: [] });
  }

  #step(by: number): void {
    const { rounds } = this.subject.model;
    const round = Math.max(0, Math.min(rounds, this.place.round + by));
    this.place = { ...this.place, round };
    this.onMove(this.place, false);
    this.#drawRound();
    this.#valence.show(round);
    const frame = this.#board.element.parentElement;
    if (frame) frame.scrollLeft = ((frame.scrollWidth - frame.clientWidth) * round) / rounds;
  }

  #touch(handle: Handle | undefined): void {
    const [{ execution }, { model }] = [this.place, this.subject];
    if (handle?.kind === 'input') this.#edit(withNextInput(execution, handle.process, model));
    if (handle?.kind !== 'message') return;
    const slot = slotOf(handle);
    const next = this.#byzantine?.cycled(slot) ?? withMessageToggled(execution, slot, model);
    this.#edit(next, handle.round);
  }

  #edit(wanted: Execution | string, round = this.place.round): void {
    const execution = typeof wanted === 'string' ? wanted : inModel(wanted, this.subject.model);
    if (typeof execution === 'string') this.tell(`Not possible: ${execution}.`);
    else this.#go({ ...this.place, execution, round });
  }

  #go(place: RunPlace): void {
    this.open(place);
    this.onMove(this.place, true);
  }

  #search(question: 'fromHere' | 'anywhere'): void {
    this.tell('Searching …');
    this.#stop.hidden = false;
    this.#searcher.ask(question, this.place, (reply) => {
      if ('steps' in reply)
        this.#notice.textContent = `Searching: ${groupedCount(reply.steps, 'step')} …`;
      else if ('error' in reply) this.tell(`The search failed: ${reply.error}`);
      else {
        if (reply.answer.place) this.#go(reply.answer.place);
        this.tell(reply.answer.words);
      }
    });
  }
}

function handleOf({ from, to, round }: MessageSlot): MessageHandle {
  return { kind: 'message', process: from, to, round };
}

function slotOf({ process, to, round }: MessageHandle): MessageSlot {
  return { from: process, to, round };
}
