/**
 * How an execution relates to the one before. Similar: the witness sees the same in both.
 * Different: the named process sees a difference, or, if none is named, all correct ones. Asked:
 * there is room to write the witness down. Connected: a chain of links leads there.
 */
export type DrawnRelation =
  | {
      readonly kind: 'similar' | 'different' | 'connected';
      readonly witness: number | undefined;
      /** What the witness is called, if not p0, p1 … */
      readonly name?: string | undefined;
    }
  | { readonly kind: 'asked' };

const SIGNS = { similar: '~', different: '≁', connected: '≈' } as const;

/** The sign between two executions, and the process below it. */
export function signOf(relation: DrawnRelation): {
  readonly sign: '~' | '≁' | '≈';
  readonly witness: string;
} {
  if (relation.kind === 'asked') return { sign: '~', witness: 'p_' };
  return {
    sign: SIGNS[relation.kind],
    witness: relation.witness === undefined ? '' : (relation.name ?? `p${relation.witness}`),
  };
}
