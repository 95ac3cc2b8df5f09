import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const DIST = fileURLToPath(new URL('dist/', import.meta.url));

const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
};

/**
 * Serves the built site on a free port of localhost, for tests and benchmarks. `editPage` changes
 * each HTML page before it is sent.
 */
export async function serveSite(
  editPage = (html: string) => html,
): Promise<{ readonly home: string; close(): void }> {
  const server = createServer(({ url = '/' }, response) => {
    const file = fileOf(url);
    if (file === undefined) return void response.writeHead(404).end();
    const content = readFileSync(file);
    response
      .setHeader('Content-Type', TYPES[extname(file)] ?? 'text/plain')
      .end(extname(file) === '.html' ? editPage(content.toString()) : content);
  });
  await new Promise<void>((started) => server.listen(0, '127.0.0.1', started));
  const home = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  return { home, close: () => void server.close() };
}

/** What a static host sends for an address. */
export function fileOf(address: string): string | undefined {
  const path = join(DIST, decodeURIComponent(new URL(address, 'http://host').pathname));
  return [path, `${path}.html`, join(path, 'index.html')].find(
    (file) => extname(file) !== '' && existsSync(file),
  );
}
