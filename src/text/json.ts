/**
 * Data as an indented JSON document. A bigint becomes a string, so that no reader rounds it.
 * Characters that are invisible, or that change the order of the text around them, are escaped.
 */
export function jsonDocument(data: object): string {
  const text = JSON.stringify(data, (_, it) => (typeof it === 'bigint' ? String(it) : it), 2);
  return `${visibleJson(text)}\n`;
}

/** Data as JSON that does not depend on the order in which an object has its fields. */
export function sortedJson(data: unknown): string {
  return JSON.stringify(data, (_, it: unknown) =>
    typeof it === 'object' && it !== null && !Array.isArray(it)
      ? Object.fromEntries(Object.entries(it).sort(([a], [b]) => (a < b ? -1 : 1)))
      : it,
  );
}

/**
 * JSON, with escapes for characters that are not visible but may stand in a string, and
 * for `##vso[`, which a CI service obeys wherever it stands.
 */
function visibleJson(json: string): string {
  return json.replace(INVISIBLE, escaped);
}

const INVISIBLE = /[\u007f-\u009f\u2028\u2029\p{Cf}]|(?<=#)#(?=\w*\[)/gu;

/** Beyond the first 65,536 characters JSON writes two numbers for one. */
function escaped(character: string): string {
  return Array.from(
    { length: character.length },
    (_, i) => `\\u${character.charCodeAt(i).toString(16).padStart(4, '0')}`,
  ).join('');
}

/**
 * The same document in pieces, for data of which one list does not fit into memory: `items` become
 * the last member, `key`.
 */
export function* jsonPieces(data: object, key: string, items: Iterable<object>): Generator<string> {
  yield `${jsonDocument(data).slice(0, -'\n}\n'.length)},\n  "${key}": [`;
  let before = '\n';
  for (const item of items) {
    yield before + jsonDocument(item).trimEnd().replace(/^/gm, '    ');
    before = ',\n';
  }
  yield '\n  ]\n}\n';
}

/**
 * A whole number as JSON carries it without loss: as a number while every reader keeps it exact,
 * beyond that as a string.
 */
export function exactNumber(count: number | bigint): number | string {
  return count <= Number.MAX_SAFE_INTEGER ? Number(count) : String(count);
}

/** Quotes user input in a message, however long it is and whatever it contains. */
export function quote(value: unknown): string {
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? 'nothing');
  return visibleJson(JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}…` : text));
}
