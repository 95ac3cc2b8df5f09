/** Thrown for slides that would take too long to lay out, or that TeX could not compile. */
export class SlidesTooLarge extends RangeError {
  constructor(
    message: string,
    readonly hint: string,
  ) {
    super(message);
  }
}
