import type { SimplicesAccepted } from '../../kernel/set-agreement/verdict.js';
import { count } from '../../text/count.js';
import { list } from '../../text/list.js';
import type { Answer } from '../answer.js';
import { acceptedAnswer } from '../chain/check-answer.js';
import { crashes } from '../chain/conclusion.js';

/** What accepted simplices prove. */
export function simplicesAnswer(file: string, verdict: SimplicesAccepted): Answer {
  const { claim, model, simplices, views } = verdict;
  const k = model.agreement;
  const values = list(Array.from({ length: k + 1 }, (_, value) => String(value)));
  const task = k === 1 ? 'consensus' : `${k}-set agreement`;
  const sentences = [
    `${count(simplices, 'simplex', 'simplices')} with ${count(views, 'view')}; ` +
      `each is an execution with ${k + 1} of its correct processes.`,
    'Say for each view what is decided there, one of the values that it knows of: an odd ' +
      `number of them decide all of ${values}, so at least one does.`,
    `So no algorithm solves ${task} among n=${model.n} processes in ` +
      `${count(model.rounds, 'round')} if ${crashes(model)}.`,
  ];
  const conclusion = sentences.join(' ');
  return acceptedAnswer(file, sentences, { claim, model, simplices, views, conclusion });
}
