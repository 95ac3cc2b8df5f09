import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, beforeEach } from 'vitest';

export const DIST = fileURLToPath(new URL('../../tools/site/dist/', import.meta.url));

const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
};

/** Serves the site on localhost for the tests of a file, or skips them if it is not built. */
export function servedSite(): { readonly home: string } {
  const site = { home: '' };
  const server = createServer(({ url = '/' }, response) => {
    const file = fileOf(url);
    if (file === undefined) return void response.writeHead(404).end();
    response
      .setHeader('Content-Type', TYPES[extname(file)] ?? 'text/plain')
      .end(readFileSync(file));
  });
  beforeEach((context) => context.skip(!existsSync(DIST), 'the site is not built: npm run site'));
  beforeAll(async () => {
    await new Promise<void>((started) => server.listen(0, '127.0.0.1', started));
    site.home = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  });
  afterAll(() => void server.close());
  return site;
}

/** What a static host sends for an address. */
export function fileOf(address: string): string | undefined {
  const path = join(DIST, decodeURIComponent(new URL(address, 'http://host').pathname));
  return [path, `${path}.html`, join(path, 'index.html')].find(
    (file) => extname(file) !== '' && existsSync(file),
  );
}
