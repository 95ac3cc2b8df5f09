/**
 * Data as an indented JSON document. A bigint becomes a string, so that no reader rounds it.
 * Characters that are invisible, or that change the order of the text around them, are escaped.
 */
export function jsonDocument(data: unknown): string {
  const text = JSON.stringify(data, (_, it) => (typeof it === 'bigint' ? String(it) : it), 2);
  return `${visibleJson(text)}\n`;
}

/** Serialises data with sorted keys, so that the result does not depend on field order. */
export function sortedJson(data: unknown): string {
  return JSON.stringify(data, (_, it: unknown) =>
    isRecord(it) ? Object.fromEntries(Object.entries(it).sort(([a], [b]) => (a < b ? -1 : 1))) : it,
  );
}

/**
 * Escapes invisible characters in JSON, and also `##vso[`, which a CI service treats as a command
 * wherever it appears.
 */
function visibleJson(json: string): string {
  return json.replace(INVISIBLE, escaped);
}

const INVISIBLE = /[\u007f-\u009f\u2028\u2029\p{Cf}]|(?<=#)#(?=\w*\[)/gu;

/** JSON escapes a character outside the Basic Multilingual Plane as a surrogate pair. */
function escaped(character: string): string {
  return Array.from(
    { length: character.length },
    (_, i) => `\\u${character.charCodeAt(i).toString(16).padStart(4, '0')}`,
  ).join('');
}

/** Represents an integer losslessly: as a number if it is a safe integer, otherwise as a string. */
export function exactNumber(count: number | bigint): number | string {
  return count <= Number.MAX_SAFE_INTEGER ? Number(count) : String(count);
}

/** Quotes user input in a message, however long it is and whatever it contains. */
export function quote(value: unknown): string {
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? 'nothing');
  return visibleJson(JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}…` : text));
}

/** The value in a JSON text, or undefined if the text is not JSON. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Whether a value is a JSON object, and so neither null nor an array. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
