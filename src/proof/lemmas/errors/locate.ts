import type { Path } from '../../../kernel/model/model.js';
import type { ProofLemma, Statement } from '../../../kernel/proof/proof.js';
import type { Position } from '../../../support/input/diagnostic.js';
import type { ReadProof } from '../format/result.js';

/** Where a part of a proof is written. */
interface PartLocation {
  readonly at: Position;
  /** The names of the processes in scope, in the order in which they are introduced. */
  readonly names: readonly string[];
  readonly isUndone: boolean;
}

/** Without a part, it locates the theorem. */
export type Locate = (part: Statement<number> | ProofLemma<number> | undefined) => PartLocation;

export function locator({ proof, at }: ReadProof): Locate {
  const parts = new Map<object | undefined, Omit<PartLocation, 'at'> & { readonly path: Path }>();
  const addBlock = (
    block: readonly Statement<number>[],
    outer: Path,
    names: readonly string[],
    isUndone: boolean,
  ): void => {
    for (const [i, statement] of block.entries()) {
      const path = [...outer, i];
      parts.set(statement, { path, names, isUndone });
      if (statement.kind === 'if')
        for (const branch of ['then', 'otherwise'] as const)
          addBlock(statement[branch], [...path, branch], names, isUndone);
      else if (statement.kind === 'undo')
        addBlock(statement.body, [...path, 'body'], names, !isUndone);
      else if ('body' in statement)
        addBlock(statement.body, [...path, 'body'], [...names, statement.name], isUndone);
    }
  };
  parts.set(undefined, { path: ['theorem'], names: [], isUndone: false });
  addBlock(proof.theorem, ['theorem'], [], false);
  for (const [i, lemma] of proof.lemmas.entries()) {
    parts.set(lemma, { path: ['lemmas', i], names: lemma.processes, isUndone: false });
    addBlock(lemma.body, ['lemmas', i, 'body'], lemma.processes, false);
  }
  return (part) => {
    const { path, ...scope } = parts.get(part)!;
    return { ...scope, at: at(path) };
  };
}
