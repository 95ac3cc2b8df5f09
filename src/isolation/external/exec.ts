import type { Algorithm, ProblemParameters } from '../../refute/algorithm/algorithm.js';
import { guardedExternal } from '../../refute/algorithm/guarded.js';
import { type MessageStructure, setMessageStructure } from '../../refute/messages/structure.js';
import { quote } from '../../text/json.js';
import { ExecSession } from './exec-session.js';
import { ViewCache } from './exec-views.js';
import type { ExternalOptions } from './options.js';
import { forAnyProblem, type ProblemSetup } from './problem-setup.js';
import { LINE_TEXT, roundCommand } from './protocol.js';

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
  const { n, f } = options.size;
  // The greeting is read with the first turn, so that the program does not have to flush it.
  views.reset({ p: 0, n, f, input: 0 });
  const algorithm: Algorithm<number, string> = {
    name: quote(command),
    early: session.declares('early'),
    usesCoin: false,
    ...forAnyProblem((it) => setupOf(views, session.declares('problem') ? it : undefined)),
    send: (view, _round, to) => views.at(view).turn.messageTo(to),
    receive: (view, round, inbox) => views.after(view, round, roundCommand(round, inbox)),
    decide: (view) => views.at(view).turn.decision,
    messageText: LINE_TEXT,
    showState: (view) => views.at(view).turn.state ?? '(not printed)',
    showMessage: (message) => message,
  };
  setMessageStructure(LINE_TEXT, LINES);
  return guardedExternal(algorithm, () => views.effects);
}

/** A program's messages are opaque, so they can only be forged as a whole. */
const LINES: MessageStructure = {
  open: (line) => ({ kind: 'leaf', identity: String(line), text: LINE_TEXT.write(String(line)) }),
};

function setupOf(views: ViewCache, problem: ProblemParameters | undefined): ProblemSetup<number> {
  const firstTurn = (p: number, n: number, f: number) =>
    views.at(views.reset({ p, n, f, input: 0, problem })).turn;
  return {
    rounds(n, f) {
      const { rounds } = firstTurn(0, n, f);
      if (rounds !== undefined) return rounds;
      throw views.session.fail({
        code: 'algorithm.protocol',
        reason: 'the program did not say how many rounds it takes',
        hint: 'answer "reset" with a line such as "rounds 3"',
      });
    },
    init: (p, n, f, input) => views.reset({ p, n, f, input, problem }),
    ...(views.session.declares('byzantine') && {
      byzantineMessages: (p, n, f, round) =>
        firstTurn(p, n, f)
          .byzantine.filter((it) => it.round === 'all' || it.round === round)
          .map((it) => it.message),
    }),
  };
}
