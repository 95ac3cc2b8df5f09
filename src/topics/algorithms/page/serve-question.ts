import { DEFAULT_NAMES, type Names } from '../../../support/text/names.js';
import { type Algorithm, always, sometimes } from '../algorithm/algorithm.js';
import { bundled, bundledAlgorithm } from '../algorithm/bundled/bundled.js';
import { describe } from '../algorithm/describe.js';
import { diagnoseNamed } from '../algorithm/diagnose.js';
import { AlgorithmFaultError } from '../algorithm/fault.js';
import { guarded } from '../engine/runtime/guarded.js';
import { postToSupervisor } from '../isolation/browser/supervisor.js';
import { builtInModule } from '../isolation/load/built-in-modules.js';
import { algorithmIn } from '../isolation/load/choose-algorithm.js';
import { type ModuleFactory, runModules } from '../isolation/load/link.js';
import type { AlgorithmSubject } from './place.js';
import { QUESTIONS } from './questions.js';
import type { RunnerReply, RunnerRequest } from './runner.js';

/** The user's modules as functions. The runner prepends them to the worker's script. */
declare const MODULES: readonly ModuleFactory[];

const REPORT_EVERY_MS = 200;

/** A report is the number of steps so far. */
export const postReply = postToSupervisor<number, RunnerReply>();

/** Runs the algorithm in this worker, and posts the progress and the answer to the page. */
export function serveQuestion(request: RunnerRequest): void {
  postReply({ kind: 'alive' });
  postReply({ kind: 'answer', answer: replyTo(request, () => algorithmOf(request.subject)) });
}

/** Answers a question about the algorithm that `load` returns, and posts the progress. */
export function replyTo(request: RunnerRequest, load: () => Algorithm): RunnerReply {
  const { question, subject, place } = request;
  try {
    const work = QUESTIONS[question](guarded(load()), subject, place);
    let step = work.next();
    for (let [steps, reportedAt] = [0, Date.now()]; !step.done; steps++, step = work.next()) {
      if (Date.now() - reportedAt < REPORT_EVERY_MS) continue;
      reportedAt = Date.now();
      postReply({ kind: 'report', report: steps });
    }
    return { answer: step.value };
  } catch (error) {
    return errorReply(error, subject.names);
  }
}

export function errorReply(error: unknown, names: Names = DEFAULT_NAMES): RunnerReply {
  return {
    error:
      error instanceof AlgorithmFaultError
        ? diagnoseNamed(error.fault, names).message
        : describe(error),
  };
}

function algorithmOf({ reference, exported, modules }: AlgorithmSubject): Algorithm {
  if (modules[0] === undefined) return bundledAlgorithm(reference)!;
  const exports = runModules(modules, MODULES, (name) =>
    builtInModule(name, { always, sometimes, bundled }),
  );
  return algorithmIn(exports, exported, modules[0].file);
}
