import { existsSync } from 'node:fs';
import { beforeAll, beforeEach } from 'vitest';
import { DIST, serveSite } from '../../tools/site/server.js';

/** Serves the site on localhost for the tests of a file, or skips them if it is not built. */
export function servedSite(editPage?: (html: string) => string): { readonly home: string } {
  const site = { home: '' };
  beforeEach((context) => context.skip(!existsSync(DIST), 'the site is not built: npm run site'));
  beforeAll(async () => {
    const { home, close } = await serveSite(editPage);
    site.home = home;
    return close;
  });
  return site;
}
