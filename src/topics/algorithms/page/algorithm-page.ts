import type { Handle } from '../../../draw/board/board.js';
import { handleOf, slotOf } from '../../../draw/board/board.js';
import { each, fill, h, set } from '../../../explorer/browser/dom.js';
import { arrowKeys, listenTo } from '../../../explorer/browser/keys.js';
import { button } from '../../../explorer/browser/widgets/controls.js';
import { Drawing } from '../../../explorer/browser/widgets/drawing.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { failuresName, isByzantine } from '../../../model/failures/adversary.js';
import { crashRound } from '../../../model/failures/delivery.js';
import { withMessageToggled, withNextInput } from '../../../model/failures/edits.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { formatNamed } from '../../../model/notation/notation.js';
import { count } from '../../../support/text/count.js';
import { DEFAULT_NAMES, type Names } from '../../../support/text/names.js';
import { settingOf } from '../algorithm/setting.js';
import { runCommand } from '../report/refute/reproduce.js';
import { BoardFrame } from './board-frame.js';
import { fitsOnBoard } from './board-size.js';
import { ByzantineControls } from './byzantine-controls.js';
import { failedRun } from './failed-run.js';
import { withOnlyForgeries } from './forgeries.js';
import { type AlgorithmSubject, inModel, type RunPlace, readRun } from './place.js';
import { RoundTable } from './round-table.js';
import { runBoard } from './run-board.js';
import type { AlgorithmRunner, AnswerSource } from './runner.js';
import { SearchControls } from './search-controls.js';
import type { ShownRun } from './shown-run.js';
import { ValenceLine } from './valence-line.js';

const INSTRUCTIONS: Readonly<Record<string, string>> = {
  byzantine:
    'Pick the Byzantine processes, then click their messages to change them. You can also ' +
    'choose from the menus in the table, or type any message into the execution.',
  'clean-crash':
    'Click a message to crash or revive its sender, or an input to change it. A crash loses ' +
    'all messages of the round.',
};
const DEFAULT_INSTRUCTIONS = 'Click a message to drop or deliver it, or an input to change it.';
const RECORDED_INSTRUCTIONS =
  'This execution is a recording. You can step through it, but not change it.';
const NOT_TRACED = 'This execution is too large to show its messages and states round by round.';

/**
 * Shows an algorithm in one execution. The reader can edit it, unless it is a recording.
 *
 * Call `open` to show the first execution. The board is the clickable space-time diagram, and a
 * handle is an input or a message on it. A place is an execution, the round on display, and the
 * coin (the fixed random value) of a randomised algorithm.
 */
export class AlgorithmPage {
  readonly element: HTMLElement;
  /** Runs the algorithm in the background. Undefined for a recording. */
  readonly #runner: AlgorithmRunner | undefined;
  readonly #search: SearchControls | undefined;
  readonly #valence: ValenceLine | undefined;
  readonly #byzantine: ByzantineControls | undefined;
  readonly #names: Names;
  /** The notation that the reader types has numbered processes, whatever their names are. */
  readonly #numbering: Names;
  readonly #table: RoundTable;
  readonly #board = new BoardFrame((handle) => this.#onBoardClick(handle));
  /** Takes the place of the board if the execution is too large for it. */
  readonly #excerpt = new Drawing();
  readonly #title = h('h1');
  readonly #verdict = h('div', { class: 'outcome', role: 'status' });
  readonly #notice = h('p', { class: 'notice', role: 'status' });
  readonly #round = h('h2', { 'aria-live': 'polite' });
  readonly #command = h('code');
  readonly #notation: HTMLInputElement = h('input', {
    spellcheck: 'false',
    onchange: () => this.#edit(readRun(this.#notation.value, this.subject.model, this.#numbering)),
  });
  /** What the algorithm does in this execution. Undefined while the runner is working on it. */
  #shown: ShownRun | undefined;

  /** `onMove` is called with the reader's new position, and whether the execution was edited. */
  constructor(
    readonly subject: AlgorithmSubject,
    readonly source: AnswerSource,
    public place: RunPlace,
    tools: readonly HTMLElement[],
    readonly onMove: (place: RunPlace, isEdit: boolean) => void,
  ) {
    const { model } = subject;
    this.#names = subject.names ?? DEFAULT_NAMES;
    this.#numbering = { first: this.#names.first };
    const edit = (execution: Execution) => this.#edit(execution);
    if ('newRunner' in source) {
      const { newRunner } = source;
      this.#runner = newRunner();
      this.#search = new SearchControls(newRunner(), {
        place: () => this.place,
        go: (found) => this.#go(found),
        say: (words) => fill(this.#notice, words),
      });
      if (isByzantine(model))
        this.#byzantine = new ByzantineControls(model, this.#names, newRunner(), edit, () =>
          this.#drawRound(),
        );
      else this.#valence = new ValenceLine(newRunner(), this.#names);
    }
    this.#notation.readOnly = !this.#runner;
    this.#table = new RoundTable(model, this.#names, this.#runner && edit, this.#byzantine);
    const condition = failuresOf(model).condition(model.f);
    const size = `${count(model.rounds, 'round')} with n=${count(model.n, 'process')}`;
    const header = h(
      'header',
      { class: 'row' },
      h('div', {}, this.#title, h('p', {}, `${size}; ${condition}`)),
      h('nav', { class: 'row' }, tools),
    );
    this.element = h('div', { class: 'algorithm' }, header, this.#main());
    const keys = arrowKeys((by) => this.#step(by));
    listenTo(this.element, keys);
  }

  /** The board comes right after the verdict, so that a phone shows both without scrolling. */
  #main(): HTMLElement {
    const { model, preface, recording } = this.subject;
    const how = this.#runner
      ? (INSTRUCTIONS[failuresName(model)] ?? DEFAULT_INSTRUCTIONS)
      : RECORDED_INSTRUCTIONS;
    const controls = h(
      'div',
      { class: 'row' },
      button('←', 'Previous round (←)', () => this.#step(-1)),
      this.#round,
      button('→', 'Next round (→)', () => this.#step(1)),
      this.#search?.elements,
      this.#notice,
    );
    const notes = recording?.diagram.notes ?? [];
    const board = fitsOnBoard(model)
      ? [this.#board.element, this.#board.legend]
      : [this.#excerpt.element, notes.map((note) => h('p', { class: 'how' }, `Note: ${note}.`))];
    const steps = [
      controls,
      model.rounds > 0 ? h('p', { class: 'how' }, how) : undefined,
      this.#byzantine?.element,
      this.#valence?.element,
      h('section', { 'aria-label': 'This round', tabindex: 0 }, this.#table.element),
      this.#table.legend,
    ];
    return h(
      'main',
      {},
      preface.map((it) => h('p', { class: 'preface' }, it)),
      this.#verdict,
      model.rounds > 0 ? board : undefined,
      recording?.trace.length === 0 ? h('p', { class: 'how' }, NOT_TRACED) : steps,
      h('label', { class: 'row' }, 'Execution', this.#notation),
      h('p', { class: 'how' }, 'To reproduce this execution, share the URL or run ', this.#command),
    );
  }

  /**
   * Shows the execution at `given`. With 'violation', it opens on the round that causes a
   * violation, if there is one, instead of `given.round`.
   */
  open(given: RunPlace, opensOn: 'round' | 'violation' = 'round'): void {
    const { execution } = given;
    const place = this.#byzantine
      ? { ...given, execution: withOnlyForgeries(execution, this.subject.model) }
      : given;
    this.place = place;
    this.#shown = undefined;
    this.showNotice('');
    this.#notation.value = formatNamed(place.execution, this.#numbering);
    const show = (shown: ShownRun): void => {
      if (opensOn === 'violation' && shown.violation)
        this.place = { ...this.place, round: shown.violation.round };
      this.#show(shown);
    };
    set(this.element, 'aria-busy', 'true');
    this.#runner?.ask('run', place, (reply) => {
      // A reply with `steps` only reports progress.
      if (!('steps' in reply)) show('answer' in reply ? reply.answer : this.#failed(reply.error));
    });
    this.#valence?.reset();
    this.#byzantine?.open(place);
    if ('recording' in this.source) show(this.source.recording);
  }

  /** Shows a notice next to the buttons, and stops any running search. */
  showNotice(words: string): void {
    this.#search?.stop();
    this.#notice.textContent = words;
  }

  #failed(error: string): ShownRun {
    const { execution, coin, round } = this.place;
    const words = `The algorithm cannot run here: ${error}`;
    const { reference: name } = this.subject;
    return { name, coin, ...failedRun(this.subject, execution, { words, round }) };
  }

  #show(shown: ShownRun): void {
    const { name, coin, violation, sentences } = shown;
    const { reference, model, demands, python, hashSeed } = this.subject;
    this.#shown = shown;
    set(this.element, 'aria-busy', undefined);
    const heading = this.subject.title || (coin === undefined ? name : `${name}, coin ${coin}`);
    document.title = this.#title.textContent = heading;
    set(this.#verdict, 'data-holds', violation === undefined);
    fill(this.#verdict, each('p', sentences));
    this.#command.textContent = runCommand(
      reference,
      { execution: this.place.execution, setting: settingOf(demands, { model, coin, hashSeed }) },
      'posix',
      { python, first: this.#names.first },
    );
    this.#byzantine?.show(shown);
    this.#drawRound();
    this.#valence?.open(this.place);
  }

  #drawRound(): void {
    const shown = this.#shown;
    if (shown === undefined) return;
    const { model } = this.subject;
    const { execution, round } = this.place;
    const inputs = execution.inputs.map((_, process): Handle => ({ kind: 'input', process }));
    const sent = shown.sent.filter((it) => it.round < crashRound(execution, it.to));
    const messages = (this.#byzantine?.changeable() ?? sent).map(handleOf);
    const handles = this.#runner ? [...inputs, ...messages] : [];
    if (!fitsOnBoard(model)) this.#excerpt.show(shown.diagram, 'Space-time diagram');
    else if (model.rounds > 0)
      this.#board.show({
        ...runBoard(model, execution, shown),
        handles,
        round,
        names: this.#names,
      });
    this.#round.textContent = round === 0 ? 'Initial state' : `Round ${round} of ${model.rounds}`;
    const processes = shown.diagram.rows.map(({ process }) => process);
    this.#table.show(execution, shown.trace[round] ?? { round, steps: [] }, processes);
  }

  #step(by: number): void {
    const round = Math.max(0, Math.min(this.subject.model.rounds, this.place.round + by));
    this.place = { ...this.place, round };
    this.onMove(this.place, false);
    this.#drawRound();
    this.#valence?.show(round);
  }

  #onBoardClick(handle: Handle): void {
    const [{ execution }, { model }] = [this.place, this.subject];
    if (handle.kind === 'input') this.#edit(withNextInput(execution, handle.process, model));
    if (handle.kind !== 'message') return;
    const slot = slotOf(handle);
    const next = this.#byzantine?.cycled(slot) ?? withMessageToggled(execution, slot, model);
    this.#edit(next, handle.round);
  }

  /** Goes to an edited execution if the model allows it. A string says why the edit failed. */
  #edit(wanted: Execution | string, round = this.place.round): void {
    const execution =
      typeof wanted === 'string' ? wanted : inModel(wanted, this.subject.model, this.#names);
    if (typeof execution === 'string') this.showNotice(`Not possible: ${execution}.`);
    else this.#go({ ...this.place, execution, round });
  }

  #go(place: RunPlace): void {
    this.open(place);
    this.onMove(this.place, true);
  }
}
