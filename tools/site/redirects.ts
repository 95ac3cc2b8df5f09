import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

/** New places by old anchor. The empty anchor stands for a page that has been removed. */
type Moves = Readonly<Record<string, string>>;

/** What has moved, by old page. Pages are named from docs/, without their extension. */
export const MOVED: Readonly<Record<string, Moves>> = JSON.parse(
  readFileSync(new URL('moved-sections.json', import.meta.url), 'utf8'),
);

/**
 * The HTML that replaces a removed page, because a static host cannot redirect. An anchor that is
 * not listed is kept, unless the page has become a section of another one.
 */
export function redirectPage(page: string, moves: Moves): string {
  const urls = Object.fromEntries(
    Object.entries(moves).map(([anchor, place]) => [
      anchor,
      posix.relative(posix.dirname(page), place.replace(/(?=#)|$/, '.html')),
    ]),
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>This page has moved</title>
<script>
  const urls = new Map(${JSON.stringify(Object.entries(urls))});
  const page = urls.get('');
  const fallback = page.includes('#') ? page : page + location.hash;
  location.replace(urls.get(location.hash.slice(1)) ?? fallback);
</script>
<noscript><meta http-equiv="refresh" content="0; url=${urls['']}"></noscript>
<p>This page has <a href="${urls['']}">moved</a>.</p>
</html>
`;
}
