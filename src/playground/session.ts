import { packText, unpackText } from '../editor/packed-text.js';

/** A command line and the files available to it. A binary file is stored as a list of bytes. */
export interface Session {
  readonly line: string;
  readonly files: Readonly<Record<string, string | readonly number[]>>;
}

/** A named session to start from. */
export interface Example extends Session {
  readonly name: string;
}

/** The URL fragment that restores a session. */
export function formatSession({ line, files }: Session): string {
  return packText(JSON.stringify({ line, files }));
}

/** Parses the output of `formatSession`. Returns undefined for anything else. */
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
