import { expect } from 'vitest';
import { WAIT } from '../../wait.js';
import type { Send } from './webdriver.js';

/** WebDriver's codes for keys that type no character. */
export const KEYS = { home: '\uE011', right: '\uE014', delete: '\uE017' };

/** Each poll runs a script, so frequent polls would slow the page down. */
const POLLING = { ...WAIT, interval: 100 };

/** A browser tab whose pages were prepared with `withErrorListener`. */
export class Tab {
  readonly #send: Send;

  constructor(send: Send) {
    this.#send = send;
  }

  async open(url: string): Promise<void> {
    // A URL that differs only in its fragment would not load the page again.
    await this.#send('url', { url: 'about:blank' });
    await this.#send('url', { url });
  }

  async reload(): Promise<void> {
    await this.#send('refresh', {});
  }

  /** Waits until an element that matches the selector is visible and contains the text. */
  async sees(selector: string, text: string): Promise<void> {
    await expect.poll(() => this.#labels(selector), POLLING).toContain(text);
  }

  /** Clicks the first visible match whose text or ARIA label contains the text. */
  async click(selector: string, text: string): Promise<void> {
    await this.sees(selector, text);
    const [x, y] = await this.#evaluate<number[]>(
      `const element = visible(arguments[0]).find((it) => labelOf(it).includes(arguments[1]));
      element.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      // In a diagram, the halo marks the spot to tap.
      const target = element.querySelector('.halo') ?? element;
      const { x, y, width, height } = target.getBoundingClientRect();
      return [x + width / 2, y + height / 2].map(Math.round);`,
      selector,
      text,
    );
    const actions = [
      { type: 'pointerMove', x, y },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
      // Without a pause, the next click could count as a double click.
      { type: 'pause', duration: 500 },
    ];
    await this.#send('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }

  async press(...keys: readonly string[]): Promise<void> {
    const actions = keys.flatMap((value) => [
      { type: 'keyDown', value },
      { type: 'keyUp', value },
    ]);
    await this.#send('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  /** The computed value of a CSS property for the first visible match. */
  style(selector: string, property: string): Promise<string> {
    const script = 'return getComputedStyle(visible(arguments[0])[0])[arguments[1]];';
    return this.#evaluate(script, selector, property);
  }

  /** Returns and clears the page's uncaught errors and content security policy violations. */
  takeErrors(): Promise<readonly string[]> {
    return this.#evaluate('return scriptErrors.splice(0);');
  }

  #labels(selector: string): Promise<string> {
    return this.#evaluate('return visible(arguments[0]).map(labelOf).join("\\n");', selector);
  }

  #evaluate<Result>(script: string, ...args: readonly string[]): Promise<Result> {
    return this.#send('execute/sync', { script: QUERIES + script, args });
  }
}

/** Functions for the scripts above. They search shadow roots, where editors and figures are. */
const QUERIES = `
  const visible = (selector, root = document) => [...root.querySelectorAll('*')].flatMap((it) => [
    ...(it.matches(selector) && it.checkVisibility() ? [it] : []),
    ...(it.shadowRoot ? visible(selector, it.shadowRoot) : []),
  ]);
  const labelOf = (it) =>
    [it.ariaLabel, it.innerText ?? it.textContent, it.shadowRoot?.textContent].join(' ');`;

const ERROR_LISTENER = `<script>
  window.scriptErrors = [];
  for (const type of ['error', 'unhandledrejection', 'securitypolicyviolation']) {
    addEventListener(type, (event) => {
      scriptErrors.push(type + ': ' + (event.message ?? event.reason ?? event.violatedDirective));
    });
  }
</script>`;

/**
 * Makes a page record its script errors, which WebKit's driver does not report. The listener comes
 * before the content security policy, which would block it.
 */
export function withErrorListener(html: string): string {
  return html.replace('<meta charset="utf-8">', `$&${ERROR_LISTENER}`);
}
