import type { LemmaUse, ProofLemma, Statement } from '../../../kernel/proof/proof.js';

/** The uses of lemmas in a block, in any branch. */
export function usesIn<Name>(block: readonly Statement<Name>[]): readonly LemmaUse<Name>[] {
  return block.flatMap((statement) => {
    if (statement.kind === 'use') return statement;
    if (statement.kind === 'if') return usesIn([...statement.then, ...statement.otherwise]);
    return 'body' in statement ? usesIn(statement.body) : [];
  });
}

/** Whether a lemma uses itself, but only from earlier rounds. */
export function runsForwards({ name, round, body }: ProofLemma<string>): boolean {
  const uses = usesIn(body).filter(({ lemma }) => lemma === name);
  return (
    uses.length > 0 && uses.every((use) => use.round.plus.includes(round) && use.round.constant < 0)
  );
}
