import {
  type Board,
  type BoardMessage,
  boardMessages,
  boardWords,
  type Handle,
  handleName,
  lineEnd,
  messageWords,
} from './board.js';
import type { BoardLayout } from './board-layout.js';
import {
  along,
  arrow,
  caption,
  circle,
  cross,
  disc,
  distance,
  stroke,
  stub,
  tag,
} from './signs.js';

/** A board as an element of a page. Its handles are buttons with their name in `data-handle`. */
export function boardSvg(board: Board, layout: BoardLayout): string {
  const { processes } = board.comparison;
  const messages = boardMessages(board).toSorted((a, b) => Number(a.isNews) - Number(b.isNews));
  const picture = tag(
    'g',
    { role: 'img', 'aria-label': boardWords(board) },
    ...processes.map((p) => band(board, layout, p)),
    ...headings(board, layout),
    ...messages.map((it) => message(board, layout, it)),
    ...processes.flatMap((p) => [...lifeline(board, layout, p), decision(board, layout, p)]),
  );
  const buttons = (board.handles ?? []).map((it) => button(board, layout, it));
  const viewBox = `0 0 ${layout.width} ${layout.height}`;
  return tag('svg', { class: 'signs', role: 'group', viewBox }, picture, ...buttons);
}

/** A difference travels: what happens after a later round appears later. */
function after(round: number, kind: string, ...content: readonly string[]): string {
  return tag('g', { class: kind, 'data-after': round }, ...content);
}

function band({ comparison, marks, viewer }: Board, layout: BoardLayout, p: number): string {
  if (marks !== 'step' || !comparison.witnesses.includes(p) || (viewer ?? p) !== p) return '';
  const height = Math.min(46, layout.row - 4);
  const box = { y: layout.at(p, 0)[1] - height / 2, width: layout.width, height, rx: 12 };
  return after(comparison.model.rounds, 'witness', tag('rect', box));
}

function headings({ comparison, marks }: Board, layout: BoardLayout): readonly string[] {
  const { model, second } = comparison;
  const { crashes } = second.execution;
  const x = (round: number, shift = 0): number => layout.at(0, round, shift)[0];
  const rounds = Array.from({ length: model.rounds }, (_, k) => {
    const isFree = crashes.length === model.f && crashes.every(({ round }) => round !== k + 1);
    return [
      caption('quiet mid', [x(k + 0.5), 10], `${x(1) - x(0) > 56 ? 'round ' : ''}${k + 1}`),
      marks === 'zero' && isFree ? caption('free mid', [x(k + 0.5), 28], 'no crash') : '',
      k > 0 ? stroke('dotted', [x(k), layout.top], [x(k), layout.height]) : '',
    ];
  });
  return [
    caption('quiet mid', [x(0, layout.isWide ? -20 : -36), 10], 'proposes'),
    caption('quiet mid', [x(model.rounds, 43), 10], 'decides'),
    ...rounds.flat(),
  ];
}

function message({ handles = [] }: Board, layout: BoardLayout, it: BoardMessage): string {
  const [from, to] = layout.ends(it);
  const hasBead = handles.some((handle) => handleName(handle) === handleName(it));
  const beyondBead = hasBead ? layout.share(it) + 16 / distance(from, to) : 0;
  const end = along(from, to, Math.max(0.4, beyondBead));
  if (!it.isNews) return it.arrives ? arrow(from, to) : stub(from, end);
  const sign = it.arrives ? arrow(from, to, 13) : stub(from, end) + stroke('dotted', end, to);
  return after(it.round - 1, 'differs', sign);
}

function lifeline({ comparison, marks }: Board, layout: BoardLayout, p: number): readonly string[] {
  const { model, second, standings } = comparison;
  const [start, last] = [layout.at(p, 0), layout.at(p, model.rounds, 4)];
  const crash = second.crashOf(p);
  const end = crash ? layout.at(p, crash.round - 0.9, 16) : last;
  const input = layout.spot({ kind: 'input', process: p });
  const since = marks === 'none' ? undefined : standings[p]!.difference?.round;
  return [
    caption('name', [4, start[1]], `p${p}`),
    disc(input, String(second.execution.inputs[p])),
    stroke('life', start, end),
    since === undefined
      ? ''
      : after(since, 'differs', stroke('life', layout.at(p, since, -3), end)),
    since === 0 ? after(0, 'differs', circle('life', input, 17)) : '',
    crash ? stroke('dotted', end, last) + cross(end) : '',
  ];
}

function decision(board: Board, layout: BoardLayout, p: number): string {
  const { comparison, decisions, wrong } = board;
  const { rounds } = comparison.model;
  const at = (shift: number) => layout.at(p, rounds, shift);
  const { sign, words } = lineEnd(board, p);
  if (comparison.second.pattern.isFaulty(p)) return caption('quiet mid', at(42), words);
  const note = layout.isWide ? caption('quiet', at(72), words) : '';
  if (wrong?.processes.includes(p)) {
    const values = disc(at(12), decisions[p]!, 11) + disc(at(55), wrong.demanded, 11);
    return after(0, 'clash', values, caption('unequal mid', at(33.5), '≠'), note);
  }
  const mark = caption(`${sign === '=' ? 'equal' : 'unequal'} mid`, at(18), sign);
  return after(
    board.marks === 'none' ? 0 : rounds,
    'decided',
    mark,
    disc(at(46), decisions[p]!),
    note,
  );
}

function button({ comparison }: Board, layout: BoardLayout, handle: Handle): string {
  const { process } = handle;
  const spot = layout.spot(handle);
  const named = (name: string, sign: string): string =>
    tag(
      'g',
      { role: 'button', tabindex: 0, 'aria-label': name, 'data-handle': handleName(handle) },
      circle('halo', spot, 20),
      sign,
    );
  if (handle.kind !== 'message') {
    const name = handle.kind === 'input' ? `Change the value of p${process}` : `Choose p${process}`;
    return named(name, circle('hoop', spot, 18));
  }
  return comparison.second.pattern.hears(handle.to, process, handle.round)
    ? named(`Take away ${messageWords(handle)}`, circle('bead solid', spot, 7))
    : named(`Give back ${messageWords(handle)}`, circle('bead', spot, 7));
}
