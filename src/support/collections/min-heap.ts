/** A binary heap, which returns its items in the order of `isBefore`. */
export class MinHeap<Item> {
  readonly #items: Item[] = [];

  constructor(readonly isBefore: (a: Item, b: Item) => boolean) {}

  push(item: Item): void {
    const items = this.#items;
    let at = items.length;
    for (; at > 0 && this.isBefore(item, items[(at - 1) >> 1]!); at = (at - 1) >> 1)
      items[at] = items[(at - 1) >> 1]!;
    items[at] = item;
  }

  pop(): Item | undefined {
    const items = this.#items;
    const [first] = items;
    const last = items.pop()!;
    let at = 0;
    for (let child = 1; child < items.length; child = 2 * at + 1) {
      if (child + 1 < items.length && this.isBefore(items[child + 1]!, items[child]!)) child++;
      if (!this.isBefore(items[child]!, last)) break;
      items[at] = items[child]!;
      at = child;
    }
    if (items.length > 0) items[at] = last;
    return first;
  }
}
