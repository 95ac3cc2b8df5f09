import type { Model } from '../../../../kernel/model/model.js';
import { allPropose } from '../../../../model/failures/omissions.js';
import { TextWriter } from '../../../../proof/write/text-writer.js';
import { stepsFrom } from '../../../../similarity/chain/chain.js';
import { constructedChain } from '../../../../similarity/generate/construction.js';
import { processName } from '../../../../support/text/names.js';

/** The beginning of a chain file: the model, and the first link of its proof if there is one. */
export function chainStarter(model: Model, first = 0): string {
  const chain = constructedChain(model);
  const [start, next] = chain ? stepsFrom(chain) : [];
  const writer = new TextWriter(first);
  writer.begin(model);
  const header = new TextDecoder().decode(writer.take());
  writer.execution(start?.execution ?? allPropose(model.n, 0), undefined, undefined);
  if (next) writer.execution(next.execution, next.witness, undefined);
  writer.end();
  const goal = model.problem
    ? 'validity forces the other decision'
    : `you reach ${'1'.repeat(model.n)} without failures`;
  const advice = chain
    ? `# Continue until ${goal}.`
    : '# The known proofs do not cover this model. "sameview solve" says whether it has one.';
  const witness = processName({ first }, 1);
  const explanation =
    '# One execution per line: an input for each process, and then the failures.\n' +
    `# "~${witness}" says that ${witness} has the same view as in the previous execution.\n`;
  return `${header}${explanation}${new TextDecoder().decode(writer.take())}${advice}\n`;
}
