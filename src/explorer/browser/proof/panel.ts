import type { Figure } from '../../../draw/layout/figure.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import type { ForcedDecision } from '../../../similarity/chain/forced-decision.js';
import type { Names } from '../../../support/text/names.js';
import type { IndexedChain } from '../../indexed-chain.js';
import type { ProofRow } from '../../rows/proof-row.js';
import type { ChainSubject } from '../../subject/subject.js';
import type { Moves } from '../../tour/moves.js';
import type { LevelWords, TourStop } from '../../tour/stop.js';
import type { TourPlace } from '../../tour/trail.js';
import type { PageFragment } from '../../url-fragment.js';
import type { ShownStep } from '../../views/shown-step.js';
import type { HistoryMode } from '../frame/address-bar.js';

/** A view on the chain page, showing one aspect of the current link or ≈. */
export interface Panel {
  /** The view's name in the URL. */
  readonly name: string;
  /** Its entry in the menu. */
  readonly title: string;
  readonly element: HTMLElement;
  /** Whether the panel highlights the view of one process, which the reader can select. */
  readonly hasViewer: boolean;
  show(link: ShownLink): void;
  /** The view as a figure. Without one, the download menu is disabled. */
  figure?(): Figure;
}

/** A step, with what the page adds to it. */
export interface ShownLink extends ShownStep {
  /** Set if the reader is on the tour. Its last stop compares the ends after one more round. */
  readonly stop: TourStop | undefined;
  /** The stop's words or, off the tour, those of the level's move. */
  readonly words: LevelWords | undefined;
  /** Undefined if the two ends are drawn as a pair. */
  readonly row: ProofRow | undefined;
  /** The part of a ≈ that ↓ opens. */
  readonly inner: ProofLevel | undefined;
  /** What any correct algorithm would have to decide in an execution, if the page shows that. */
  readonly forcedAt: (
    step: Pick<NumberedStep, 'index' | 'execution'>,
  ) => ForcedDecision<string> | undefined;
  /** The process whose view is highlighted, if it is not the witness. */
  readonly process: number | undefined;
  /** The step of a long row that the reader has opened. */
  readonly around?: number | undefined;
}

/** The parts of the page that a panel can access. */
export interface ChainContext {
  readonly subject: ChainSubject;
  readonly chain: IndexedChain;
  readonly names: Names;
  readonly moves: Moves | undefined;
  /** Navigates to a position. Without `stop`, a new level leaves the tour. */
  readonly go: (to: Partial<ChainPosition>, how?: HistoryMode) => void;
}

/** The selected level, the process whose view is shown, the panel, and the stop of the tour. */
export type ChainPosition = TourPlace & Pick<PageFragment, 'process' | 'tab'>;
