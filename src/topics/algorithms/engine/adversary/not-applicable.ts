/**
 * An impossibility proof gives no counterexample for the algorithm, and `because` says why. The
 * kind is named after the usual reason: the algorithm takes more rounds than the lower bound
 * covers.
 */
export interface NotApplicable {
  readonly kind: 'too-slow';
  readonly because: string;
}
