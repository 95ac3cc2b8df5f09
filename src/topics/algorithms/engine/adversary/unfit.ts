/** A method or a proof does not suit the algorithm, so it says nothing about it. */
export interface Unfit {
  readonly kind: 'unfit';
  readonly reason: string;
}
