/** Thrown for a figure that would take too long to lay out, or that TeX or Mermaid would reject. */
export class FigureTooLarge extends RangeError {
  constructor(
    message: string,
    readonly hint: string,
  ) {
    super(message);
  }
}
