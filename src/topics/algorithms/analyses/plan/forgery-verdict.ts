/*
 * What a proof with Byzantine failures covers. It is unconditional only if the searches with whole
 * messages and with every single edit have passed, and nothing had to be left out of them. A whole
 * message is one that a correct process sends, and an edit changes it in one place.
 */

import type { Model } from '../../../../kernel/model/model.js';
import { grouped } from '../../../../support/text/count.js';
import type { Assumption } from '../../algorithm/assumption.js';
import { diagnose } from '../../algorithm/diagnose.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import type { EditCoverage, ForgeryScope } from '../../engine/search/forgeries/scope.js';
import type { StageAttempt } from '../stages/stage.js';

/** The forged messages that the attempts have covered together, and what they assume. */
export function forgeryVerdict(
  model: Model,
  widest: ForgeryScope,
  attempts: readonly StageAttempt[],
): { readonly forgeries: ForgeryScope; readonly assumptions: readonly Assumption[] } {
  const passed = attempts.flatMap(({ result }) => (result.kind === 'passed' ? result : []));
  const leftOut = passed.find((it) => it.forgeries?.leftOut)?.forgeries?.leftOut;
  const longer = attempts.find(({ result }) => result.example)?.result.example;
  const unbuildable = passed.find((it) => it.unbuildable)?.unbuildable;
  const edits = editsIn(attempts, longer !== undefined);
  const { opaqueField } = widest;
  const assumptions: readonly (Assumption | false | undefined)[] = [
    widest.forge !== adversaryOf(model).forging!.forge && {
      kind: 'own-messages',
      subject: 'own messages',
    },
    edits && edits.searched !== edits.total && unfinishedEditsAssumption(edits),
    longer !== undefined && {
      kind: 'vector-length',
      subject: 'the length of a list',
      detail: longer,
    },
    opaqueField !== undefined && { kind: 'opaque-signature', subject: opaqueField },
    unbuildable !== undefined && { kind: 'unbuildable', subject: 'a message', detail: unbuildable },
    leftOut && {
      kind: 'exception',
      subject: leftOut.call.function,
      detail: diagnose(leftOut).message,
    },
  ];
  return {
    forgeries: {
      ...widest,
      ...(edits && edits.total !== 0 && { edits }),
      ...(leftOut && { leftOut }),
    },
    assumptions: assumptions.flatMap((it) => it || []),
  };
}

/**
 * @param assumesLength whether the proof assumes that processes discard overlong lists, so that
 * `longer` edits do not count
 */
function editsIn(
  attempts: readonly StageAttempt[],
  assumesLength: boolean,
): EditCoverage | undefined {
  const counts = attempts.findLast(({ result }) => result.edits)?.result.edits;
  if (!counts) return undefined;
  const isCounted = (kind: string) => !(assumesLength && kind === 'longer');
  let [searched, sampled, total] = [0, 0, 0];
  for (const { stage, result } of attempts) {
    const batch = stage.kind === 'merged' && result.kind === 'passed' && stage.forgeries?.batch;
    if (!batch || !isCounted(batch.kind)) continue;
    if (batch.sampleWork === undefined) searched += counts.byKind[batch.kind];
    else sampled += result.sampledEdits ?? 0;
  }
  for (const [kind, count] of Object.entries(counts.byKind)) if (isCounted(kind)) total += count;
  return { searched, ...(sampled > 0 && { sampled }), ...(counts.isAll && { total }) };
}

function unfinishedEditsAssumption({ searched, sampled = 0, total }: EditCoverage): Assumption {
  const tried = grouped(searched + sampled);
  const some = total === undefined ? `${tried} of the` : `${tried} of ${grouped(total)}`;
  const detail = `${searched + sampled === total ? `all ${tried}` : some} edits`;
  return { kind: 'whole-messages', subject: 'edited messages', detail };
}
