import type { Value } from '../../../../../kernel/model/execution.js';
import type { Algorithm } from '../../algorithm.js';

/**
 * Consensus and broadcast with up to f ≤ n−2 lost messages per round. The processes flood the input
 * of p0, and decide it. Once k processes know it, it takes k lost messages to hide it from one
 * other process. So after the next round, all but at most ⌊f/k⌋ know it.
 */
export const followP0: Algorithm<Value | 'unknown', Value> = {
  name: 'follow p0',
  supportsSize: (n, f) => n === 1 || f <= n - 2 || 'f ≤ n−2',
  rounds(n, f) {
    let rounds = 0;
    for (let k = 1; k < n; k = n - Math.floor(f / k)) rounds++;
    return rounds;
  },
  init: (p, _n, _f, input) => (p === 0 ? input : 'unknown'),
  send: (value) => (value === 'unknown' ? undefined : value),
  receive: (value, _round, inbox) => inbox[0]?.message ?? value,
  decide: (value) => (value === 'unknown' ? undefined : value),
  showState: (value) => String(value),
};
