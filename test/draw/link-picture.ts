import { changes } from '../../src/draw/model/changes.js';
import { describe } from '../../src/draw/model/describe.js';
import { diagram, type Row } from '../../src/draw/model/diagram.js';
import { type DrawnRun, type KnownRelation, picture } from '../../src/draw/model/picture.js';

interface Link {
  readonly first: DrawnRun;
  readonly second: DrawnRun;
  readonly relation: KnownRelation;
  /** The processes that are correct in both executions and can distinguish them. */
  readonly differ: readonly number[];
  readonly caption: string;
}

/** A picture of two executions with every mark that a link can have, for the renderers. */
export function link({ first, second, relation, differ, caption }: Link) {
  const signAt = (process: number): Row['sign'] => {
    if (differ.includes(process)) return '≠';
    return relation.kind === 'similar' && process === relation.witness ? '=' : undefined;
  };
  const draw = ({ run }: DrawnRun, other: DrawnRun) => {
    const drawn = diagram(run, { highlight: relation.witness, changes: changes(run, other.run) });
    return { ...drawn, rows: drawn.rows.map((row) => ({ ...row, sign: signAt(row.process) })) };
  };
  const cells = [
    { diagram: draw(first, second), name: first.name, relation: undefined },
    { diagram: draw(second, first), name: second.name, relation },
  ];
  const description = `First: ${describe(first.run, {})} Second: ${describe(second.run, {})}`;
  return picture(caption, description, cells, caption);
}
