import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { afterEach, describe, expect, test } from 'vitest';
import { htmlPage } from '../../../src/explorer/html.js';
import { servedSite } from '../../docs/served-site.js';
import { printed } from '../../docs/shell.js';
import { ROOT, sharedFolder, writerIn } from '../../folder.js';
import { IS_THOROUGH } from '../../law.js';
import { KEYS, Tab, withErrorListener } from './tab.js';
import { sharedBrowser } from './webdriver.js';

const folder = sharedFolder();
const write = writerIn(folder);

test('the error listener is inserted before a page’s content security policy', () => {
  const page = withErrorListener(htmlPage('Empty', [], '', []));
  expect(page).toMatch(/scriptErrors.*Content-Security-Policy/s);
});

// These browsers are large and slow, so only the thorough run installs them.
if (IS_THOROUGH) {
  describe.each(['Firefox', 'WebKit'] as const)('in %s', (browser) => {
    const tab = new Tab(sharedBrowser(browser, folder));

    afterEach(async ({ task }) => {
      if (task.result?.state !== 'skip') {
        expect(await tab.takeErrors()).toEqual([]);
      }
    });

    test('script errors are recorded', async () => {
      const script = '<script>throw new Error("broken");</script>';
      await tab.open(fileUrl(`<meta charset="utf-8">${script}`));
      expect(await tab.takeErrors()).toEqual([expect.stringMatching(/^error: /)]);
    });

    test('the explorer underlines its terms, and steps through a proof', async () => {
      await tab.open(await pageOf('explore -n 4 -f 2'));
      await tab.sees('body', 'All 148 links');
      await tab.click('button', 'Next');
      await tab.sees('body', '2 of ');
      expect(await tab.style('.term', 'text-decoration-line')).toBe('underline');
      expect(await tab.style('.term', 'text-decoration-style')).toBe('dotted');
    });

    test('the explorer’s editor accepts a chain once its witness is fixed', async () => {
      const chain = await printed('sameview generate -n 3 -f 1', folder);
      write('wrong.chain', chain.replace('~p2 000 p0@1 ', '~p1 000 p0@1 '));
      await tab.open(await pageOf('explore wrong.chain'));
      await tab.click('a', 'Edit');
      await tab.sees('.verdict', 'Rejected');
      await tab.click('.cm-line', '~p1 000 p0@1 ');
      await tab.press(KEYS.home, KEYS.right, KEYS.right, KEYS.delete, '2');
      await tab.sees('.verdict', 'Accepted');
    });

    test('the lesson’s first scene can be won, and stays won after a reload', async () => {
      await tab.open(`${await pageOf('explore -n 3 -f 1')}#lesson`);
      for (const move of ['Change p1’s input', 'Change p2’s input', 'message to p2']) {
        await tab.click('[role=button]', move);
      }
      await tab.sees('.sentence', 'You broke');
      expect(await tab.takeErrors()).toEqual([]);
      await tab.reload();
      await tab.sees('.sentence', 'You broke');
    });

    test('a page of "refute" shows the counterexample', async () => {
      await tab.open(await pageOf('refute floodset -n 4 -f 2 -r 2'));
      await tab.sees('body', 'Violates agreement');
      await tab.sees('svg', 'p3');
    });

    test('the playground checks and draws a chain', async () => {
      await tab.open(fileUrl(readFileSync(`${ROOT}dist/playground.html`, 'utf8')));
      await tab.sees('.verdict', 'Accepted');
      await tab.sees('svg', 'p2');
    });

    describe('on the site', () => {
      const site = servedSite(withErrorListener);

      test('the playground refutes a Python algorithm, and draws the bug', async () => {
        await tab.open(`${site.home}playground.html#algorithm`);
        await tab.sees('.cm-content', 'class Process:');
        await tab.sees('.verdict', 'Refuted');
        await tab.sees('.picture', 'p2');
      });
    });
  });
}

/** The URL of the page that a command writes. */
async function pageOf(command: string): Promise<string> {
  await printed(`sameview ${command} -o written.html`, folder);
  return fileUrl(readFileSync(`${folder}/written.html`, 'utf8'));
}

function fileUrl(html: string): string {
  return pathToFileURL(write('page.html', withErrorListener(html))).href;
}
