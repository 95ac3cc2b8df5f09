/** A proof cannot locate a failure of the algorithm. `because` gives the reason. */
export interface NotApplicable {
  readonly kind: 'too-slow';
  readonly because: string;
}
