import { basename } from 'node:path';
import type { RingSubject } from '../../explorer/subject/subject.js';
import { statedProblem } from '../../model/problem/question.js';
import { windowsConclusion } from '../../proof/byzantine/explain.js';
import { judgedWindowsOf, ringOf } from '../byzantine.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import type { OrByzantine } from '../model/model-of.js';
import type { ProofPageOptions } from './proof-options.js';

/** The page for the proof that Byzantine agreement needs n > 3f. @throws CommandError */
export async function ringSubject(
  context: Context,
  options: OrByzantine<ProofPageOptions>,
  file?: InputFile,
): Promise<RingSubject> {
  const checked = await judgedWindowsOf(context, options, file);
  const { proof, fault } = checked;
  const ring = ringOf(checked, file?.name, { first: options.firstProcess });
  const theorem = windowsConclusion(proof, statedProblem(options.question)).at(-1);
  const verdict = fault
    ? ({ tone: 'bad', words: `Rejected: ${fault.message}.` } as const)
    : ({ tone: 'good', words: `Accepted. ${theorem}` } as const);
  const titles = ['Run all doubles together', ...ring.windows.map((it) => it.title)];
  const steps = titles.map((words) => ({ words }));
  const name = file ? basename(file.name) : 'lying';
  return { kind: 'ring', file: name, title: ring.title, verdict, diagnostic: fault, ring, steps };
}
