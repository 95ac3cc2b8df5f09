import { EXIT } from '../../../commands/framework/host/host.js';
import { set } from '../../../explorer/browser/dom.js';
import type { FileRemark } from '../../../explorer/browser/editing/source-editor.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import { save, svgBlob } from '../../../explorer/browser/widgets/download.js';
import { commandLineFault, commandsOf } from '../../../scenario/command-line.js';
import type { PythonAssets } from '../../../topics/algorithms/isolation/browser/python-assets.js';
import { isPython } from '../../../topics/algorithms/isolation/load/modules.js';
import type { RunnerOffer } from '../../../topics/algorithms/page/runner.js';
import { newFiles } from '../files/written-files.js';
import { PlaygroundProgram, type ProgramInput } from '../program.js';
import type { Session } from '../session.js';
import { type Evaluation, evaluate } from './evaluate.js';
import { ExplorerDialog } from './explorer-dialog.js';
import { ResultPanel } from './result-panel.js';
import { StatusLine } from './status-line.js';

/** What the site's playground adds to run Python. */
export interface PythonSupport {
  download(onProgress: (bytes: number) => void): Promise<PythonAssets>;
  /** Runs the algorithm of the explorer's page that these commands write. */
  runners(input: ProgramInput, assets: PythonAssets): RunnerOffer;
}

/** What the page does with the parts of a result. */
export interface ResultActions {
  mark(remarks: readonly FileRemark[], goals?: Evaluation['goals']): void;
  /** Opens an algorithm that the reader wants to edit. */
  readonly open: (session: Session) => void;
  /** Adds the files that a session's command line has written to its document. */
  keep(session: Session, files: readonly (readonly [name: string, text: string])[]): void;
}

type Commands = ProgramInput['commands'];

const PYTHON_MEGABYTES = 16;

/** How long typing must pause, in milliseconds, before the name of an output counts as complete. */
const WRITING_PAUSE = 1000;

/** The virtual directory that contains the files. */
const FOLDER = '/playground/here';

/**
 * Runs a session, which is a command line with its files, and shows the progress and the result.
 * Starting a job stops the previous one.
 */
export class SessionRunner {
  readonly status = new StatusLine();
  readonly result: ResultPanel;
  readonly saveFigure = textButton(
    'Save figure',
    () => save('figure.svg', svgBlob(this.#figure!)),
    {
      hidden: true,
    },
  );
  readonly explorer = new ExplorerDialog();
  readonly #program = new PlaygroundProgram();
  /** Going back to a session, by switching tabs or by undoing, needs no second run. */
  readonly #results = new WeakMap<Session, Evaluation>();
  #pythonAssets: PythonAssets | undefined;
  #figure: string | undefined;
  #timer: number | undefined;
  /** Changes whenever a job is stopped, so that the job can tell after it has waited. */
  #job = 0;
  /** The result of the current job, while its diagram is still being drawn. */
  #undrawn: Evaluation | undefined;

  constructor(
    readonly python: PythonSupport | undefined,
    readonly actions: ResultActions,
  ) {
    this.result = new ResultPanel(actions.open);
  }

  /** Gives `next` the result of `session`, because they differ only in the files that it wrote. */
  carryOver(session: Session, next: Session): void {
    this.#results.set(next, this.#results.get(session)!);
  }

  /** Shows a session's result. If that needs a run, the run starts after `delay` milliseconds. */
  run(session: Session, delay = 0): void {
    this.#stop(session);
    const known = this.#results.get(session);
    if (known) {
      this.#show(known);
      return;
    }
    this.result.markOutdated();
    this.#showWorking('Working …', session);
    const writeAt = Date.now() + (delay > 0 ? WRITING_PAUSE : 0);
    this.#timer = window.setTimeout(() => void this.#evaluate(session, writeAt), delay);
  }

  /** Opens the page that the commands write. */
  async explore(session: Session, commands: Commands): Promise<void> {
    this.#stop(session);
    this.#showWorking('Opening …', session);
    const run = await this.#begin(session, commands);
    const page = await run?.(commands);
    if (page === undefined) return;
    if (page.exit !== EXIT.holds) return this.#show(page);
    const input = this.#input(session, commands);
    this.explorer.show(page.stdout, input.python && this.python?.runners(input, input.python));
    this.run(session);
  }

  /** A result with new files is held back until `writeAt`, so that typing leaves none behind. */
  async #evaluate(session: Session, writeAt: number): Promise<void> {
    const fault = commandLineFault(session.line);
    if (fault !== undefined) return this.#show(errorOf(fault));
    const commands = commandsOf(session.line);
    const run = await this.#begin(session, commands);
    if (run === undefined) return;
    for await (const result of evaluate(commands, run, this.result.width)) {
      this.#undrawn = result;
      // In Python, drawing takes another run, for which the verdict should not wait.
      if (usesPython(commands)) this.status.showDrawing(result);
    }

    const evaluation = this.#undrawn!;
    const files = newFiles(session, evaluation.written);
    const finish = (): void => {
      this.#results.set(session, evaluation);
      this.#show(evaluation);
      this.#stop(session);
      if (files.length > 0) this.actions.keep(session, files);
    };
    if (files.length === 0) return finish();
    this.#undrawn = undefined;
    this.#timer = window.setTimeout(finish, writeAt - Date.now());
  }

  /** Downloads Python when a job first needs it. Undefined if that fails or the job is stopped. */
  async #begin(
    session: Session,
    commands: Commands,
  ): Promise<((commands: Commands) => Promise<Evaluation>) | undefined> {
    const job = this.#job;
    if (this.python && !this.#pythonAssets && usesPython(commands)) {
      const onProgress = (bytes: number): void => {
        const done = `${Math.floor(bytes / 1e6)} of about ${PYTHON_MEGABYTES} MB`;
        if (job === this.#job) this.status.showProgress(`downloading Python once: ${done}`);
      };
      onProgress(0);
      try {
        this.#pythonAssets = await this.python.download(onProgress);
      } catch (error) {
        const reason = `Cannot download Python (${(error as Error).message}).`;
        if (job === this.#job) this.#show(errorOf(`${reason} Check your connection.`));
        return undefined;
      }
      if (job !== this.#job) return undefined;
    }
    if (this.#pythonAssets && usesPython(commands)) {
      const hasStarted = this.#pythonAssets.snapshots.size > 0;
      this.status.showProgress(hasStarted ? 'running Python' : 'starting and running Python');
    }
    const run = this.#program.begin((words) => this.status.showProgress(words));
    return (its) => run(this.#input(session, its));
  }

  #showWorking(words: string, session: Session): void {
    this.status.showWorking(words, () => {
      const result = this.#undrawn;
      this.#stop(session);
      if (result) return this.#show(result);
      this.status.showStopped(() => this.run(session));
      this.result.showStopped();
      this.actions.mark([]);
    });
    set(this.saveFigure, 'hidden', true);
  }

  #show(evaluation: Evaluation): void {
    this.status.showVerdict(evaluation);
    this.result.show(evaluation);
    this.#figure = evaluation.figure;
    set(this.saveFigure, 'hidden', this.#figure === undefined);
    this.actions.mark(evaluation.remarks ?? [], evaluation.goals);
  }

  /** Stops the job, and prepares for another run of a session like this one. */
  #stop({ line }: Session): void {
    this.#job++;
    this.#undrawn = undefined;
    clearTimeout(this.#timer);
    this.#program.stop(usesPython(commandsOf(line)) ? this.#pythonAssets : undefined);
  }

  #input(session: Session, commands: Commands): ProgramInput {
    const files = Object.entries(session.files).map(
      ([name, it]) =>
        [`${FOLDER}/${name}`, typeof it === 'string' ? it : Uint8Array.from(it)] as const,
    );
    const python = usesPython(commands) ? this.#pythonAssets : undefined;
    return { commands, files, folder: FOLDER, python };
  }
}

function usesPython(commands: Commands): boolean {
  return commands.flat().some(isPython);
}

function errorOf(message: string): Evaluation {
  return { exit: EXIT.invalid, verdict: 'error', stdout: '', stderr: `${message}\n` };
}
