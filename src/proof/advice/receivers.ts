import { others } from '../../model/notation/notation.js';
import { hasMoreWitnesses } from '../../similarity/link/deadline-witness.js';
import { list } from '../../support/text/list.js';
import type { RejectedChain } from '../check/checked-chain.js';
import { explainLinkFault, onlyInformer } from '../faults/explain-rejection.js';
import { type ChainFault, linkWithoutWitness } from '../faults/faults.js';
import { type FaultyDraft, replacing } from '../fix/draft.js';
import type { FaultCause } from './cause.js';
import { writtenCrashes } from './written-crashes.js';

/* Misunderstandings about the processes that miss a message. */

/** Adds to a link's cause that its witness is the one process whose message has changed. */
export function withReceiverAsWitness(
  cause: FaultCause | undefined,
  fault: ChainFault,
  { model, first }: RejectedChain,
): FaultCause | undefined {
  const link = fault.kind === 'rejected' ? fault.rejected.fault : undefined;
  if (link?.code !== 'link.view-differs' || !model || hasMoreWitnesses(model)) {
    return cause;
  }
  const informer = onlyInformer(link.standings);
  const change = informer?.difference?.cause;
  if (informer?.process !== link.witness || change?.kind !== 'only') {
    return cause;
  }

  const reason =
    `the witness cannot be p${link.witness + first}, because it is the process that misses ` +
    `p${change.sender + first}'s message`;
  const remedy = cause?.hint ?? explainLinkFault(link, model, first).hint;
  return { ...cause, hint: `${reason}; ${remedy}`, reason, isAlwaysNamed: true };
}

/** The list after `-` names only the next receiver, and so gives the earlier ones their message. */
export function forgottenReceiverCause(draft: FaultyDraft): FaultCause | undefined {
  const { fault, model, terms, failing, at, checked } = draft;
  const link = linkWithoutWitness(fault);
  const term = terms[failing];
  if (!link || !term || at.variables) {
    return undefined;
  }

  for (const { span, process, sign } of writtenCrashes(term)) {
    const sender = Number(process.text) - checked.first;
    const old = link.before.crashes.find((crash) => crash.process === sender);
    const now = link.after.crashes.find((crash) => crash.process === sender);
    if (sign?.text !== '-' || !old || !now || old.round !== now.round) {
      continue;
    }

    const missedBefore = others(old.reaches, sender, model.n);
    const missed = others(now.reaches, sender, model.n);
    const isOnlyNew = missed.length === 1 && !missed.some((q) => missedBefore.includes(q));
    if (isOnlyNew && missedBefore.length > 0) {
      const names = missedBefore.map((receiver) => `p${receiver + checked.first}`);
      const meant = [span.typed, ...names].join(',');
      const hint =
        'a crash lists every process that it misses, so this link also delivers the message to ' +
        `${list(names, 'and')} again; to remove one more message, write "${meant}"`;
      return { hint, edits: [replacing(span, meant)], isSecondChoice: true };
    }
  }
  return undefined;
}
