/*
 * The file that this window shows of each document, so that a reload stays on it. It is not in the
 * URL, because a file may be named after a student.
 */

const PREFIX = 'sameview/shown/';

export function rememberFile(documentId: string, name: string): void {
  inStorage((storage) => storage.setItem(PREFIX + documentId, name));
}

export function rememberedFile(documentId: string): string | undefined {
  return inStorage((storage) => storage.getItem(PREFIX + documentId)) ?? undefined;
}

/** Returns undefined if the storage is blocked or full. */
function inStorage<Result>(use: (storage: Storage) => Result): Result | undefined {
  try {
    return use(sessionStorage);
  } catch (error) {
    if (error instanceof DOMException) return undefined;
    throw error;
  }
}
