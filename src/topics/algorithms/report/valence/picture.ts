import { type Drawable, withKind } from '../../../../draw/output/drawable.js';
import { type Names, processName } from '../../../../support/text/names.js';
import type { RoundConfiguration } from '../../analyses/valence/graph.js';
import type { Valences } from '../../analyses/valence/valence.js';
import type { ConfigurationTree, TreeNode } from '../figures/configuration-tree.js';
import { ALGORITHM_FIGURES } from '../figures/figure-kinds.js';
import { coinNote, modelText } from '../refute/judgement.js';
import { roundName, stepWords, valenceText, witnessText } from './words.js';

/** The pruned tree of configurations, ready to be drawn. */
export function valenceTree(valences: Valences, names: Names): Drawable {
  const { algorithm, model, tree, proof, initial } = valences;
  const shown = tree[0]!.configurations.length;
  const sentences = [
    `Valences of ${algorithm} in ${modelText(model)}${coinNote(valences)}.`,
    proof && model.failures !== 'one-per-round' && 'The proof allows one crash per round.',
    shown < initial.length && `Only ${shown} of ${initial.length} inputs are shown.`,
    witnessText(valences, names) ?? (tree.length > 1 && 'One successor of each valence is shown.'),
  ];
  const content: ConfigurationTree = {
    kind: 'tree',
    title: `Valences of ${algorithm}`,
    caption: sentences.filter(Boolean).join(' '),
    levels: tree.map(({ configurations, followed }, round) => ({
      name: roundName(round),
      followed,
      nodes: configurations.map((it) => ({
        lines: stepWords(it, names),
        valence: valenceText(it, valences, names),
        tone: toneOf(it),
      })),
    })),
    relation: proof?.similar && `~${processName(names, proof.similar.witness)}`,
  };
  return withKind(content, ALGORITHM_FIGURES);
}

function toneOf({ valence }: RoundConfiguration): TreeNode['tone'] {
  if (valence.length !== 1) return valence.length === 0 ? 'none' : 'bivalent';
  return (['zero', 'one'] as const)[valence[0]!] ?? 'other';
}
