import { count } from '../../../support/text/count.js';
import type { ChainSubject } from '../../subject/subject.js';
import { h } from '../dom.js';
import { siteUrl } from '../lesson/site.js';

/* The site's explorer shows the textbook chain for the n and f in its URL, such as `?n=5&f=2`. */

const MAX_PROCESSES = 100;

/** The subject for the URL's size, or else the one that the page contains. */
export function pickedSubject(subject: ChainSubject): ChainSubject {
  if (!hasPicker(subject)) return subject;
  const query = new URLSearchParams(location.search);
  const n = within(query.get('n'), 3, MAX_PROCESSES) ?? subject.model.n;
  const f = within(query.get('f'), 1, n - 2) ?? Math.min(subject.model.f, n - 2);
  return n === subject.model.n && f === subject.model.f ? subject : textbookSubject(n, f);
}

export function textbookSubject(n: number, f: number): ChainSubject {
  const theorem =
    `No algorithm solves consensus in ${count(f, 'round')} with n=${n} processes and up to ` +
    `${count(f, 'crash', 'crashes')}.`;
  const model = { n, f, rounds: f };
  return {
    kind: 'generated',
    strategy: 'textbook',
    model,
    theorem,
    graph: undefined,
    algorithm: undefined,
  };
}

/** The fields for n and f, on a page that has them. */
export function sizePicker(subject: ChainSubject): HTMLElement | undefined {
  if (!hasPicker(subject)) return undefined;
  const { n, f } = subject.model;
  const field = (name: string, value: number, min: number, max: number): HTMLElement => {
    const onchange = ({ target }: Event): void => {
      const query = { n: String(n), f: String(f), [name]: (target as HTMLInputElement).value };
      // The theorem needs n ≥ f+2, so a larger f raises n, and a smaller n lowers f.
      if (name === 'f') query.n = String(Math.max(n, Number(query.f) + 2));
      // Wait until the focus has moved, so that the same field of the new header can take it.
      setTimeout(() => {
        const focused = document.activeElement?.getAttribute('name');
        history.pushState(null, '', `?${new URLSearchParams(query)}#proof`);
        window.dispatchEvent(new PopStateEvent('popstate'));
        document.querySelector<HTMLElement>(`.size [name=${focused}]`)?.focus();
      });
    };
    return h(
      'label',
      {},
      `${name} = `,
      h('input', { type: 'number', name, value, min, max, onchange }),
    );
  };
  return h(
    'span',
    { class: 'size row' },
    field('n', n, 3, MAX_PROCESSES),
    field('f', f, 1, MAX_PROCESSES - 2),
  );
}

function hasPicker(subject: ChainSubject): subject is ChainSubject & { kind: 'generated' } {
  return subject.kind === 'generated' && siteUrl('self') !== undefined;
}

function within(text: string | null, least: number, most: number): number | undefined {
  const number = Number.parseInt(text ?? '', 10);
  return Number.isNaN(number) ? undefined : Math.max(least, Math.min(most, number));
}
