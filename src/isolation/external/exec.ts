import type { Algorithm } from '../../refute/algorithm/algorithm.js';
import { guardedExternal } from '../../refute/algorithm/guarded.js';
import { quote } from '../../text/json.js';
import { ExecSession } from './exec-session.js';
import type { ExternalOptions } from './options.js';
import { type PlayedProcess, type ProgramTurn, resetCommand, roundCommand } from './protocol.js';

/** A process's view, as the commands that lead to it, and the program's answer to the last one. */
interface CachedView {
  readonly process: PlayedProcess;
  readonly before: CachedView | undefined;
  readonly command: string;
  readonly turn: ProgramTurn;
}

/**
 * Starts a program that speaks the line protocol, and presents it as an algorithm. A state is the
 * number of a view. The program cannot be copied, so it reaches a new view by replaying the old one.
 * @throws NoAnswer
 */
export function loadProgram(
  command: string,
  directory: string,
  options: ExternalOptions,
): Algorithm {
  const session = new ExecSession(command, directory, options);
  const views = new ViewCache(session, options.isSearch === true);
  const first = ({ n, f }: Pick<PlayedProcess, 'n' | 'f'>) =>
    views.at(views.reset({ p: 0, n, f, input: 0 })).turn;
  // The greeting is read with the first turn, so that the program does not have to flush it.
  first(options.size);
  const algorithm: Algorithm<number, string> = {
    name: quote(command),
    early: session.early,
    usesCoin: false,
    rounds(n, f) {
      const { rounds } = first({ n, f });
      if (rounds !== undefined) return rounds;
      throw session.fail({
        code: 'algorithm.protocol',
        reason: 'the program did not say how many rounds it takes',
        hint: 'answer "reset" with a line such as "rounds 3"',
      });
    },
    init: (p, n, f, input) => views.reset({ p, n, f, input }),
    send: (view, _round, to) => views.at(view).turn.messageTo(to),
    receive: (view, round, inbox) => views.after(view, round, roundCommand(round, inbox)),
    decide: (view) => views.at(view).turn.decision,
    showState: (view) => views.at(view).turn.state ?? '(not printed)',
    showMessage: (message) => message,
  };
  return guardedExternal(algorithm, () => views.effects);
}

class ViewCache {
  readonly #views: CachedView[] = [];
  /** View numbers, by the previous view's number and the command. */
  readonly #byCommand = new Map<string, number>();
  /** View numbers, by process, round and everything that the program printed. */
  readonly #byState = new Map<string, number>();
  /** Updated as soon as the program prints a state. */
  readonly effects: { program: 'views' | 'states' } = { program: 'views' };

  /** @param merges whether views with the same printed state count as one */
  constructor(
    readonly session: ExecSession,
    readonly merges: boolean,
  ) {}

  at(view: number): CachedView {
    return this.#views[view]!;
  }

  reset(process: PlayedProcess): number {
    const command = resetCommand(process);
    return (
      this.#byCommand.get(command) ?? this.#add(command, 0, { process, before: undefined, command })
    );
  }

  after(view: number, round: number, command: string): number {
    const [key, before] = [`${view} ${command}`, this.at(view)];
    return (
      this.#byCommand.get(key) ??
      this.#add(key, round, { process: before.process, before, command })
    );
  }

  #add(key: string, round: number, step: Omit<CachedView, 'turn'>): number {
    const turn = this.#play(step);
    const { p, n, f } = step.process;
    const state = this.merges && turn.state !== undefined && `${[p, n, f, round]} ${turn.text}`;
    const view =
      (state ? this.#byState.get(state) : undefined) ?? this.#views.push({ ...step, turn }) - 1;
    if (state) {
      this.#byState.set(state, view);
      this.effects.program = 'states';
    }
    this.#byCommand.set(key, view);
    return view;
  }

  /** Plays a view twice, and compares every turn with the earlier answer to the same commands. */
  #play({ process: { n }, before, command }: Omit<CachedView, 'turn'>): ProgramTurn {
    const past: CachedView[] = [];
    for (let it = before; it; it = it.before) past.unshift(it);
    this.session.write((past.map((it) => it.command).join('') + command).repeat(2));
    for (const it of past) this.#expect(it, n);
    const turn = this.session.readTurn(command, n);
    for (const it of [...past, { command, turn }]) this.#expect(it, n);
    return turn;
  }

  #expect({ command, turn }: Pick<CachedView, 'command' | 'turn'>, n: number): void {
    const { text } = this.session.readTurn(command, n);
    if (text === turn.text) return;
    const [then, now] = [turn.text.split('\n'), text.split('\n')];
    const i = then.findIndex((line, k) => line !== now[k]);
    const [was, is] = [then[i], now[i]].map((line) => quote((line || 'end').slice(0, 60)));
    throw this.session.fail({
      code: 'algorithm.side-effect',
      reason: `the program is not deterministic: it printed ${was} and later ${is} for the same view`,
      hint: 'clear all variables on "reset", and remove random numbers, clocks and memory addresses',
    });
  }
}
