// Builds one `System` from an adapter with roles. Each role is a system of identical nodes, and each call goes to the node's role.

import type { Service } from '../../../docker/compose/compose-services.ts';
import type { Node } from '../../../harness/core/environment.ts';
import { UsageError } from '../../../harness/core/errors.ts';
import type { System, SystemRole } from '../../../harness/core/system.ts';
import { adapterSystem } from '../adapter-system.ts';
import type { Placement } from '../startup/placement.ts';
import { validateStore } from '../validate-adapter.ts';
import { dependenciesOf } from './dependencies.ts';
import { joinRoles } from './join-roles.ts';
import { layOut, type NodeLayout } from './layout.ts';
import { OrderedStartup } from './ordered-startup.ts';
import { replacedImages, roleAdapter, softwareOfRoles } from './role-adapter.ts';
import { nodeHooks, type StoreWithRoles } from './role-fields.ts';
import { commandWithRunAddresses } from './run-addresses.ts';
import { serviceVersions } from './service-versions.ts';

export interface SystemOptions {
  /** How errors name the adapter. */
  readonly subject: string;
  /** The adapter's directory. */
  readonly directory?: string | undefined;
  /** The value of `--image`. */
  readonly image?: string | undefined;
  /** The services in the adapter's Compose file. */
  readonly services?: readonly Service[] | undefined;
}

/** Throws UsageError. */
export function rolesSystem(
  adapter: StoreWithRoles,
  { subject, directory, image, services }: SystemOptions,
): System {
  const layouts = withSubject(subject, () => layOut(adapter, services));
  const replaced = replacedImages(image, layouts);
  let nodes: readonly Node[] = [];
  const startup = new OrderedStartup(layouts, (node) => systemOf(node));
  const lifecycle = lifecycleOf(startup, layouts);
  const roles = [...Map.groupBy(layouts, ({ role }) => role)].map(([name, members]): SystemRole => {
    const tagged = services && withSubject(subject, () => serviceVersions(adapter, name, layouts, replaced));
    const store = roleAdapter(adapter, name, members, tagged);
    const problem = validateStore(store);
    if (problem !== undefined) throw new UsageError(`${subject} ${problem} (for the role ${name})`);
    const isStandIn = adapter.roles?.[name]?.standIn === true;
    if (isStandIn && members.some(({ servesClients }) => servesClients))
      throw new UsageError(
        `${subject} has clients that connect to ${name}, which is a stand-in; remove its standIn, or name another role in clients`,
      );
    const placement = placementOf(
      name,
      layouts,
      () => nodes,
      nodeHooks.some((hook) => store[hook] !== undefined),
    );
    const ownImage = services === undefined ? replaced.get(members[0]?.name ?? '') : tagged?.replacement;
    return {
      name,
      nodes: members.map((node) => node.name),
      clientNodes: members.flatMap((node) => (node.servesClients ? node.name : [])),
      ...(members.every(({ isOneShot }) => isOneShot) && { isOneShot: true }),
      ...(isStandIn && { isStandIn }),
      ...(members.some(({ mayComplete }) => mayComplete) && { mayComplete: true }),
      system: { ...adapterSystem(store, { directory, image: ownImage, placement }), ...lifecycle },
    };
  });
  const { systemOf, ...joined } = joinRoles(roles);
  const ofRole = (role: string) => roles.find(({ name }) => name === role)?.system.software ?? {};
  const software = softwareOfRoles(layouts, ofRole, replaced);
  return {
    ...joined,
    ...(software && { software }),
    fixedPorts: Object.fromEntries(
      layouts.map((node) => [node.name, joined.adapterSteps ? reachablePorts(node) : node.ports]),
    ),
    setUp(node, all) {
      nodes = all;
      startup.reset(node, all);
      return joined.setUp(node, all);
    },
    adopt(all) {
      nodes = all;
      joined.adopt(all);
    },
    start: (node, _, signal, onError) => startup.start(node, signal, onError),
    awaitReady: (node, signal, object, onError) => startup.awaitReady(node, signal, object, onError),
    warnings: async (all, signal) => [...startup.warnings, ...(await joined.warnings(all, signal))],
    ...lifecycle,
  };
}

/** Each role has these too, for the faults that see only one role. */
function lifecycleOf(startup: OrderedStartup, layouts: readonly NodeLayout[]) {
  const dependencies = new Map(layouts.map((layout) => [layout.name, dependenciesOf(layout, layouts)]));
  return {
    markCompleted: (node) => startup.markCompleted(node),
    mayComplete: (node) => startup.mayComplete(node),
    hasCompleted: (node) => startup.hasCompleted(node),
    maxRestarts: (node) => layouts.find(({ name }) => name === node)?.maxRestarts,
    restartsAfter: (exit) => startup.restartsAfter(exit),
    dependenciesOf: (node) => dependencies.get(node) ?? [],
    observeHealthy: () => startup.observeHealthy(),
    checkHealth: (node, signal) => startup.checkHealth(node, signal),
  } satisfies Partial<System>;
}

function placementOf(
  role: string,
  layouts: readonly NodeLayout[],
  nodes: () => readonly Node[],
  hasHooks: boolean,
): Placement {
  const layoutOf = (node: Node) => layouts.find(({ name }) => name === node.name) as NodeLayout;
  return {
    role,
    roles: () => Map.groupBy(nodes(), (node) => layoutOf(node).role),
    servesClients: (node) => layoutOf(node).servesClients,
    listens(node) {
      const { servesClients, ports, service } = layoutOf(node);
      // Nothing says that a worker listens at all.
      const isNeeded = hasHooks || layouts.some(({ waitsFor }) => waitsFor.get(node.name) === 'ready');
      return servesClients || ports['client'] !== undefined || (service === undefined && isNeeded);
    },
    hasFixedPort: (node) => layoutOf(node).ports['client'] !== undefined,
    hasKnownPort: (node) =>
      layoutOf(node).service === undefined || 'client' in reachablePorts(layoutOf(node)),
    command: (node, command) => commandWithRunAddresses(command, node, layouts),
  };
}

/** Actions and properties may also connect to a service's only port. Nothing waits for the service to listen there. */
function reachablePorts({ ports, service }: NodeLayout): NodeLayout['ports'] {
  const [client, ...others] = new Set(service?.ports);
  return client === undefined || others.length > 0 ? ports : { client, ...ports };
}

function withSubject<T>(subject: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof UsageError
      ? new UsageError(`${subject} ${error.message}`, { cause: error })
      : error;
  }
}
