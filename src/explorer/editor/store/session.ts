/** A command line and the files available to it. A binary file is stored as a list of bytes. */
export interface Session {
  readonly line: string;
  readonly files: Readonly<Record<string, string | readonly number[]>>;
}

/** A version of a stored document, with the playground's marks. */
export interface MarkedSession extends Session {
  /** The IDs of the files that no link may hold. The explorer and release 3.0.0 store none. */
  readonly secretIds?: readonly string[];
}

/** Whether a file may be secret. Without marks, any second file may be an assignment. */
export function mayHaveSecrets({ files, secretIds }: MarkedSession): boolean {
  return secretIds === undefined ? Object.keys(files).length > 1 : secretIds.length > 0;
}

/** Checks that parsed JSON is a session. */
export function sessionIn(value: unknown): Session | undefined {
  const { line, files = {} } = (value ?? {}) as Partial<Session>;
  if (typeof line !== 'string' || typeof files !== 'object' || files === null) return undefined;
  const isWhole = Object.values(files).every((it) => typeof it === 'string' || Array.isArray(it));
  return isWhole ? { line, files } : undefined;
}

export function isSameSession(a: Session, b: Session): boolean {
  return a.line === b.line && JSON.stringify(a.files) === JSON.stringify(b.files);
}
