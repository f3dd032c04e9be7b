// The nodes of a system with roles: what each runs, what it waits for, and whether it serves clients.

import { numberedNodes } from '../../../docker/compose/compose-config.ts';
import type { Condition, Service } from '../../../docker/compose/compose-services.ts';
import { inferRoles } from '../../../docker/compose/infer-roles.ts';
import { UsageError } from '../../../harness/core/errors.ts';
import { allowedInstead } from '../../../harness/core/nearest-word.ts';
import { hasJobName, mayBeJob } from './jobs.ts';
import type { StoreRole, StoreWithRoles } from './role-fields.ts';
import { isPort } from './validate-roles.ts';

/** `ready` means healthy, listening if the node's port is known, and prepared by the adapter. */
export type Wait = Condition | 'ready';

export interface NodeLayout {
  readonly name: string;
  readonly role: string;
  /** Absent if the role's `start` decides what the node runs. */
  readonly service?: Service;
  readonly servesClients: boolean;
  readonly isOneShot: boolean;
  /** Whether exiting with 0 means that it has done its work. */
  readonly mayComplete: boolean;
  readonly restart: NonNullable<StoreRole['restart']>;
  readonly maxRestarts?: number | undefined;
  /** By node. */
  readonly waitsFor: ReadonlyMap<string, Wait>;
  /** The ports whose numbers are fixed. */
  readonly ports: Readonly<Record<string, number>>;
}

type Placed = Pick<NodeLayout, 'name' | 'role' | 'service'>;

/** The nodes, role by role. `services` come from the adapter's Compose file. Throws UsageError with a clause about the adapter. */
export function layOut(adapter: StoreWithRoles, services?: readonly Service[]): readonly NodeLayout[] {
  const { roles = {} } = adapter;
  const nodes = services === undefined ? declaredNodes(roles) : serviceNodes(roles, services);
  const twice = nodes.find(({ name }, i) => nodes.findIndex((other) => other.name === name) !== i);
  if (twice !== undefined) throw new UsageError(`has two nodes named ${twice.name}`);
  const clientPorts = clientsOf(adapter, nodes);
  const isOneShot = ({ role, service }: Placed): boolean =>
    roles[role]?.oneShot ??
    services?.some(({ dependsOn }) => dependsOn[service?.name ?? ''] === 'completed') ??
    false;
  const looksLikeJob = ({ name, role, service }: Placed): boolean => {
    if (service === undefined || clientPorts.has(name) || roles[role]?.oneShot === false) return false;
    const isReplica = nodes.some((other) => other.role === role && other.name !== name);
    return (!isReplica || hasJobName(name)) && mayBeJob(service, services ?? []);
  };
  const laidOut = nodes.map((node): NodeLayout => {
    const { ports = [], dependsOn = [], restart = adapter.restart } = roles[node.role] ?? {};
    const ofRoles = dependsOn.flatMap((role) =>
      named(role, nodes, `has an invalid dependsOn in the role ${node.role}`),
    );
    const ofServices = nodes.flatMap(({ name, service }) => {
      const condition = new Map(Object.entries(node.service?.dependsOn ?? {})).get(service?.name ?? '');
      return condition === undefined ? [] : [[name, condition] as const];
    });
    const client = clientPorts.get(node.name);
    return {
      ...node,
      servesClients: clientPorts.has(node.name),
      isOneShot: isOneShot(node),
      mayComplete: isOneShot(node) || looksLikeJob(node),
      restart: restart ?? node.service?.restart ?? 'no',
      maxRestarts: restart === undefined ? node.service?.maxRestarts : undefined,
      waitsFor: new Map<string, Wait>([
        ...ofServices,
        ...ofRoles.map((other) => [other.name, isOneShot(other) ? 'completed' : 'ready'] as const),
      ]),
      ports: {
        ...Object.fromEntries(Array.isArray(ports) ? [] : Object.entries(ports)),
        ...(client !== undefined && { client }),
      },
    };
  });
  refuseContradictions(laidOut);
  return laidOut;
}

function declaredNodes(roles: Readonly<Record<string, StoreRole>>): readonly Placed[] {
  return Object.entries(roles).flatMap(([role, { count = 1 }]) =>
    numberedNodes(role, count).map((name) => ({ name, role })),
  );
}

function serviceNodes(
  roles: Readonly<Record<string, StoreRole>>,
  services: readonly Service[],
): readonly Placed[] {
  const names = services.map(({ name }) => name);
  const listed = Object.entries(roles).flatMap(([role, { services: members }]) =>
    members ? [[role, members] as const] : [],
  );
  const taken = listed.flatMap(([, members]) => members);
  const unknown = taken.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new UsageError(
      `has a role with the unknown service '${unknown}'; ${allowedInstead(unknown, names)}`,
    );
  const inferred = [...inferRoles(names.filter((name) => !taken.includes(name)))];
  const all = [...inferred, ...listed];
  const found = all.map(([role]) => role);
  const empty = Object.keys(roles).find((role) => !found.includes(role));
  if (empty !== undefined)
    throw new UsageError(
      `has a role ${empty} without services; list them in its services, or use an inferred role: ${found.join(', ')}`,
    );
  return [...new Set(found)].flatMap((role) =>
    all
      .flatMap(([each, members]) => (each === role ? members : []))
      .flatMap((member) => services.filter(({ name }) => name === member))
      .flatMap((service) => service.nodes.map((name) => ({ name, role, service }))),
  );
}

/** The nodes that serve clients, each with its port if `clients` gives one. */
function clientsOf(
  { clients, compose, roles = {} }: StoreWithRoles,
  nodes: readonly Placed[],
): ReadonlyMap<string, number | undefined> {
  const names = [...new Set(nodes.map(({ role }) => role))];
  const example = (role = names[0]) => `clients: '${role}${compose === undefined ? '' : ':8080'}'`;
  if (clients === undefined && names.length > 1)
    throw new UsageError(
      `must say which of its roles (${names.join(', ')}) clients connect to, as in ${example()}`,
    );
  const entries = [clients ?? names].flat().flatMap((entry) => {
    const [name = '', text] = entry.split(/:(.*)/s);
    const port = text === undefined ? undefined : Number(text);
    if (port !== undefined && !isPort(port))
      throw new UsageError(`has clients with the invalid port '${text}'; write ${example(name)}`);
    const served = named(name, nodes, 'has invalid clients');
    if (
      compose !== undefined &&
      port === undefined &&
      served.some(({ role }) => Object(roles[role]?.ports).client === undefined)
    )
      throw new UsageError(
        `must say on which port of its container ${name} serves clients, as in ${example(name)}`,
      );
    return served.map((node) => [node.name, port] as const);
  });
  return new Map(entries);
}

/** The nodes of the role, service or node with this name. `context` begins the error message. Throws UsageError. */
export function named<Node extends Placed>(
  name: string,
  nodes: readonly Node[],
  context: string,
): readonly Node[] {
  const namesOf = ({ name: node, role, service }: Placed) => [role, service?.name ?? role, node];
  const found = nodes.filter((node) => namesOf(node).includes(name));
  if (found.length > 0) return found;
  const known = [...new Set(nodes.flatMap(namesOf))];
  throw new UsageError(`${context}: there is no service or role '${name}'; ${allowedInstead(name, known)}`);
}

function refuseContradictions(nodes: readonly NodeLayout[]): void {
  const exiting = nodes.find(({ servesClients, isOneShot }) => servesClients && isOneShot);
  if (exiting !== undefined)
    throw new UsageError(`has clients that connect to ${exiting.name}, which exits before they start`);
  let waiting = nodes;
  while (waiting.length > 0) {
    const names = waiting.map(({ name }) => name);
    waiting = waiting.filter(({ waitsFor }) => names.some((name) => waitsFor.has(name)));
    if (waiting.length === names.length)
      throw new UsageError(`has a cycle of dependencies, so ${names.join(', ')} would never start`);
  }
}
