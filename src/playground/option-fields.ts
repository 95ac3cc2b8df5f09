import { h, set } from '../explorer/browser/dom.js';
import { FAILURES } from '../lower-bound/failures/failure-kinds.js';

const NUMBERS = [
  { option: '-n', name: 'Processes n' },
  { option: '-f', name: 'Faulty f' },
  { option: '-r', name: 'Rounds' },
] as const;

/** Form fields that show and edit the model options in a command line. */
export class OptionFields {
  readonly element = h('div', { class: 'options' });
  #line = '';

  /** `changed` is called with the new command line. */
  constructor(readonly changed: (line: string) => void) {
    const numbers = NUMBERS.map(({ option, name }) =>
      this.#field(option, name, h('input', { type: 'number', min: 0, max: 200 })),
    );
    const kinds = FAILURES.map((it) => h('option', { value: it === 'crash' ? '' : it }, it));
    this.element.append(...numbers, this.#field('--failures', 'Failures', h('select', {}, kinds)));
  }

  /** Updates the fields, or hides them if the command line has no -f and therefore no model. */
  follow(line: string): void {
    this.#line = line;
    set(this.element, 'hidden', optionIn(line, '-f') === undefined);
    for (const field of this.element.querySelectorAll<HTMLInputElement>('[name]')) {
      const value = optionIn(line, field.name);
      field.value = value ?? '';
      set(field.parentElement!, 'hidden', field.name === '-n' && value === undefined);
    }
  }

  #field(
    option: string,
    name: string,
    input: HTMLInputElement | HTMLSelectElement,
  ): HTMLLabelElement {
    input.name = option;
    input.addEventListener('input', () =>
      this.changed(withOption(this.#line, option, input.value)),
    );
    return h('label', {}, name, input);
  }
}

/** The value of an option in a command line, or undefined if it is absent. */
function optionIn(line: string, option: string): string | undefined {
  return patternOf(option).exec(line)?.[1];
}

/** Sets an option in a command line. An empty value removes the option. */
function withOption(line: string, option: string, value: string): string {
  const its = value === '' ? '' : ` ${option} ${value}`;
  const pattern = patternOf(option);
  return pattern.test(line) ? line.replace(pattern, its) : `${line}${its}`;
}

function patternOf(option: string): RegExp {
  return new RegExp(`\\s+${option}\\s+(\\S+)`);
}
