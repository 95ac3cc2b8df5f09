import { once } from '../../../../support/collections/lazy.js';
import { quote } from '../../../../support/text/json.js';
import type { Algorithm, ProblemParameters } from '../../algorithm/algorithm.js';
import type { MessageStructure } from '../../algorithm/messages/structure.js';
import { guardedExternal } from '../../engine/runtime/guarded.js';
import { COST } from '../../engine/runtime/work-meter.js';
import { ExecSession } from './exec-session.js';
import { ViewCache } from './exec-views.js';
import type { ExternalOptions } from './options.js';
import { forAnyProblem, type ProblemSetup } from './problem-setup.js';
import { LINE_TEXT, type PlayedProcess, roundCommand } from './protocol.js';

/** In a single execution, this many processes get their own instance of the program. */
const MAX_INSTANCES = 16;

/**
 * Starts a program that speaks the line protocol (`protocol.ts`), and presents it as an algorithm.
 * A state is the number of a view, which is the sequence of commands that a process has received
 * (`exec-views.ts`).
 * @throws AlgorithmFaultError
 */
export function loadProgram(
  command: string,
  directory: string,
  options: ExternalOptions,
): Algorithm {
  const start = (): ExecSession => new ExecSession(command, directory, options);
  const session = start();
  const views = new ViewCache(() => session, options.isSearch === true);
  // The greeting is read with the first turn, so that the program does not have to flush it.
  views.reset({ p: 0, ...options.size, input: 0 });
  const instances: ExecSession[] = [];
  const ownSession = ({ problem: _, ...process }: PlayedProcess): ExecSession => {
    const index = process.p % MAX_INSTANCES;
    if (instances[index]) return instances[index];
    const own = start();
    instances[index] = own;
    // A program's first command is a reset without a problem.
    if (session.declares('problem')) new ViewCache(() => own, false).reset(process);
    return own;
  };
  // A search plays thousands of processes, and starting a program may take seconds.
  const sessionOf = options.isSearch ? () => session : ownSession;
  const plain = once(() =>
    guardedExternal(adapterOf(command, session, new ViewCache(sessionOf, false)), {
      ...PROGRAM,
      states: 'histories',
      code: { kind: 'external', prepare: () => ({}) },
    }),
  );
  return guardedExternal(adapterOf(command, session, views), {
    ...PROGRAM,
    states: 'numbers',
    code: {
      kind: 'external',
      prepare: () => views.effects,
      // Unless views have been merged, those of the search are the plain ones.
      plain: {
        algorithm: () =>
          options.isSearch && views.effects.program === 'views' ? undefined : plain(),
        cost: { start: 500, call: 500 },
      },
    },
  });
}

function adapterOf(
  command: string,
  session: ExecSession,
  views: ViewCache,
): Algorithm<number, string> {
  return {
    name: quote(command),
    early: session.declares('early'),
    usesCoin: false,
    ...forAnyProblem((it) => setupOf(session, views, session.declares('problem') ? it : undefined)),
    send: (view, _round, to) => views.at(view).turn.messageTo(to),
    receive: (view, round, inbox) => views.after(view, round, roundCommand(round, inbox)),
    decide: (view) => views.at(view).turn.decision,
    messageText: LINE_TEXT,
    showState: (view) => views.at(view).turn.state ?? '(not printed)',
    showMessage: (message) => message,
  };
}

/** A program's messages are opaque, so they can only be forged as a whole. */
const OPAQUE_MESSAGES: MessageStructure = {
  open: (line) => ({ kind: 'leaf', identity: String(line), text: LINE_TEXT.write(String(line)) }),
};

const PROGRAM = { messages: OPAQUE_MESSAGES, callCost: COST.programCall };

function setupOf(
  session: ExecSession,
  views: ViewCache,
  problem: ProblemParameters | undefined,
): ProblemSetup<number> {
  const firstTurn = (p: number, n: number, f: number) =>
    views.at(views.reset({ p, n, f, input: 0, problem })).turn;
  return {
    rounds(n, f) {
      const { rounds } = firstTurn(0, n, f);
      if (rounds !== undefined) return rounds;
      throw session.fail({
        code: 'algorithm.protocol',
        reason: 'the program did not say how many rounds it takes',
        hint: 'answer "reset" with a line such as "rounds 3"',
      });
    },
    init: (p, n, f, input) => views.reset({ p, n, f, input, problem }),
    ...(session.declares('byzantine') && {
      byzantineMessages: (p, n, f, round) =>
        firstTurn(p, n, f)
          .byzantine.filter((it) => it.round === 'all' || it.round === round)
          .map((it) => it.message),
    }),
  };
}
