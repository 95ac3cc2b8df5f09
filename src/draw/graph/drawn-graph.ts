import type { GraphComponent } from '../../similarity/graph/component.js';

/**
 * The part of a similarity graph that is connected to α^0 or α^n, the failure-free executions with
 * all inputs 0 and all inputs 1. The graph joins executions in which some correct process has the
 * same view.
 */
export interface DrawnGraph {
  readonly kind: 'graph';
  readonly title: string;
  readonly caption: string;
  /** The component of α^0, with distances from α^0. */
  readonly component: GraphComponent;
  /** The names of the decisions in α^0 and in α^n. */
  readonly decisions: readonly [string, string];
  /** A shortest chain to α^n or, if there is none, α^n's component with distances from α^n. */
  readonly end:
    | { readonly kind: 'connected'; readonly chain: readonly ChainNode[] }
    | { readonly kind: 'disconnected'; readonly component: GraphComponent };
}

/** An execution of a chain. `witness` belongs to the link that leads to it. */
export interface ChainNode {
  readonly node: number;
  readonly execution: string;
  readonly witness: string | undefined;
}
