// Builds a `System` from the functions of an adapter whose nodes are all alike.

import { dirname, resolve } from 'node:path';
import { actions } from '../../checkers/actions/steps.ts';
import type { Json } from '../../checkers/json.ts';
import { readAssertionOutput } from '../../harness/controller/observers/assertions/assertion-files.ts';
import type { Node } from '../../harness/core/environment.ts';
import { UsageError } from '../../harness/core/errors.ts';
import type { RoleSystem } from '../../harness/core/system.ts';
import { systemDefaults } from '../../harness/core/system-defaults.ts';
import { realTime } from '../../harness/core/time/run-time.ts';
import { type ActionSystem, openActionClient } from './actions/action-client.ts';
import { declaredSteps } from './actions/declared-steps.ts';
import type { ErrorLists } from './actions/error-outcomes.ts';
import { isListedInLog } from './actions/listed-in-log.ts';
import type { Store, StoreNode } from './adapter.ts';
import { adapterSoftware } from './adapter-images.ts';
import { openStoreClient } from './clients/adapter-client.ts';
import { withNodeNames } from './clients/answering-node.ts';
import { describeResult, registerKinds } from './clients/call-results.ts';
import { ClientPool, withClientProcess } from './clients/client-pool.ts';
import { followingClient } from './clients/follow-leader.ts';
import { untilAborted } from './clients/fresh-signal.ts';
import { callsOf } from './clients/store-calls.ts';
import { localhostPortsOf } from './nodes/localhost-ports.ts';
import { restartsAfter } from './nodes/restart-policy.ts';
import { storeAdministration } from './nodes/store-administration.ts';
import { systemFaults } from './nodes/store-faults.ts';
import { actOnProcess } from './nodes/store-processes.ts';
import { parseStatus } from './nodes/store-status.ts';
import { watchedSettings } from './nodes/watched-settings.ts';
import { checkClientPort } from './startup/await-listening.ts';
import { type Asked, findApart } from './startup/find-apart.ts';
import type { Placement } from './startup/placement.ts';
import { StoreCluster } from './startup/store-cluster.ts';

interface AdapterOptions {
  readonly directory?: string | undefined;
  readonly image?: string | undefined;
  /** Set if the adapter is one role of a system. */
  readonly placement?: Placement;
}

/** The adapter must have passed `validateStore`. See `storeSystem` for the options. */
export function adapterSystem<Connection = StoreNode>(
  given: Store<Connection>,
  { directory, image, placement }: AdapterOptions,
): RoleSystem {
  const pool = given.client && new ClientPool(given as unknown as Store);
  const store: Store<Connection> = withNodeNames(
    (pool === undefined ? given : withClientProcess(given as unknown as Store, pool)) as Store<Connection>,
    () => cluster.nodes.map(viewOf),
  );
  const localhostPorts = localhostPortsOf(store);
  const ports = [
    ...new Set(['client', 'peer', ...(store.ports ?? []), ...Object.keys(localhostPorts?.(1) ?? {})]),
  ];
  const objects = Object.entries(callsOf(store)).map(([object, calls]) => [
    object,
    // A `poll` reads the stream that `watch` returns.
    Object.keys({ ...calls, ...(object === 'kv' && 'watch' in calls && { poll: true }) }),
  ]);
  const { software, ...releases } = adapterSoftware(given, directory, image);
  const cluster = new StoreCluster(store, ports, releases, placement);
  const viewOf = (node: Node): StoreNode => cluster.viewOf(node);
  const seen = observations(store, cluster);

  const system: RoleSystem = {
    ...systemDefaults,
    name: store.name,
    ports,
    description: {},
    ...(store.egress !== undefined && { egress: store.egress }),
    ...seen,
    ...(store.versions && {
      releases: {
        versions: releases.versions,
        canDowngrade: store.canDowngrade !== false,
        of: (node) => cluster.versions.chosen(node),
        choose: (node, version) => cluster.versions.choose(node, version),
      },
      startedVersion: (node) => cluster.versions.started(node),
    }),
    ...settingsOf(store, cluster),
    programs: programsOf(cluster),
    assertionOutput: readAssertionOutput,
    commandWords: () => [...cluster.commandWords],
    ...storeAdministration(store, cluster, seen.leaders),
    ...(store.usualPorts && { usualPorts: store.usualPorts }),
    ...(localhostPorts && { localhostPorts }),
    ...(store.usualFaults && { usualFaults: store.usualFaults }),
    ...(directory === undefined ? {} : { folder: directory }),
    ...(software && { software }),
    objects: Object.fromEntries(objects) as Record<string, string[]>,
    setUp: (node, nodes) => cluster.setUp(node, nodes),
    adopt(nodes) {
      cluster.nodes = nodes;
      cluster.isAdopted = true;
    },
    start: (node, _, signal) => cluster.start(node, signal),
    awaitReady(node, signal, object, onError) {
      const awaitReady = () => cluster.awaitReady(node, signal, object, onError);
      return pool === undefined ? awaitReady() : pool.whileStarting(awaitReady);
    },
    checkHealth: checkClientPort,
    hasServed: (node) => cluster.hasServed(node),
    configurationFiles: () => [...cluster.configurationFiles],
    lostFirstWrite: () => cluster.lostFirstWrite,
    closeConnections: () => cluster.closeConnections(),
    warnings: (nodes, signal) => formationWarnings(store, cluster, nodes, signal),

    ...(pool && {
      startClients: (nodes, signal, object = 'register') =>
        pool.start(nodes.map(viewOf), object, nodes[0]?.time ?? realTime, signal),
    }),

    expectSingleValues: () => void registerKinds(store).add('a single value'),
    openClient: clientOpener(store, cluster, false),
    ...(given.connect &&
      store.alwaysReconnect !== true && { openKeptClient: clientOpener(store, cluster, true) }),
    ...(store.alwaysReconnect === false && { rollsBack: true }),

    ...declaredTraits(store, directory),
    async stop(node) {
      await node.signal('SIGTERM');
    },
  };
  return withActions(system, { adapter: given, cluster, placement, directory });
}

function programsOf<Connection>(cluster: StoreCluster<Connection>): NonNullable<RoleSystem['programs']> {
  return {
    names: () => cluster.programs,
    async act(node, program, action) {
      if (action === 'start') cluster.countStart(node);
      const result = await actOnProcess(node, program, action);
      if (action === 'start') cluster.followRestart(node);
      return result;
    },
  };
}

function declaredTraits<Connection>(store: Store<Connection>, directory = '.'): Partial<RoleSystem> {
  return {
    restartsAfter: (exit) => restartsAfter(exit, store.restart),
    listsOutage: (text) => isListedInLog(text, (store as ErrorLists).outageErrors),
    ...(store.dataFiles && { dataFiles: store.dataFiles }),
    ...(store.syncsLater && { syncsLater: true }),
    ...(store.leaderless && { leaderless: true }),
    ...(store.raft === true && { raft: true }),
    ...(store.raft === false && { isNotRaft: true }),
    ...(store.strictCas === false && { hasWeakCas: true }),
    ...(store.raft === true && { availableWithMajority: true }),
    ...(store.availableWithMajority !== undefined && { availableWithMajority: store.availableWithMajority }),
    ...(store.protoFiles && {
      protoFiles: store.protoFiles.map((file) => resolve(directory, file)),
    }),
    ...(store.raftMessage && {
      raftMessage: (message, label) => store.raftMessage?.(Object(message), label) as Json | undefined,
    }),
  };
}

/** Adds the object `actions` if the adapter has any. */
function withActions<Connection>(system: RoleSystem, parts: ActionSystem<Connection>): RoleSystem {
  const steps = declaredSteps(parts.adapter).map(({ step }) => step);
  if (steps.length === 0) return system;
  const opener =
    (other: RoleSystem['openClient'], keepsConnection: boolean): RoleSystem['openClient'] =>
    (node, signal, object, isOwnCall) =>
      object === actions
        ? openActionClient(parts, node, signal, keepsConnection)
        : other(node, signal, object, isOwnCall);
  return {
    ...system,
    adapterSteps: steps,
    objects: { ...system.objects, [actions]: steps.map(({ name }) => name) },
    openClient: opener(system.openClient.bind(system), false),
    // A failed action may leave its transaction open, unless the adapter rolls back.
    ...(system.openKeptClient && {
      openKeptClient: opener(system.openKeptClient, system.rollsBack === true),
    }),
  };
}

async function formationWarnings<Connection>(
  store: Store<Connection>,
  cluster: StoreCluster<Connection>,
  nodes: readonly Node[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  if (nodes.length < 2) return [];
  const views = nodes.map((node) => cluster.viewOf(node));
  const asked: Asked = {
    ...(store.members && { members: store.members.bind(store) }),
    ...(store.leads && { leads: (view, fresh) => cluster.leads(nodes[views.indexOf(view)] as Node, fresh) }),
  };
  return [(await findApart(asked, views, nodes[0]?.time ?? realTime, signal)) ?? []].flat();
}

function clientOpener<Connection>(
  store: Store<Connection>,
  cluster: StoreCluster<Connection>,
  keepsConnection: boolean,
): RoleSystem['openClient'] {
  return async (node, signal, object, isOwnCall) => {
    const open = (at: StoreNode, late: AbortSignal) =>
      openStoreClient(store, at, node.time ?? realTime, late, object, { keepsConnection, isOwnCall });
    if (store.clientsFollowLeader !== true) return open(cluster.viewOf(node), signal);
    const rest = cluster.nodes.filter((other) => other !== node);
    const listed = rest.filter((other) => cluster.servesClients(other));
    // A single node in `clients` is only where calls begin.
    const tried = listed.length === 0 ? rest : listed;
    const views = (nodes: readonly Node[]) => nodes.map((each) => cluster.viewOf(each));
    return followingClient(
      views([node, ...tried]),
      open,
      views(rest.filter((other) => !tried.includes(other))),
    );
  };
}

/** The adapter's support for versions, logs, faults and leaders. */
function observations<Connection>(
  store: Store<Connection>,
  cluster: StoreCluster<Connection>,
): Pick<RoleSystem, 'versions' | 'logs' | 'faults' | 'leaders' | 'status' | 'logEnds'> {
  const viewOf = (node: Node) => cluster.viewOf(node);
  return {
    versions: async ([first]) => {
      // Falls back on the versions of the Debian packages. Without either, nothing is recorded.
      const packages = first?.image === undefined ? store.packages : undefined;
      const argv = store.version ?? (packages && ['dpkg-query', '-W', ...packages]);
      if (argv === undefined) return {};
      const text = (await first?.run?.({ argv }).catch(() => undefined)) ?? '';
      const line = text.split('\n').find((each) => /\d/.test(each));
      return line === undefined ? {} : { [store.name]: line.trim().replaceAll(/\s+/g, ' ') };
    },

    logs: {
      ...(store.neverLogged && { never: store.neverLogged.map(patternOf) }),
      files: (node) => [
        ...cluster.programs.map((name) => `${dirname(node.dataDirectory)}/${name}.log`),
        ...(store.logFiles?.(viewOf(node)) ?? []),
      ],
    },

    faults: systemFaults(store.faults ?? {}, viewOf),

    ...(store.leads && {
      leaders: async (nodes, signal) => {
        const claims = nodes.map((node) => untilAborted(signal, (fresh) => cluster.leads(node, fresh)));
        const claimed = await Promise.allSettled(claims);
        return nodes.flatMap(({ name }, i) => {
          const claim = claimed[i];
          return claim?.status === 'fulfilled' && claim.value ? [{ node: name, term: 0 }] : [];
        });
      },
    }),

    ...(store.status && {
      status: async (node, signal) => {
        const epoch = cluster.epochOf(node);
        const result = await untilAborted(signal, (fresh) =>
          cluster.poll(node, fresh, (view) => store.status?.(view, fresh)),
        );
        if (cluster.epochOf(node) !== epoch) throw new Error(`${node.name} restarted during the call`);
        return { ...epoch, ...parseStatus(result) };
      },
    }),

    ...(store.logEnd && {
      logEnds: async (node, signal) => {
        const ends = [await untilAborted(signal, (fresh) => store.logEnd?.(viewOf(node), fresh))].flat();
        if (ends.every((end) => Number.isFinite(end))) return ends as number[];
        throw new UsageError(
          `logEnd must return a number or a list of numbers; it returned ${describeResult(ends)}`,
        );
      },
    }),
  };
}

/** A string is matched literally. */
function patternOf(line: string | RegExp): RegExp {
  return typeof line === 'string'
    ? new RegExp(line.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`))
    : line;
}

function settingsOf<Connection>(
  { settings: choices }: Store<Connection>,
  cluster: StoreCluster<Connection>,
): Pick<RoleSystem, 'settings' | 'readSettings'> {
  const reads = new Set<string>();
  const choose = (values: StoreNode['settings']): void => {
    reads.clear();
    cluster.settings = watchedSettings(values, reads);
  };
  choose(cluster.settings);
  return { ...(choices && { settings: { choices, choose } }), readSettings: () => [...reads] };
}
