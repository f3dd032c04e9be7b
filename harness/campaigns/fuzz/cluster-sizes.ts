// The numbers of nodes that the trials of a campaign have. Pure.

import { plural } from '../../../checkers/plural.ts';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import type { FuzzOptions } from './fuzz-options.ts';

type SizeOptions = Pick<FuzzOptions, 'nodes' | 'sizes'>;

/** The smallest cluster that survives the loss of a node. */
const minReplicated = 3;

/** In ascending order. All trials draw from the same faults, so a cluster that is too small for them is left out. */
export function drawnSizes({ sizes = [] }: SizeOptions): readonly number[] {
  const min = Math.min(minReplicated, Math.max(...sizes));
  return [...new Set(sizes)].filter((size) => size >= min).sort((a, b) => a - b);
}

/** The nodes that the opening and most trials have. Undefined if the options leave that to the campaign. */
export function mainNodes(options: SizeOptions): FuzzOptions['nodes'] {
  return options.nodes ?? drawnSizes(options)[0];
}

export function undrawnSizes(options: SizeOptions): readonly UncheckedItem[] {
  const drawn = drawnSizes(options);
  return (options.sizes ?? [])
    .filter((size) => !drawn.includes(size))
    .map((size) =>
      unchecked({
        level: 'detail',
        name: `fuzzing with ${plural(size, 'node')}`,
        why: 'a cluster without a spare node needs a campaign of its own',
      }),
    );
}

/** `nodes` and `sizes` answer the same question, so either of them replaces both. */
export function withOverrides(options: FuzzOptions, overrides: FuzzOptions): FuzzOptions {
  const { nodes: _nodes, sizes: _sizes, ...others } = options;
  return { ...((overrides.nodes ?? overrides.sizes) === undefined ? options : others), ...overrides };
}
