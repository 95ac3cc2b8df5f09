import { fill, h, set } from '../../../explorer/browser/dom.js';
import { commandsOf, lineOf } from '../../../scenario/command-line.js';
import { type DeclaredOption, type DeclaredOptions, FIELD_LABELS } from './declared.js';
import { optionValue, withOption } from './option-words.js';

type Words = readonly string[];

interface Field {
  readonly option: DeclaredOption;
  readonly input: HTMLInputElement | HTMLSelectElement;
}

/** Whether an option needs Byzantine failures (true), or cannot be used with them (false). */
const NEEDS_BYZANTINE: Readonly<Record<string, boolean>> = {
  '--signatures': true,
  '--uniform': false,
  '--early': false,
};

/** `--problem` implies this option, so its field appears only if the command line has it. */
const VALIDITY = '--validity';

/** Form fields that show and edit the model and the problem in a command line's first command. */
export class OptionFields {
  readonly element = h('div', { class: 'options row' });
  #commands: readonly Words[] = [];
  #fields: readonly Field[] = [];

  /** `changed` is called with the new command line. */
  constructor(
    readonly declared: DeclaredOptions,
    readonly changed: (line: string) => void,
  ) {}

  follow(line: string): void {
    const before = this.#commands[0]?.[0];
    this.#commands = commandsOf(line);
    const words = this.#commands[0]!;
    if (words[0] !== before) this.#build(words[0] ?? '');
    // Without -f, the model comes from a file.
    const faulty = this.#option('--faulty');
    const hasModel = faulty && (faulty.isMandatory || optionValue(words, faulty) !== undefined);
    set(this.element, 'hidden', !hasModel);
    for (const { option, input } of this.#fields) {
      const value = optionValue(words, option);
      if (option.isSwitch) (input as HTMLInputElement).checked = value !== undefined;
      else input.value = (value === option.default ? undefined : value) ?? '';
      const isOffered = option.long !== VALIDITY && this.#applies(option, words);
      set(input.parentElement!, 'hidden', value === undefined && !isOffered);
    }
  }

  #build(command: string): void {
    const options = Object.hasOwn(this.declared, command) ? this.declared[command]! : [];
    this.#fields = options.map((option) => ({ option, input: inputFor(option) }));
    const labels = this.#fields.map((field) => {
      const { option, input } = field;
      input.addEventListener('input', () => this.#edit(field));
      const name = FIELD_LABELS[option.long];
      return h(
        'label',
        { title: option.description },
        option.isSwitch ? [input, name] : [name, input],
      );
    });
    fill(this.element, labels);
  }

  #edit({ option, input }: Field): void {
    const isOn = option.isSwitch ? (input as HTMLInputElement).checked : input.value !== '';
    // The user is replacing a number without which there is no model.
    if (!isOn && ['--processes', '--faulty'].includes(option.long)) return;
    const [first = [], ...others] = this.#commands;
    const edited = withOption(first, option, isOn ? input.value : undefined);
    const isReplaced = ({ long }: DeclaredOption) =>
      option.long === '--problem' && long === VALIDITY;
    const words = this.#fields
      .filter(
        ({ option: other }) =>
          isReplaced(other) || (other.isSwitch && !this.#applies(other, edited)),
      )
      .reduce((all, it) => withOption(all, it.option, undefined), edited);
    this.changed(lineOf([words, ...others]));
  }

  #applies({ long, isMandatory }: DeclaredOption, words: Words): boolean {
    // Where -n is optional, the executions on the command line determine it.
    if (long === '--processes') return isMandatory;
    const failures = this.#option('--failures');
    const isByzantine = failures !== undefined && optionValue(words, failures) === 'byzantine';
    return (NEEDS_BYZANTINE[long] ?? isByzantine) === isByzantine;
  }

  #option(long: string): DeclaredOption | undefined {
    return this.#fields.find(({ option }) => option.long === long)?.option;
  }
}

function inputFor(option: DeclaredOption): Field['input'] {
  const { long: name, choices, isSwitch } = option;
  if (isSwitch) return h('input', { name, type: 'checkbox' });
  const placeholder = name === '--rounds' ? 'auto' : undefined;
  if (choices === undefined) return h('input', { name, type: 'number', min: 0, placeholder });
  const others = choices.filter((it) => it !== option.default);
  const entries = others.map((value) => h('option', { value }, value));
  return h('select', { name }, h('option', { value: '' }, option.default ?? 'default'), entries);
}
