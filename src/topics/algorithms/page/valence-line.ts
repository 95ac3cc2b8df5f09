import { fill, h, set } from '../../../explorer/browser/dom.js';
import { list } from '../../../support/text/list.js';
import { type Names, valueName } from '../../../support/text/names.js';
import type { RunPlace } from './place.js';
import type { ShownValences } from './questions.js';
import type { AlgorithmRunner } from './runner.js';

/**
 * Shows the current configuration's valence: the values that can still be decided from it. A
 * separate worker computes it.
 */
export class ValenceLine {
  readonly element = h('p', { class: 'valence', role: 'status' });
  #valences: ShownValences | undefined;
  /** The reason depends only on the model and the algorithm, so the page does not try again. */
  #isUnavailable = false;
  #round = 0;

  constructor(
    readonly runner: AlgorithmRunner,
    readonly names: Names,
  ) {}

  /** Marks the valence as outdated. */
  reset(): void {
    this.runner.stop();
    this.#valences = undefined;
    set(this.element, 'aria-busy', !this.#isUnavailable && 'true');
  }

  open(place: RunPlace): void {
    if (this.#isUnavailable) return;
    this.#round = place.round;
    this.runner.ask('valences', place, (reply) => {
      set(this.element, 'aria-busy', undefined);
      if ('steps' in reply) return this.#note('Computing the valence …');
      const answer = 'answer' in reply ? reply.answer : reply.error;
      if (typeof answer === 'string') {
        this.#isUnavailable = true;
        return this.#note(`The valence is not shown: ${answer}.`);
      }
      this.#valences = answer;
      this.show(this.#round);
    });
  }

  show(round: number): void {
    this.#round = round;
    if (this.#valences === undefined) return;
    const { along, longest } = this.#valences;
    const values = along[round]!;
    const named = values.map((value) => valueName(this.names, value));
    const subject =
      round === 0 ? 'The initial configuration' : `After round ${round}, the configuration`;
    const kept = along.findLastIndex((it) => it.length > 1);
    fill(this.element, [
      `${subject} is `,
      h('strong', { 'data-valence': valenceName(values) }, valenceName(named)),
      `: ${meaning(named)}. `,
      h('span', { class: 'how' }, score(kept, longest)),
    ]);
  }

  #note(words: string): void {
    fill(this.element, h('span', { class: 'how' }, words));
  }
}

function valenceName(values: readonly (number | string)[]): string {
  return values.length > 1 ? 'bivalent' : values.map((it) => `${it}-valent`).join() || 'stuck';
}

function meaning(values: readonly string[]): string {
  if (values.length === 0) return 'no correct process can decide';
  if (values.length === 1) return `correct processes can only decide ${values[0]}`;
  return `${list(values)} can ${values.length === 2 ? 'both' : 'all'} still be decided`;
}

/** Compares the reader with the best adversary. Each number is a last bivalent round, or −1. */
function score(kept: number, best: number): string {
  if (best < 0) return 'No initial configuration is bivalent.';
  if (best === 0) return 'No execution is still bivalent after round 1.';
  if (kept === best)
    return `This execution stays bivalent as long as possible: through round ${kept}.`;
  return `Can you keep an execution bivalent through round ${best}?`;
}
