import { safeSnippet } from '../../algorithm/describe.js';
import type { ExecSession } from './exec-session.js';
import { type PlayedProcess, type ProgramTurn, quoteStart, resetCommand } from './protocol.js';

/*
 * An `--exec` program plays one process at a time: a reset command starts the process, and each
 * round command delivers its messages (`protocol.ts`). A view is therefore a sequence of commands,
 * and the program's answer to the last one, its turn, says what the process sends and decides.
 */

/** One way to reach a view: a command, sent in the previous view. */
interface ViewOrigin {
  readonly before: CachedView | undefined;
  readonly command: string;
}

/** A process's view, and the program's answer to the command that led to it. */
interface CachedView {
  readonly process: PlayedProcess;
  /** More than one if views with the same printed state were merged. */
  readonly origins: ViewOrigin[];
  readonly turn: ProgramTurn;
}

/** The commands from a reset to a view, each with the view that it must lead to. */
type ViewPath = readonly { readonly command: string; readonly view: CachedView }[];

/** Data that survives a reset builds up quickly, so only this many views are checked for it. */
const MAX_RESET_CHECKS = 256;

/**
 * Numbers a program's views. A program cannot be copied, so it usually reaches a new view by
 * replaying the previous one. Each replay is compared with the earlier answers.
 */
export class ViewCache {
  readonly #views: CachedView[] = [];
  /** View numbers, by the previous view's number and the command. */
  readonly #byCommand = new Map<string, number>();
  /** View numbers, by process, round and everything that the program printed. */
  readonly #byState = new Map<string, number>();
  /** The first view of each round, which had the least chance to see leftover data. */
  readonly #earliest: CachedView[] = [];
  /** The view that each instance has played last. It is out of date once `writes` has changed. */
  readonly #latest = new Map<ExecSession, { readonly view: CachedView; readonly writes: number }>();
  #seed = 1;
  /** Says what the search compares: whole views, or printed states once they are used to merge. */
  readonly effects: { program: 'views' | 'states' } = { program: 'views' };

  /**
   * @param sessionOf the instance of the program that plays a process
   * @param merges whether views with the same printed state count as one
   */
  constructor(
    readonly sessionOf: (process: PlayedProcess) => ExecSession,
    readonly merges: boolean,
  ) {}

  at(view: number): CachedView {
    return this.#views[view]!;
  }

  /** The number of a process's initial view. */
  reset(process: PlayedProcess): number {
    const command = resetCommand(process);
    return (
      this.#byCommand.get(command) ?? this.#add(command, 0, process, { before: undefined, command })
    );
  }

  /** The number of the view that a round command leads to from `view`. */
  after(view: number, round: number, command: string): number {
    const [key, before] = [`${view} ${command}`, this.at(view)];
    return this.#byCommand.get(key) ?? this.#add(key, round, before.process, { before, command });
  }

  /** Plays an uncached command. Its view gets a new number unless it merges with an earlier one. */
  #add(key: string, round: number, process: PlayedProcess, origin: ViewOrigin): number {
    const session = this.sessionOf(process);
    const played = this.#canContinue(session, round, origin)
      ? this.#continue(session, process, origin)
      : this.#playFromReset(session, round, process, origin);
    this.#latest.set(session, { view: played, writes: session.writes });
    // Only the greeting says whether resets need a `problem` line, so the very first reset has
    // none. It cannot be repeated later, because the program remembers the last problem.
    if (process.problem || !session.declares('problem')) this.#earliest[round] ??= played;
    const [{ p, n, f, problem }, { state, text }] = [process, played.turn];
    const place = [p, n, f, problem?.agreement, problem?.values, round];
    const stateKey = this.merges && state !== undefined && `${place} ${text}`;
    let view = stateKey ? this.#byState.get(stateKey) : undefined;
    if (view === undefined) view = this.#views.push(played) - 1;
    else this.at(view).origins.push(origin);
    if (stateKey) {
      this.#byState.set(stateKey, view);
      this.effects.program = 'states';
    }
    this.#byCommand.set(key, view);
    return view;
  }

  /**
   * Whether the instance is in the previous view, and need not replay it. It still does in rounds
   * 1, 2, 4, 8 and so on, which tests its determinism and takes linear time in total.
   */
  #canContinue(session: ExecSession, round: number, { before }: ViewOrigin): boolean {
    const latest = this.#latest.get(session);
    const isInPreviousView = latest?.view === before && latest?.writes === session.writes;
    return !this.merges && isInPreviousView && !Number.isInteger(Math.log2(round));
  }

  #continue(session: ExecSession, process: PlayedProcess, origin: ViewOrigin): CachedView {
    session.write(origin.command);
    return { process, origins: [origin], turn: session.readTurn(origin.command, process.n) };
  }

  /**
   * Plays a new view twice. Two spot checks share the round trip: an old view must not have
   * changed, and a merged view must behave like the one that stands for it.
   */
  #playFromReset(
    session: ExecSession,
    round: number,
    process: PlayedProcess,
    origin: ViewOrigin,
  ): CachedView {
    const { before, command } = origin;
    const past = pathTo(before);
    const earliest = this.#earliest[round];
    const checksReset =
      this.#byCommand.size < MAX_RESET_CHECKS &&
      earliest &&
      this.sessionOf(earliest.process) === session;
    const earliestPath = checksReset ? pathTo(earliest) : [];
    // A random path to `before`, which differs from `past` only if views were merged.
    const detour = pathTo(before, (count) => this.#random(count));
    const hasDetour = detour.some((it, i) => it.command !== past[i]!.command);
    const commands = [...past, origin, ...earliestPath, ...past, origin];
    if (hasDetour) commands.push(...detour, origin);
    session.write(commands.map((it) => it.command).join(''));

    this.#expectRepeated(session, past);
    const view = { process, origins: [origin], turn: session.readTurn(command, process.n) };
    this.#expectRepeated(session, [...earliestPath, ...past, { command, view }]);
    if (hasDetour) this.#expectMerged(session, [...detour, { command, view }]);
    return view;
  }

  #expectRepeated(session: ExecSession, path: ViewPath): void {
    const found = this.#firstDifference(session, path);
    if (found === undefined) return;
    throw session.fail({
      code: 'algorithm.side-effect',
      reason: `the program gave two answers to the same commands: ${found.answers}`,
      hint: 'clear all variables on "reset", and do not use random numbers, clocks or addresses',
    });
  }

  #expectMerged(session: ExecSession, path: ViewPath): void {
    const found = this.#firstDifference(session, path);
    if (found === undefined) return;
    const steps = path.slice(0, found.index + 1);
    const shown = [[...pathTo(steps.at(-2)?.view), steps.at(-1)!], steps].map((it) =>
      it.flatMap((step) => step.command.trimEnd().split('\n')).join(' | '),
    );
    throw session.fail({
      code: 'algorithm.side-effect',
      reason: `the printed state is incomplete, because equal states led to ${found.answers}`,
      hint: 'print every variable on the "state" line, or remove that line',
      details: [
        'Both command sequences print the same state before the last round (| is a line break):',
        ...shown.map((it) => `  ${safeSnippet(() => it, 400)}`),
      ],
    });
  }

  /** Reads the answers along a path, up to the first one that differs from the cached answer. */
  #firstDifference(
    session: ExecSession,
    path: ViewPath,
  ): { index: number; answers: string } | undefined {
    for (const [index, { command, view }] of path.entries()) {
      const { text } = session.readTurn(command, view.process.n);
      if (text === view.turn.text) continue;
      const [then, now] = [view.turn.text.split('\n'), text.split('\n')];
      const i = then.findIndex((line, k) => line !== now[k]);
      return {
        index,
        answers: [then[i], now[i]].map((it) => quoteStart(it || 'end')).join(' and '),
      };
    }
    return undefined;
  }

  /** A number below `count`. The sequence is fixed, so that a search is repeatable. */
  #random(count: number): number {
    this.#seed = (this.#seed * 48_271) % 2_147_483_647;
    return this.#seed % count;
  }
}

/** @param choose picks one of a view's origins; by default the one that was found first */
function pathTo(end: CachedView | undefined, choose = (_count: number) => 0): ViewPath {
  const path = [];
  for (let view = end; view; ) {
    const { before, command } = view.origins[choose(view.origins.length)]!;
    path.unshift({ command, view });
    view = before;
  }
  return path;
}
