// The suggested neighbors that each broadcast node receives at startup. Pure.

type Neighbours = (node: number, count: number) => readonly number[];

const shapes = {
  /** Rows of nearly equal length; a node has at most four neighbors. */
  grid(node, count) {
    const width = Math.ceil(Math.sqrt(count));
    const column = node % width;
    return [
      node - width,
      ...(column > 0 ? [node - 1] : []),
      ...(column < width - 1 ? [node + 1] : []),
      node + width,
    ];
  },
  line: (node) => [node - 1, node + 1],
  total: (_, count) => Array.from({ length: count }, (_each, other) => other),
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
} satisfies Record<string, Neighbours>;

export type TopologyName = keyof typeof shapes;

export const topologyNames = Object.keys(shapes) as readonly TopologyName[];

export function topologyOf(
  name: TopologyName,
  nodes: readonly string[],
): { readonly [node: string]: readonly string[] } {
  const neighboursOf: Neighbours = shapes[name];
  return Object.fromEntries(
    nodes.map((node, number) => [
      node,
      neighboursOf(number, nodes.length).flatMap((other) => (other === number ? [] : (nodes[other] ?? []))),
    ]),
  );
}

/** Each node has so many children. */
function tree(children: number): Neighbours {
  return (node) => [
    ...(node === 0 ? [] : [Math.floor((node - 1) / children)]),
    ...Array.from({ length: children }, (_, child) => node * children + child + 1),
  ];
}
