// Several systems in one run, each on its own group of nodes, so that their speeds are measured at the same time on the same machine.

import { defined } from '../../core/defined.ts';
import type { Node } from '../../core/environment.ts';
import { UsageError } from '../../core/errors.ts';
import type { System } from '../../core/system.ts';

/** The first system runs on the first `groupSize` nodes. */
export function sideBySide(systems: readonly System[], groupSize: number): System {
  const [first] = systems;
  if (first === undefined) throw new UsageError('no system to compare');
  const { ports, software, folder: directory, objects, calls } = first;
  const places = new Map<string, number>();
  const systemOf = (node: Node): System => systems[places.get(node.name) ?? 0] ?? first;
  const group = (node: Node, nodes: readonly Node[]) => {
    for (const [i, each] of nodes.entries()) places.set(each.name, Math.floor(i / groupSize));
    return nodes.filter((each) => places.get(each.name) === places.get(node.name));
  };
  return {
    name: systems.map(({ name }) => name).join('-beside-'),
    ports,
    ...defined({ software, directory, objects, calls }),
    description: { systems: systems.map(({ name }) => name) },
    setUp(node, nodes) {
      const own = group(node, nodes);
      return systemOf(node).setUp(node, own);
    },
    start(node, nodes, signal) {
      const own = group(node, nodes);
      return systemOf(node).start(node, own, signal);
    },
    awaitReady: (node, signal, object) => systemOf(node).awaitReady(node, signal, object),
    openClient: (node, signal, object) => systemOf(node).openClient(node, signal, object),
    stop: (node) => systemOf(node).stop(node),
  };
}
