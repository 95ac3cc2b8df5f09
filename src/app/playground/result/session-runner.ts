import { EXIT } from '../../../commands/framework/host/host.js';
import { set } from '../../../explorer/browser/dom.js';
import type { FileRemark } from '../../../explorer/browser/editing/source-editor.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import { save, svgBlob } from '../../../explorer/browser/widgets/download.js';
import { commandLineFault, commandsOf } from '../../../scenario/command-line.js';
import {
  isPython,
  type PythonAssets,
  type RunnerOffer,
} from '../../../topics/algorithms/playground-page.js';
import type { RunState } from '../link/link.js';
import { teachingCommandIn } from '../link/secret-files.js';
import { PlaygroundProgram, type ProgramInput, type ProgramReport } from '../program.js';
import type { Session } from '../session.js';
import type { SubjectCommands } from './drawing.js';
import { type Evaluation, evaluate, figureOf } from './evaluate.js';
import { ExplorerDialog } from './explorer-dialog.js';
import { commandsFor, focusOn } from './focus.js';
import { type DownloadFile, ResultPanel } from './result-panel.js';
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
  /** Reports that the command line is reading one of the document's files. */
  read(name: string): void;
  /** Reports that a result is on the screen. It may have files to add to the document. */
  shown(evaluation: Evaluation): void;
  /** Whether the document has the files that the command line has written. */
  isSaved(evaluation: Evaluation): boolean;
  readonly download: DownloadFile;
}

type Commands = ProgramInput['commands'];

const PREVIEW = 'This is a preview. Its files are not stored in this document yet.\n';

const PYTHON_MEGABYTES = 16;

/** How long `settled` waits for a result, in milliseconds. Browsers soon refuse the clipboard. */
const MAX_WAIT = 2000;
const POLL_INTERVAL = 50;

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
  /** The session that was run last, and its result once that is on the screen. */
  #session: Session = { line: '', files: {} };
  #evaluation: Evaluation | undefined;
  #state: RunState = { phase: 'pending', reads: [] };
  /** The file on the screen. */
  #file: string | undefined;

  constructor(
    readonly python: PythonSupport | undefined,
    readonly subjects: SubjectCommands,
    readonly actions: ResultActions,
  ) {
    this.result = new ResultPanel(actions.open, actions.download);
  }

  /** The current result. Undefined while there is none on the screen. */
  get evaluation(): Evaluation | undefined {
    return this.#evaluation;
  }

  /** Gives `next` the current result, because it only adds the files that were written. */
  carryOver(next: Session): void {
    if (this.#evaluation) this.#results.set(next, this.#evaluation);
  }

  /** Shows a session's result. If that needs a run, the run starts after `delay` milliseconds. */
  run(session: Session, delay = 0): void {
    this.#stop(session);
    this.#session = session;
    this.#state = { phase: 'pending', reads: [] };
    const known = this.#results.get(session);
    if (known) {
      this.#finish(known);
      return;
    }
    this.result.markOutdated();
    this.#showWorking('Working …', session);
    this.#timer = window.setTimeout(() => void this.#evaluate(session), delay);
  }

  /** Names the file on the screen, which the next result is shown for. */
  setFile(file: string | undefined): void {
    this.#file = file;
  }

  /** Shows the current result again, after `setFile`. */
  refresh(): void {
    if (this.#evaluation) this.#show(this.#evaluation);
    else if (this.#undrawn) this.#showDrawing(this.#undrawn);
  }

  /** Waits briefly for the command line to finish, and returns how far it has come. */
  async settled(): Promise<RunState> {
    const deadline = Date.now() + MAX_WAIT;
    while (['pending', 'running'].includes(this.#state.phase) && Date.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL));
    }
    return this.#state;
  }

  /** Opens the page that the commands write. By default, it shows the session's subject. */
  async explore(session: Session, commands = this.#exploreCommands(session)): Promise<void> {
    if (commands === undefined) return;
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

  #exploreCommands({ line }: Session): Commands | undefined {
    return this.subjects.explore(commandsFor(this.#file, commandsOf(line), this.#evaluation));
  }

  async #evaluate(session: Session): Promise<void> {
    const fault = commandLineFault(session.line);
    if (fault !== undefined) return this.#finish({ ...errorOf(fault), hasUsageError: true });
    const commands = commandsOf(session.line);
    const run = await this.#begin(session, commands, (report) => this.#observe(report));
    if (run === undefined) return;

    for await (const result of evaluate(commands, run, this.subjects, this.result.width)) {
      this.#undrawn = { ...result, reads: this.#state.reads };
      this.#state = stateAfter(this.#undrawn);
      // In Python, drawing takes another run, for which the verdict should not wait.
      if (usesPython(commands)) this.#showDrawing(result);
    }

    const evaluation = this.#undrawn!;
    this.#results.set(session, evaluation);
    this.#stop(session);
    this.#finish(evaluation);
  }

  /** Follows the command line itself. The commands that draw its result do not count. */
  #observe(report: ProgramReport): void {
    if (this.#undrawn) return;
    const read = 'read' in report ? [report.read] : [];
    this.#state = { phase: 'running', reads: [...this.#state.reads, ...read] };
    for (const name of read) this.actions.read(name);
  }

  /** Adds the diagram of the file on the screen to a result that is about several files. */
  async #drawFile(evaluation: Evaluation): Promise<void> {
    const session = this.#session;
    const commands = commandsFor(this.#file, commandsOf(session.line), evaluation);
    this.#stop(session);
    if (!evaluation.fileResults?.has(this.#file ?? '')) return;

    const run = this.#program.begin(() => undefined);
    const runHere = (its: Commands): Promise<Evaluation> => run(this.#input(session, its));
    const drawn = await figureOf(commands, runHere, this.subjects, this.result.width);
    this.#stop(session);
    this.#showResult({ ...evaluation, ...drawn });
  }

  /** Downloads Python when a job first needs it. Undefined if that fails or the job is stopped. */
  async #begin(
    session: Session,
    commands: Commands,
    onReport?: (report: ProgramReport) => void,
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
    const run = this.#program.begin((report) => {
      if ('progress' in report) this.status.showProgress(report.progress);
      onReport?.(report);
    });
    return (its) => run(this.#input(session, its));
  }

  #showWorking(words: string, session: Session): void {
    this.#evaluation = undefined;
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

  #showDrawing(evaluation: Evaluation): void {
    this.status.showDrawing(focusOn(this.#file, this.#session, evaluation));
  }

  #finish(evaluation: Evaluation): void {
    this.#state = stateAfter(evaluation);
    this.#show(evaluation);
  }

  #show(evaluation: Evaluation): void {
    const focus = focusOn(this.#file, this.#session, evaluation);
    this.#evaluation = evaluation;
    this.status.showVerdict(focus);
    this.actions.mark(evaluation.remarks ?? [], focus.goals);
    if (evaluation.fileResults) void this.#drawFile(evaluation);
    this.#showResult(evaluation);
  }

  #showResult(evaluation: Evaluation): void {
    const { missing, subject } = focusOn(this.#file, this.#session, evaluation);
    // A report on several files names each of them itself.
    const heading = evaluation.fileResults ? undefined : subject;
    this.result.show({ ...evaluation, missing, stderr: this.#notesOf(evaluation) }, heading);
    this.#figure = evaluation.figure;
    set(this.saveFigure, 'hidden', this.#figure === undefined);
    this.actions.shown(evaluation);
  }

  /** `worksheet` and `grade` say what they have saved, which is only true once the page has. */
  #notesOf(evaluation: Evaluation): string {
    const { exit, stderr, written } = evaluation;
    const isTeaching = teachingCommandIn(this.#session.line) !== undefined;
    const hasWritten = exit !== EXIT.invalid && written !== undefined && written.size > 0;
    return isTeaching && hasWritten && !this.actions.isSaved(evaluation) ? PREVIEW : stderr;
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

function stateAfter({ hasUsageError, reads = [] }: Evaluation): RunState {
  return { phase: hasUsageError ? 'invalid' : 'finished', reads };
}

function usesPython(commands: Commands): boolean {
  return commands.flat().some(isPython);
}

function errorOf(message: string): Evaluation {
  return { exit: EXIT.invalid, verdict: 'error', stdout: '', stderr: `${message}\n` };
}
