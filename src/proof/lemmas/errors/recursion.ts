import type { LemmaUse, ProofLemma, Statement } from '../../../kernel/proof/proof.js';

/** The statements of a block and of all blocks in it. */
function statementsIn<Name>(block: readonly Statement<Name>[]): readonly Statement<Name>[] {
  return block.flatMap((statement) => {
    if (statement.kind === 'if')
      return [statement, ...statementsIn([...statement.then, ...statement.otherwise])];
    return 'body' in statement ? [statement, ...statementsIn(statement.body)] : [statement];
  });
}

/** Whether a lemma uses itself, but only from earlier rounds. */
export function runsForwards({ name, round, body }: ProofLemma<string>): boolean {
  const uses = statementsIn(body).filter(
    (statement): statement is LemmaUse<string> =>
      statement.kind === 'use' && statement.lemma === name,
  );
  return (
    uses.length > 0 && uses.every((use) => use.round.plus.includes(round) && use.round.constant < 0)
  );
}
