import type { Algorithm } from '../../refute/algorithm/algorithm.js';
import { guardedExternal } from '../../refute/algorithm/guarded.js';
import { quote } from '../../text/json.js';
import { ExecSession } from './exec-session.js';
import { ViewCache } from './exec-views.js';
import type { ExternalOptions } from './options.js';
import { LINE_TEXT, type PlayedProcess, roundCommand } from './protocol.js';

/**
 * Starts a program that speaks the line protocol, and presents it as an algorithm. A state is the
 * number of a view.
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
    byzantineMessages: (p, n, f, round) =>
      views
        .at(views.reset({ p, n, f, input: 0 }))
        .turn.byzantine.filter((it) => it.round === 'all' || it.round === round)
        .map((it) => it.message),
    messageText: LINE_TEXT,
    showState: (view) => views.at(view).turn.state ?? '(not printed)',
    showMessage: (message) => message,
  };
  return guardedExternal(algorithm, () => views.effects);
}
