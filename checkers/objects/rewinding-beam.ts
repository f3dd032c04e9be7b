// A beam search that stays narrow while it gets further. At a dead end it goes back and tries again at the next level, which goes back
// twice as far, and at which the caller keeps more orders. It returns to level 0 once it has passed the dead end.

export interface BeamSearch<Order> {
  readonly start: Order;
  /** The number of layers after the start. */
  readonly depth: number;
  readonly levelCount: number;
  /** Extends the orders at this depth by one layer, and returns the best first. */
  readonly nextLayer: (orders: readonly Order[], depth: number, level: number) => Order[];
}

const LAYERS_PAST_DEAD_END = 2;

/** The best order of the last layer; undefined if a dead end remains at the highest level. */
export function searchWithRewinds<Order>(search: BeamSearch<Order>): Order | undefined {
  const { levelCount } = search;
  const layers: Order[][] = [[search.start]];
  let level = 0;
  let lastDeadEnd = -1;
  while (layers.length <= search.depth) {
    const depth = layers.length - 1;
    if (depth > lastDeadEnd + LAYERS_PAST_DEAD_END) level = 0;
    const layer = search.nextLayer(layers[depth]!, depth, level);
    if (layer.length > 0) {
      layers.push(layer);
      // Frees the alternatives that are too old to go back to.
      if (depth >= 2 ** levelCount) layers[depth - 2 ** levelCount]!.length = 1;
      continue;
    }
    if (++level === levelCount) return undefined;
    lastDeadEnd = Math.max(lastDeadEnd, depth);
    layers.length = Math.max(1, layers.length - 2 ** level);
  }
  return layers.at(-1)![0];
}
