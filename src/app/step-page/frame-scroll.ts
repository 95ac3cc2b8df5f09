import type { PanelPlace } from '../../explorer/browser/widgets/drawing.js';

/**
 * How far a frame must scroll down to show an event. It shows the event's whole panel, and so every
 * server. In a panel that is taller than the frame, it keeps the event near the middle.
 */
export function scrollDistance(frame: Omit<PanelPlace, 'y'>, panel: PanelPlace): number {
  const above = panel.top - frame.top;
  const below = above + panel.height - frame.height;
  if (panel.height <= frame.height) {
    return above < 0 || below > 0 ? above : 0;
  }

  const offset = panel.y - (frame.top + frame.height / 2);
  const centring = Math.abs(offset) > frame.height / 4 ? offset : 0;
  return Math.min(below, Math.max(above, centring));
}

/** Like `scrollDistance`, but as short as possible, to keep the slot table in view. */
export function shortestDistance(frame: Omit<PanelPlace, 'y'>, panel: PanelPlace): number {
  if (panel.height > frame.height) {
    return scrollDistance(frame, panel);
  }

  const above = panel.top - frame.top;
  const below = above + panel.height - frame.height;
  return Math.min(above, Math.max(0, below));
}
