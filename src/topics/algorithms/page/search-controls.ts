import { textButton } from '../../../explorer/browser/widgets/controls.js';
import { groupedCount } from '../../../support/text/count.js';
import type { RunPlace } from './place.js';
import type { AlgorithmRunner } from './runner.js';

/** What a search needs from the page. */
interface SearchedPage {
  readonly place: () => RunPlace;
  readonly go: (place: RunPlace) => void;
  readonly say: (words: string) => void;
}

/** The buttons that start and stop a search for a counterexample. */
export class SearchControls {
  readonly #stop = textButton('Stop', () => this.#end('Stopped.'), { hidden: true });
  readonly elements: readonly HTMLElement[] = [
    textButton('Find a counterexample from here', () => this.#search('fromHere')),
    textButton('Search all executions', () => this.#search('anywhere')),
    this.#stop,
  ];

  constructor(
    readonly runner: AlgorithmRunner,
    readonly page: SearchedPage,
  ) {}

  stop(): void {
    this.runner.stop();
    this.#stop.hidden = true;
  }

  #search(question: 'fromHere' | 'anywhere'): void {
    const { page } = this;
    page.say('Searching …');
    this.#stop.hidden = false;
    this.runner.ask(question, page.place(), (reply) => {
      if ('steps' in reply) page.say(`Searching: ${groupedCount(reply.steps, 'step')} …`);
      else if ('error' in reply) this.#end(`The search failed: ${reply.error}`);
      else {
        if (reply.answer.place) page.go(reply.answer.place);
        this.#end(reply.answer.words);
      }
    });
  }

  #end(words: string): void {
    this.stop();
    this.page.say(words);
  }
}
