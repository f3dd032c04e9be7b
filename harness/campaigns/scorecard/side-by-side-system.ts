// Several systems in one run, each on its own group of nodes, so that their speeds are measured at the same time on the same machine.

import { defined } from '../../core/defined.ts';
import type { Node } from '../../core/environment.ts';
import { UsageError } from '../../core/errors.ts';
import type { System } from '../../core/system.ts';
import { systemDefaults } from '../../core/system-defaults.ts';

/** The first system runs on the first `groupSize` nodes. */
export function sideBySide(systems: readonly System[], groupSize: number): System {
  const [first] = systems;
  if (first === undefined) throw new UsageError('no system to compare');
  const { ports, software, folder, objects, calls } = first;
  const groupByNode = new Map<string, number>();
  const systemOf = (node: Node): System => systems[groupByNode.get(node.name) ?? 0] ?? first;
  const group = (node: Node, nodes: readonly Node[]) => {
    for (const [i, each] of nodes.entries()) groupByNode.set(each.name, Math.floor(i / groupSize));
    return nodes.filter((each) => groupByNode.get(each.name) === groupByNode.get(node.name));
  };
  return {
    ...systemDefaults,
    name: systems.map(({ name }) => name).join('-beside-'),
    ports,
    ...defined({ software, folder, objects, calls }),
    description: { systems: systems.map(({ name }) => name) },
    setUp(node, nodes) {
      const members = group(node, nodes);
      return systemOf(node).setUp(node, members);
    },
    start(node, nodes, signal) {
      const members = group(node, nodes);
      return systemOf(node).start(node, members, signal);
    },
    awaitReady: (node, signal, object) => systemOf(node).awaitReady(node, signal, object),
    expectSingleValues() {
      for (const system of systems) system.expectSingleValues?.();
    },
    openClient: (node, signal, object) => systemOf(node).openClient(node, signal, object),
    stop: (node) => systemOf(node).stop(node),
  };
}
