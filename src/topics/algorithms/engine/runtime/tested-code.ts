/** The part of a file that was tested. */
export interface TestedCode {
  /** The path or package name, as the caller wrote it. */
  readonly file: string;
  readonly kind: 'class' | 'function' | 'export';
  /** Missing if the module exports the algorithm's functions individually. */
  readonly name?: string;
  /** The other algorithms in the file, which were not tested. */
  readonly others: readonly string[];
}
