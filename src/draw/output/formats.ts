/** The formats of every command that draws. */
export const FIGURE_FORMATS = ['svg', 'tikz', 'beamer', 'png', 'pdf'] as const;

export const PICTURE_FORMATS = ['text', 'ascii', ...FIGURE_FORMATS, 'mermaid'] as const;
export type PictureFormat = (typeof PICTURE_FORMATS)[number];
