/** What every legend calls the marks of the proof: in figures, in text and on the web page. */
export const MARK_NAMES = {
  changed: 'changed',
  tells: 'reveals the change',
  same: 'same view',
  notices: 'notices',
  seen: 'seen by',
  unseen: 'never received',
} as const;
