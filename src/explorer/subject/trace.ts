import { traceConclusion } from '../../present/replication/trace-answer.js';
import { traceSlots } from '../../present/replication/trace-slots.js';
import type { RecordedTrace } from '../../replication/trace/recorded-trace.js';
import { sentence } from '../../words/sentence.js';
import { logFault, refused, type SubjectResult } from './result.js';
import type { AnnotatedRun } from './subject.js';

/** A log of replication as the subject of a page: a step for each event, up to a broken rule. */
export function traceSubject(trace: RecordedTrace, file: string): SubjectResult {
  const fault = logFault(trace.steps.length);
  if (fault !== undefined) return refused(fault);
  const { run, names } = trace.run;
  const { title, words, steps } = traceSlots(trace);
  const lengths = [names.map(() => 0), ...trace.steps.map(({ kept }) => kept)];
  return {
    kind: 'subject',
    subject: {
      kind: 'run',
      file,
      title,
      verdict: verdictOf(trace.verdict),
      run,
      steps: steps.map((it, i) => ({
        learned: [],
        ...it,
        kept: lengths[i] ?? lengths.at(-1)!,
        blamed: undefined,
      })),
      slotWords: words,
      names,
      remarks: [...(trace.raft ? [] : [GUESSED]), ...(trace.verdict.remarks ?? [])],
    },
  };
}

const GUESSED =
  'The log tells no messages: they are drawn from who promises, accepts and learns what. ' +
  'Lit is what has happened by now.';

function verdictOf(verdict: RecordedTrace['verdict']): AnnotatedRun['verdict'] {
  return verdict.kind === 'accepted'
    ? { tone: 'good', words: sentence(traceConclusion(verdict)[0]!) }
    : { tone: 'bad', words: `Line ${verdict.diagnostic.at?.line}: ${verdict.diagnostic.message}` };
}
