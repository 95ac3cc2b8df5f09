/** A pattern for a time of day, optionally preceded by a date, and the blanks after it. */
export const TIME_OF_DAY: string =
  String.raw`\[?(?:\d{1,4}[-/.]\d\d?[-/.]\d{1,4}[T ]|[A-Z][a-z]{2} {1,2}\d\d? )?` +
  String.raw`\d\d?:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z| ?[+-]\d\d:?\d\d| UTC)?\]?[ \t]+`;
