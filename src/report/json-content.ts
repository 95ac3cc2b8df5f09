import { jsonDocument } from '../support/text/json.js';
import { hasLongList, jsonChunks } from '../support/text/json-chunks.js';
import type { Content } from './answer.js';

/** An answer's data as a JSON document, which is streamed if it may be too long for a string. */
export function jsonContent(data: object): Content {
  if (!hasLongList(data)) {
    return jsonDocument(data);
  }
  return { task: { doing: 'written', unit: 'values' }, chunks: jsonChunks(data) };
}
