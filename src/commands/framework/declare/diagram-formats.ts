/* The groups of formats in which a diagram option can have an effect. */

export const IMAGES = ['svg', 'png', 'pdf'];
export const LATEX = ['tikz', 'beamer'];
export const LAID_OUT = ['text', 'ascii', ...IMAGES, ...LATEX];
