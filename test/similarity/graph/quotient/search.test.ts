import { expect, test } from 'vitest';
import { QuotientSearch } from '../../../../src/similarity/graph/quotient/search.js';
import { States } from '../../../../src/similarity/graph/quotient/states.js';
import { runToEnd } from '../../../../src/support/work.js';

/**
 * A search whose distances are made up: those of the executions that are searched for never told
 * these rules apart.
 */
function searched(): QuotientSearch {
  const states = new States({ n: 3, f: 1, rounds: 1 }, false);
  runToEnd(states.find());
  const search = new QuotientSearch(states);
  runToEnd(search.run(true));
  search.distances.fill(0);
  return search;
}

function set(search: QuotientSearch, state: number, position: number, distance: number): void {
  search.distances[search.firstView[state]! + position] = distance;
}

test('an execution’s distance from the start of the search is that of its nearest view', () => {
  const search = searched();
  set(search, search.zero, 0, 5);
  expect(runToEnd(search.eccentricity())).toBe(1);
  for (const position of [1, 2]) set(search, search.zero, position, 5 + position);
  // where p0 crashes late: p1's view is 6, p2's is 7
  expect(runToEnd(search.eccentricity())).toBe(7);
});

test(
  'correct processes hear senders independently, so the farthest execution combines the ' +
    'farthest view of each process',
  () => {
    const search = searched();
    const { zero, links } = search;
    const way = links.sets(3).indexOf(0b100);
    set(search, zero, 0, 5);
    set(search, links.target(zero, way), links.position(zero, way, 1), 7);
    expect(runToEnd(search.eccentricity())).toBe(6);
  },
);
