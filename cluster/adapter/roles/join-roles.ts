// Joins the systems of several roles into one, which hands each call to the role of its node.

import type { Node } from '../../../harness/core/environment.ts';
import type { RoleSystem, System, SystemRole } from '../../../harness/core/system.ts';
import { systemDefaults } from '../../../harness/core/system-defaults.ts';

type Joined = Omit<System, 'start' | 'awaitReady'> & { readonly systemOf: (node: Node) => System };

/** Properties of nodes, such as `syncsLater`, `releases` and `administration`, stay with their roles. */
export function joinRoles(roles: readonly SystemRole[]): Joined {
  const systems = roles.map(({ system }) => system);
  const roleOf = (node: Node) => roles.find(({ nodes }) => nodes.includes(node.name)) as SystemRole;
  const systemOf = (node: Node): System => roleOf(node).system;
  const own = (role: SystemRole, nodes: readonly Node[]) => nodes.filter((node) => roleOf(node) === role);
  /** Calls each role that has some of the nodes. */
  const each = <T>(
    nodes: readonly Node[],
    call: (system: System, its: readonly Node[], role: string) => T | Promise<T>,
  ) =>
    Promise.all(
      roles
        .filter((role) => own(role, nodes).length > 0)
        .map(async (role) => call(role.system, own(role, nodes), role.name)),
    );
  const has = (member: keyof RoleSystem): boolean => systems.some((system) => system[member] !== undefined);
  const { system: front } = roles.find(({ clientNodes }) => clientNodes.length > 0) as SystemRole;
  const { name, description, objects = {}, folder, usualFaults, usualPorts } = front;
  return {
    ...systemDefaults,
    name,
    description,
    objects,
    listsOutage: front.listsOutage,
    ...(front.adapterSteps && { adapterSteps: front.adapterSteps }),
    ...(folder !== undefined && { folder }),
    ...(usualFaults && { usualFaults }),
    ...(front.egress !== undefined && { egress: front.egress }),
    ...(usualPorts && { usualPorts }),
    ports: [...new Set(systems.flatMap(({ ports }) => ports))],
    roles,
    systemOf,
    setUp: (node, nodes) => systemOf(node).setUp(node, own(roleOf(node), nodes)),
    adopt(nodes) {
      for (const role of roles) role.system.adopt(own(role, nodes));
    },
    closeConnections() {
      for (const system of systems) system.closeConnections?.();
    },
    configurationFiles: () => systems.flatMap((system) => system.configurationFiles?.() ?? []),
    lostFirstWrite: () => systems.map((system) => system.lostFirstWrite?.()).find(Boolean),
    stop: (node) => systemOf(node).stop(node),
    warnings: async (nodes, signal) =>
      (await each(nodes, (system, its) => system.warnings(its, signal))).flat(),
    async versions(nodes) {
      const found = await each(nodes, async (system, its, role) =>
        Object.values(await system.versions(its)).map((version) => [role, version] as const),
      );
      return Object.fromEntries(found.flat());
    },
    expectSingleValues() {
      for (const system of systems) system.expectSingleValues?.();
    },
    openClient: (node, ...rest) => systemOf(node).openClient(node, ...rest),
    ...(front.openKeptClient && {
      openKeptClient: (node, ...rest) =>
        systemOf(node).openKeptClient?.(node, ...rest) ?? systemOf(node).openClient(node, ...rest),
    }),
    ...(front.hasWeakCas && { hasWeakCas: true }),
    ...(front.rollsBack === true && { rollsBack: true }),
    ...(front.startClients && {
      async startClients(nodes, signal, object) {
        const started = await each(nodes, (system, its) => system.startClients?.(its, signal, object));
        return {
          [Symbol.dispose]() {
            for (const clients of started) clients?.[Symbol.dispose]();
          },
        };
      },
    }),
    ...(has('leaders') && {
      leaders: async (nodes, signal) =>
        (await each(nodes, (system, its) => system.leaders?.(its, signal) ?? [])).flat(),
    }),
    // With several roles, the center of the traffic is the database, not a leader.
    ...(!has('leaders') && (roles.length > 1 || front.leaderless) && { leaderless: true }),
    ...(has('status') && {
      async status(node, signal) {
        const { name: group, system } = roleOf(node);
        if (system.status === undefined) throw new Error(`the role ${group} has no status`);
        return { ...(await system.status(node, signal)), group };
      },
    }),
    ...(front.assertionOutput && { assertionOutput: front.assertionOutput }),
    commandWords: () => systems.flatMap((system) => system.commandWords()),
    logs: { files: (node) => systemOf(node).logs?.files?.(node) ?? [] },
    faults: Object.fromEntries(systems.flatMap(({ faults }) => Object.entries(faults))),
    ...programsAndSettings(systems, front, systemOf),
  };
}

function programsAndSettings(
  systems: readonly RoleSystem[],
  front: RoleSystem,
  systemOf: (node: Node) => System,
): Pick<System, 'programs' | 'settings' | 'readSettings'> {
  return {
    readSettings: () => systems.flatMap((system) => system.readSettings?.() ?? []),
    programs: {
      names: () => [...new Set(systems.flatMap(({ programs }) => programs?.names() ?? []))],
      async act(node, program, action) {
        const { programs } = systemOf(node);
        return programs?.names().includes(program) === true && programs.act(node, program, action);
      },
    },
    ...(front.settings && {
      settings: {
        choices: front.settings.choices,
        choose(values) {
          for (const { settings } of systems) settings?.choose(values);
        },
      },
    }),
  };
}
