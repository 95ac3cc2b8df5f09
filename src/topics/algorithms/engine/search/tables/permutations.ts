/**
 * All distinct permutations of a list of numbers, in lexicographic order (Knuth 7.2.1.2, algorithm
 * L). The array that it yields is reused.
 */
export function* permutationsOf(list: Int32Array): Generator<Int32Array> {
  const order = list.toSorted();
  do yield order;
  while (nextPermutation(order));
}

/** The number of lists that `permutationsOf` yields, which is a multinomial coefficient. */
export function countPermutations(list: Int32Array): number {
  const sorted = list.toSorted();
  let count = 1;
  for (let i = 1, equal = 1; i < sorted.length; i++) {
    equal = sorted[i] === sorted[i - 1] ? equal + 1 : 1;
    count = (count * (i + 1)) / equal;
  }
  return count;
}

/** Changes the list to its next permutation. Returns false if it is the last one. */
function nextPermutation(order: Int32Array): boolean {
  let low = order.length - 2;
  while (low >= 0 && order[low]! >= order[low + 1]!) low--;
  if (low < 0) return false;
  let high = order.length - 1;
  while (order[high]! <= order[low]!) high--;
  swap(order, low, high);
  for (let i = low + 1, k = order.length - 1; i < k; i++, k--) swap(order, i, k);
  return true;
}

function swap(order: Int32Array, i: number, k: number): void {
  const first = order[i]!;
  order[i] = order[k]!;
  order[k] = first;
}
