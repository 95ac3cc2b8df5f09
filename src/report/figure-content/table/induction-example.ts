import type { TableRow } from '../../../draw/table/table.js';
import { withCrash } from '../../../model/failures/edits.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { detourSteps } from '../../../similarity/generate/detour.js';
import { DEFAULT_NAMES, processName } from '../../../support/text/names.js';
import { relationTo } from '../chain-links.js';
import { isWordless } from '../wordless.js';
import { detourFrames } from './detour-table.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { tableRow } from './table-row.js';

const MODEL = { n: 4, f: 2, rounds: 2 };
const P = 0;
const Q = 3;

/** The lemma has no names for the executions within a ≈. */
const NAMES = ['γ_0', undefined, 'δ', 'δ′', undefined, 'γ_1'];

/** Returns the induction step for n=4, f=2, k=1 and j=0, with every link and a witness of it. */
export function exampleRow(options: TableOptions): TableRow {
  const alpha = allPropose(MODEL.n, 0);
  const ends = [withCrash(alpha, P, 1, [1, 2, Q]), withCrash(alpha, P, 1, [1, 2])] as const;
  const links = detourSteps(MODEL, ends, [
    { crash: { process: Q, round: 2, reaches: [1] }, witness: 1 },
    { crash: { process: Q, round: 2, reaches: [] }, witness: 2 },
  ]);
  const numbered = links.map((step, at) => ({ ...step, index: BigInt(at), name: undefined }));
  const frames = detourFrames({ model: MODEL, steps: numbered });
  const steps = frames.steps.map(
    ({ execution, index }, at): PlannedStep => ({
      execution,
      index,
      name: NAMES[at],
      relation: at > 0 ? relationTo(frames, at) : undefined,
    }),
  );

  const { names = DEFAULT_NAMES, caption, messages } = options;
  const p = processName(names, P);
  const q = processName(names, Q);
  const label = 'The step for $n = 4$ and $f = 2$';
  const roles = `Here $k = 1$, $j = 0$, $p$ is ${p}, and $q$ is ${q}. Each ∼ names a witness.`;
  const drawn = messages === 'all' ? '' : ` Only the messages of ${p} and ${q} are drawn.`;
  const explanation = caption === false ? undefined : roles + drawn;
  const captions = {
    out: `silence ${q} from round 2`,
    turn: `lose ${p}→${q}`,
    back: `restore ${q}`,
    noLink: `${q} tells everyone`,
  };
  const row = tableRow({ role: 'step', label, explanation, steps }, MODEL, options);
  return { ...row, detour: isWordless(options) ? {} : captions };
}
