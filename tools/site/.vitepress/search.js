/*
 * How the manual's search ranks sections. VitePress sends these functions to the browser as source
 * text, so they must not refer to anything outside themselves.
 */

/**
 * Splits a text into words. A name such as `link.view-differs` and its part `view-differs` also
 * become terms of their own. These start with `#`, so that no plain word is a prefix of them.
 */
const tokenize = (text) => {
  const words = text.split(/[\s\p{P}]+/u);
  const names = [/[a-z]+\.[a-z][a-z-]*/g, /[a-z]+(?:-[a-z]+)+/g].flatMap(
    (pattern) => text.match(pattern) ?? [],
  );
  return [...words, ...names.map((name) => `#${name}`)];
};

/**
 * The weight of a term in the section at `url`. Diagnostics repeat the field's words in their
 * headings, but a reader wants one only after seeing its code. Otherwise, the main uses come first.
 */
const boostDocument = (url, term, { title }) => {
  if (term.startsWith('#') && title.includes(term.slice(1))) return 4;
  if (/\/diagnostics\b/.test(url)) return 0.25;
  if (/\/(?:library|generated)\b/.test(url)) return 0.5;
  if (/\/(?:more|theory|trust)\b/.test(url)) return 0.8;
  return url.includes('/docs/') ? 1.5 : 1;
};

/** In a short word, one wrong letter makes another word, as in "share" and "shard". */
const fuzzy = (term) => term.length > 5 && 0.2;

export const MINI_SEARCH = { options: { tokenize }, searchOptions: { boostDocument, fuzzy } };
