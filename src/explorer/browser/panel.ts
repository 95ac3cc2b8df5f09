import type { Figure } from '../../draw/figure.js';
import type { PageAddress } from '../address.js';
import type { ComparedLinks } from '../compared-links.js';
import type { IndexedChain } from '../indexed-chain.js';
import type { GeneratedChain, GivenChain } from '../subject/subject.js';
import type { Movement } from './address-bar.js';
import type { ShownLink } from './link-view.js';

/** One tab of the proof view, and what it shows of the current link. `panels.ts` lists them. */
export interface Panel {
  /** Stands in the address of the page. */
  readonly name: string;
  /** Stands on the tab. */
  readonly title: string;
  readonly element: HTMLElement;
  /** Whether the panel lights the view of one process, which the reader then can choose. */
  readonly hasViewer: boolean;
  show(link: ShownLink): void;
  /** The picture to save, as it is shown. Left out: both executions. */
  figure?(): Figure;
}

/** What a panel knows of its page. */
export interface ChainContext {
  readonly subject: GeneratedChain | GivenChain;
  readonly chain: IndexedChain;
  readonly links: ComparedLinks;
  /** Goes to another place; what is left out stays as it is. Back undoes a jump (the default). */
  readonly go: (to: Partial<PageAddress>, how?: Movement) => void;
}
