import type { AnimationScene, ChainAnimation } from '../../draw/layout/animation.js';
import type { Picture } from '../../draw/model/picture.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { compare } from '../../similarity/link/comparison.js';
import { linkReason } from '../../similarity/link/link-reason.js';
import { changeSentences } from '../../similarity/link/reason-sentences.js';
import { count } from '../../support/text/count.js';
import { type ChainDecisions, chainDecisions, supposition } from './chain-decisions.js';
import {
  type ChainPictureOptions,
  conclusionPicture,
  linksOf,
  withStatus,
  witnessSentence,
} from './chain-picture.js';
import { withTitleValues } from './title-values.js';

/** How long each kind of scene is shown. */
const SECONDS = { opening: 3.5, link: 2, conclusion: 7 };

/**
 * Animates consecutive executions of a chain, with one scene per link. If they lead to a
 * contradiction, a last scene shows its two executions, and a first scene may introduce them.
 */
export function chainAnimation(excerpt: Excerpt, options: ChainPictureOptions): ChainAnimation {
  const { model, steps } = excerpt;
  const decided = chainDecisions(excerpt, options);
  const conclusion = conclusionPicture(excerpt, decided, options);
  const links = linksOf(excerpt, decided.decisions, options).map((picture, i): AnimationScene => {
    const comparison = compare(model, steps[i]!.execution, steps[i + 1]!.execution);
    const verdict = picture.cells[1]!.relation!;
    const sentences = [
      ...changeSentences(linkReason(comparison), options.names ?? {}),
      ...(verdict.kind === 'asked' ? [] : [witnessSentence(comparison, verdict, options.names)]),
    ];
    const captioned = withStatus({ ...picture, caption: sentences.join(' ') }, excerpt);
    return {
      picture: withTitleValues(captioned, excerpt, options.names),
      shown: [i, i + 1],
      reached: i + 1,
      seconds: i + 2 < steps.length || conclusion ? SECONDS.link : SECONDS.conclusion,
    };
  });
  const { decisions, contradiction: shown } = decided;
  const last = { reached: steps.length - 1, seconds: SECONDS.conclusion };
  const scenes =
    conclusion && shown
      ? [
          ...openingScene(conclusion, decided, supposition(model)),
          ...links,
          { picture: conclusion, shown, ...last },
        ]
      : links;
  const kind = excerpt.isSketch ? 'sketch' : 'chain';
  const title = `An animated ${kind} of ${count(steps.length, 'execution')}`;
  return { title, description: decided.caption ?? title, scenes, decisions };
}

/** The two executions whose decisions validity fixes, before anything connects them. */
function openingScene(
  conclusion: Picture,
  { decisions, contradiction }: ChainDecisions,
  caption: string,
): readonly AnimationScene[] {
  if (contradiction?.[0] !== 0 || decisions[0]?.reason !== 'validity') return [];
  const cells = conclusion.cells.map(({ name, diagram }) => {
    const { value, required = value } = diagram.decision!;
    const decision = { value: required, reason: 'validity' } as const;
    return { name, relation: undefined, diagram: { ...diagram, decision } };
  });
  const picture = { ...conclusion, cells, caption };
  return [{ picture, shown: contradiction, reached: 0, seconds: SECONDS.opening }];
}
