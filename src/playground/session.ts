import { packText, unpackText } from '../editor/packed-text.js';

/** A command line, and the files that it finds. A file that is not text is a list of bytes. */
export interface Session {
  readonly line: string;
  readonly files: Readonly<Record<string, string | readonly number[]>>;
}

/** One to begin with. */
export interface Example extends Session {
  readonly name: string;
}

/** The URL fragment that restores a session. */
export function formatSession({ line, files }: Session): string {
  return packText(JSON.stringify({ line, files }));
}

/** Reads what `formatSession` writes; undefined for everything else. */
export function parseSession(address: string): Session | undefined {
  try {
    const value = JSON.parse(unpackText(address) ?? '') as Partial<Session>;
    const { line, files = {} } = value;
    const contents = Object.values(files);
    const isWhole = contents.every((it) => typeof it === 'string' || Array.isArray(it));
    return typeof line === 'string' && isWhole ? { line, files } : undefined;
  } catch {
    return undefined;
  }
}
