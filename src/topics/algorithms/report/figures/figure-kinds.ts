import { type FigureKinds, NAME_OPTIONS } from '../../../../draw/output/drawable.js';
import type { ConfigurationTree } from './configuration-tree.js';
import { treeFigure, treeSlides } from './tree-figure.js';
import { treeMermaid, treeText } from './tree-text.js';

export const ALGORITHM_FIGURES: FigureKinds<ConfigurationTree> = {
  tree: {
    noun: 'a configuration tree',
    options: [...NAME_OPTIONS, '--no-caption', '--no-legend'],
    withoutCaption,
    text: (tree, { ascii }) => treeText(tree, ascii),
    mermaid: treeMermaid,
    // The caption is also the tree's legend.
    layOut: (tree, { width, legend }) => treeFigure(legend ? tree : withoutCaption(tree), width),
    slides: (tree, room, { legend }) => treeSlides(legend ? tree : withoutCaption(tree), room),
  },
};

function withoutCaption(tree: ConfigurationTree): ConfigurationTree {
  return { ...tree, caption: '' };
}
