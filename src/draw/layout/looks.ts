import type { LineItem, Role, SimpleItem, TextItem } from './figure.js';

/**
 * Every colour, for the light, dark and mono themes. Black shows what happens, blue (`lit`, `band`)
 * shows a process's view, and orange (`lost`, `change`) shows differences. The tints distinguish
 * ballots and terms, and each has a shade for lines.
 */
export const COLOURS = {
  paper: ['#ffffff', '#15181c', '#ffffff'],
  ink: ['#1b1b1b', '#f0f0f0', '#000000'],
  line: ['#555555', '#b9b9b9', '#555555'],
  muted: ['#8a8a8a', '#808080', '#8a8a8a'],
  faint: ['#a5a5a5', '#737373', '#a5a5a5'],
  lit: ['#005a9e', '#7cc0f5', '#000000'],
  band: ['#d9ebf9', '#163650', '#e2e2e2'],
  lost: ['#b94700', '#ff9d57', '#000000'],
  change: ['#ffdcc2', '#59300f', '#f0f0f0'],
  tint0: ['#d5ead0', '#28432a', '#e8e8e8'],
  tint1: ['#f6e9ae', '#4b4218', '#d4d4d4'],
  tint2: ['#e3d6f0', '#3d3054', '#f4f4f4'],
  tint3: ['#c6e9e8', '#1c4446', '#c8c8c8'],
  tint4: ['#f5d3df', '#52293a', '#dedede'],
  tint5: ['#e2ddd3', '#403c35', '#eeeeee'],
  shade0: ['#2e7031', '#8fd18a', '#202020'],
  shade1: ['#7a6200', '#e0c95c', '#606060'],
  shade2: ['#65409b', '#c0a3ee', '#303030'],
  shade3: ['#0b6a6e', '#72d0d0', '#707070'],
  shade4: ['#a02f5b', '#f09ab9', '#404040'],
  shade5: ['#66583c', '#c4b79e', '#505050'],
} as const;

export type ColourName = keyof typeof COLOURS;

/** How an item looks in every format. Widths and dashes are in units; a dash of 0 is a dot. */
export interface ItemLook {
  readonly pen?: ColourName | undefined;
  readonly fill?: ColourName | undefined;
  readonly width?: number;
  readonly isBold?: boolean;
  readonly dash?: readonly [on: number, off: number] | undefined;
}

const DOTTED: ItemLook = { pen: 'muted', width: 1.1, dash: [0, 4.5] };
const HOLLOW: ItemLook = { pen: 'ink', fill: 'paper', width: 1.3 };
const SOLID: ItemLook = { ...HOLLOW, fill: 'ink' };
const THICK = 2.5;

const LOOKS: Readonly<Record<Role, ItemLook>> = {
  process: { pen: 'ink', width: 1.4 },
  dead: DOTTED,
  boundary: { pen: 'faint', width: 0.5 },
  edge: { pen: 'faint', width: 1 },
  unseen: DOTTED,
  message: { pen: 'line' },
  crowded: { pen: 'faint', width: 0.6 },
  control: { pen: 'line', dash: [2, 2.5] },
  forged: { pen: 'lost', width: THICK },
  cut: { pen: 'ink', width: 1.8, dash: [11, 4] },
  reason: { pen: 'lost', width: THICK },
  witness: { fill: 'band' },
  compute: { fill: 'line' },
  crash: { pen: 'ink', width: THICK },
  sign: { pen: 'lit', width: 2 },
  value: HOLLOW,
  one: SOLID,
  two: { ...HOLLOW, fill: 'faint' },
  decide: { ...HOLLOW, width: 1.8 },
  answer: { pen: 'ink', fill: 'band', width: 1.8 },
  chosen: { pen: 'ink', fill: 'tint0', width: 1.8 },
  checkpoint: HOLLOW,
  blank: { pen: 'ink' },
  lemma: { pen: 'line', fill: 'band' },
  link: { pen: 'line', fill: 'paper' },
  more: { pen: 'faint', fill: 'paper', dash: [4, 3] },
  lost: { pen: 'ink', width: 1.2, dash: [4, 3] },
  stop: { pen: 'ink', width: THICK },
  change: { pen: 'lost', fill: 'change', width: THICK },
  paper: { fill: 'paper' },
  tint0: { fill: 'tint0' },
  tint1: { fill: 'tint1' },
  tint2: { fill: 'tint2' },
  tint3: { fill: 'tint3' },
  tint4: { fill: 'tint4' },
  tint5: { fill: 'tint5' },
  marker: { pen: 'lost', fill: 'change', width: 1.2 },
  ballot0: { pen: 'shade0', fill: 'tint0', width: 1.5 },
  ballot1: { pen: 'shade1', fill: 'tint1', width: 1.5 },
  ballot2: { pen: 'shade2', fill: 'tint2', width: 1.5 },
  ballot3: { pen: 'shade3', fill: 'tint3', width: 1.5 },
  ballot4: { pen: 'shade4', fill: 'tint4', width: 1.5 },
  ballot5: { pen: 'shade5', fill: 'tint5', width: 1.5 },
};

/** Emphasis changes a line's weight as well as its colour, so that it shows in greyscale print. */
const EMPHASES = {
  plain: undefined,
  lit: { colour: 'lit', width: 1.7 },
  muted: { colour: 'muted', width: 0.9 },
  changed: { colour: 'lost', width: THICK },
} as const;

export function lookOf(item: SimpleItem): ItemLook {
  const usual = usualLook(item);
  return item.isForCopier ? copierLook(item, usual) : usual;
}

/** The thinnest line that a scan with 150 dpi keeps whole. */
const COPIER_WIDTH = 1.15;

/** Without greys, weight alone sets messages and answer frames apart from the lines around them. */
const COPIER_LOOKS: Readonly<Record<string, ItemLook>> = {
  'message plain': { width: 1.7 },
  'message lit': { width: 2.4 },
  'message changed': { width: 3.4 },
  'lost plain': { width: 1.7, dash: [4.5, 4] },
  'stop plain': { width: 3.4 },
  'decide plain': { width: 3 },
  'answer plain': { width: 3 },
  'marker plain': { fill: 'paper', width: 2 },
  'change plain': { fill: 'paper' },
};

/** Draws everything in ink. A 1 gets a heavy ring, because a white digit on black would fill in. */
function copierLook(item: SimpleItem, usual: ItemLook): ItemLook {
  if (item.kind === 'text') {
    return { fill: 'ink', isBold: usual.isBold === true || item.role === 'inverse' };
  }
  if (item.kind === 'dot') {
    return { fill: 'ink' };
  }
  if (usual.pen === undefined) {
    return usual;
  }
  if (item.role === 'one') {
    return { ...HOLLOW, width: 3.4 };
  }

  const isDotted = usual.dash?.[0] === 0;
  const width = Math.max(usual.width ?? 1, isDotted ? 1.8 : COPIER_WIDTH);
  const fill = usual.fill && (item.kind === 'line' ? 'ink' : usual.fill);
  return { ...usual, pen: 'ink', fill, width, ...COPIER_LOOKS[`${item.role} ${item.emphasis}`] };
}

function usualLook(item: SimpleItem): ItemLook {
  if (item.kind !== 'text') return shapeLook(item);
  const isHeading = item.role === 'name' && item.emphasis === 'lit';
  return {
    fill: textColour(item),
    isBold: isHeading || item.role === 'bold' || item.role === 'answer',
  };
}

function shapeLook(item: Exclude<SimpleItem, TextItem>): ItemLook {
  const [look, emphasis] = [LOOKS[item.role], EMPHASES[item.emphasis]];
  const pen = look.pen && (emphasis?.colour ?? look.pen);
  if (item.kind === 'line') return lineLook(item, { ...look, pen });
  if (item.kind === 'cross') return { ...look, pen, dash: undefined };
  if (item.kind === 'dot') return { fill: emphasis?.colour ?? look.fill };
  if (look.fill !== 'ink') return { ...look, pen };
  // The digit on a muted disc must remain readable.
  return { ...look, pen, fill: pen === 'muted' ? 'line' : pen };
}

/** Exceptions to `EMPHASES`. They keep a change and a lost message distinct in greyscale. */
const LINES: Readonly<Record<string, ItemLook>> = {
  'message muted': { pen: 'faint' },
  'message changed': { width: 3 },
  'lost muted': { pen: 'line', width: 1 },
  'stop muted': { pen: 'line', width: 2 },
  'lost changed': { width: 2.8, dash: [7, 3] },
  'stop changed': { width: 3.8 },
};

function lineLook({ role, emphasis, head }: LineItem, look: ItemLook): ItemLook {
  const { width = 1 } = role === 'sign' ? look : (EMPHASES[emphasis] ?? look);
  const own = { ...look, width, ...LINES[`${role} ${emphasis}`] };
  return { ...own, fill: head ? own.pen : undefined };
}

function textColour({ role, emphasis }: TextItem): ColourName {
  if (role === 'inverse') return 'paper';
  if (emphasis === 'changed') return 'lost';
  if (role === 'process' && emphasis === 'lit') return 'lit';
  return role === 'round' || role === 'note' || emphasis === 'muted' ? 'line' : 'ink';
}

/** The name of an item's style. In a figure, items of the same kind and name look the same. */
export function lookName(item: SimpleItem): string {
  return `sv ${lookWords(item).join(' ')}`;
}

/** The words that tell an item's style from others: its role, and any emphasis or special shape. */
export function lookWords(item: SimpleItem): readonly string[] {
  const words: string[] = item.emphasis === 'plain' ? [item.role] : [item.role, item.emphasis];
  if (item.kind === 'cross') {
    words.push('cross');
  } else if (item.kind === 'line' && item.head) {
    words.push('head');
  }
  return words;
}
