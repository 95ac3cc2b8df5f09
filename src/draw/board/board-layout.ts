import type { Model } from '../../kernel/model/model.js';
import type { Handle, MessageHandle } from './board.js';
import { along, type BoardSpot, distance } from './signs.js';

/** A touch this far from a handle still means it. */
const REACH = 24;

/** Where things stand on a board that has this much room, in pixels. */
export class BoardLayout {
  /** A narrow board has signs instead of words on the right. */
  readonly isWide: boolean;
  readonly top = 30;
  readonly row: number;
  readonly height: number;

  constructor(
    readonly model: Model,
    readonly width: number,
    room: number,
  ) {
    this.isWide = width > 620;
    this.row = Math.max(36, Math.min(110, (room - this.top) / model.n));
    this.height = this.top + this.row * model.n;
  }

  /** A process at the end of a round, moved to the right by `shift`. */
  at(process: number, round: number, shift = 0): BoardSpot {
    const [left, right] = this.isWide ? [88, 200] : [66, 68];
    const x = left + ((this.width - left - right) * round) / this.model.rounds;
    return [x + shift, this.top + this.row * (process + 0.5)];
  }

  ends({ process, to, round }: MessageHandle): readonly [BoardSpot, BoardSpot] {
    return [this.at(process, round - 1, 5), this.at(to, round, -5)];
  }

  /** How far along a message its bead is. A narrow board spreads them, to be a finger apart. */
  share({ process, to }: MessageHandle): number {
    const shares = this.isWide ? [0.2, 0.42] : [0.25, process === 0 ? 0.39 : 0.78];
    return shares[Math.abs(process - to) - 1] ?? 0.45;
  }

  spot(handle: Handle): BoardSpot {
    if (handle.kind === 'message') return along(...this.ends(handle), this.share(handle));
    const { kind, process } = handle;
    return kind === 'input' ? this.at(process, 0, -20) : this.at(process, this.model.rounds, 46);
  }

  /** What a touch means: the nearest bead or value, else the nearest message. */
  nearest(handles: readonly Handle[], touch: BoardSpot): Handle | undefined {
    const by = (spotOf: (handle: Handle) => BoardSpot): Handle | undefined => {
      const gap = (handle: Handle): number => distance(spotOf(handle), touch);
      return handles.filter((it) => gap(it) < REACH).sort((a, b) => gap(a) - gap(b))[0];
    };
    return (
      by((it) => this.spot(it)) ??
      by((it) => (it.kind === 'message' ? foot(...this.ends(it), touch) : this.spot(it)))
    );
  }
}

/** The spot of a line that is nearest to another spot. */
function foot(a: BoardSpot, b: BoardSpot, [x, y]: BoardSpot): BoardSpot {
  const share = ((x - a[0]) * (b[0] - a[0]) + (y - a[1]) * (b[1] - a[1])) / distance(a, b) ** 2;
  return along(a, b, Math.max(0.1, Math.min(0.95, share)));
}
