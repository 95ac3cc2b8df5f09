import { decodeHTML } from 'entities/lib/decode.js';

export function isHtml(text: string): boolean {
  return /^\s*<(?:!doctype html|html|body|p|div|pre|span)[\s>]/i.test(text);
}

const SEPARATORS = [
  [/^\/?(?:br|p|div|pre|li|tr|h[1-6])$/, '\n'],
  [/^\/t[dh]$/, ' '],
] as const;
const UNSEEN = /^(?:style|script|title|del|s|strike)$/;

/** The lines of a text from an editor in a browser, without what is hidden or struck out. */
export function htmlText(html: string): string {
  const pieces: string[] = [];
  let unseen: string | undefined;
  for (const [piece, name] of html.matchAll(
    /<!--.*?(?:-->|$)|<([/!]?[a-z]\w*)\b[^<>]*>|<?[^<]*/gis,
  )) {
    const tag = name?.toLowerCase();
    if (unseen) unseen = tag === `/${unseen}` ? undefined : unseen;
    else if (tag === undefined) pieces.push(piece.startsWith('<!--') ? '' : decodeHTML(piece));
    else if (UNSEEN.test(tag)) unseen = tag;
    else pieces.push(SEPARATORS.find(([tags]) => tags.test(tag))?.[1] ?? '');
  }
  const lines = pieces.join('').replaceAll('\u00a0', ' ').split('\n');
  return lines.flatMap((it) => (it.trim() === '' ? [] : `${it}\n`)).join('');
}
