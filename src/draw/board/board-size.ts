import { type Board, boardMessages } from './board.js';

/** The size in em that a board needs to keep its handles and labels apart. */
export function leastSize(board: Board): { readonly width: number; readonly height: number } {
  const { comparison, handles = [], tampering } = board;
  const { n, rounds } = comparison.model;
  const usual = handles.length > 0 || tampering ? Math.max(6.5, 2 * n - 1.5) : 4;
  const labels = boardMessages(board).flatMap((it) => tampering?.(it)?.label ?? []);
  const longest = [...new Set(labels)].reduce((most, it) => Math.max(most, [...it].length), 1);
  // The boxes of several senders lie side by side between two lines.
  const senders = new Set(handles.filter((it) => it.kind === 'message').map((it) => it.process));
  const crowd = tampering ? Math.max(0, senders.size - 1) * 0.3 * n : 0;
  const faulty = comparison.processes.filter((p) => comparison.second.pattern.isFaulty(p)).length;
  const round = usual + crowd + 0.6 * (longest - 1) * faulty;
  return { width: 10 + rounds * round, height: 3 + 4 * n };
}
