import type { Model } from '../../../kernel/model/model.js';

/** Whether a model's board is readable and clickable. If not, the page shows a recorded excerpt. */
export function fitsOnBoard({ n, rounds }: Model): boolean {
  return n <= 10 && rounds <= 60;
}
