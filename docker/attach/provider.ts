// The providers for environments that attach to existing containers.

import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { Ledger, runMark } from '../../harness/core/clean-up/ledger.ts';
import type { Environment, EnvironmentProvider, NodeName } from '../../harness/core/environment.ts';
import { errorText } from '../../harness/core/error-text.ts';
import { EnvironmentError, ImpossibleFaultError } from '../../harness/core/errors.ts';
import { Engine } from '../engine/engine.ts';
import { ownerLabel, runLabel } from '../engine/labels.ts';
import { undoOf } from '../engine/leftovers.ts';
import { currentOwner } from '../engine/owner.ts';
import { startReaper } from '../engine/reaper-connection.ts';
import { ensureImage } from '../images/image.ts';
import { AttachedEnvironment, neverAttached } from './attached-environment.ts';
import { findClientRoute } from './client-route.ts';
import { recordOnEngine } from './engine-records.ts';
import { releaseHeld } from './held-runs.ts';
import { helperName, refuseHeld } from './joined-helper.ts';
import { lookAround } from './surroundings.ts';
import {
  commonNetwork,
  describeTarget,
  portNumber,
  refuseEnds,
  refusePauses,
  type Target,
  targetOf,
} from './target.ts';
import { changeWords, type TargetChange, undoOfChange } from './target-changes.ts';
import { chooseClockMethods } from './target-clock.ts';

export interface AttachOptions {
  readonly name: string;
  /** Maps each node to its container's ID or name. */
  readonly find: (nodes: readonly NodeName[]) => Promise<ReadonlyMap<NodeName, string>>;
  /** The client port, if it differs from the system's default. */
  readonly clientPort?: number;
  /** The base image for the helper. */
  readonly baseImage?: string;
}

type Wanted = Parameters<EnvironmentProvider['up']>[0];

export function attachedContainers(options: AttachOptions): EnvironmentProvider {
  return {
    name: options.name,
    attached: {
      async look(nodes, { ended, paused } = { ended: [], paused: [] }) {
        const targets = await findTargets(await Engine.open(), nodes, options.find);
        refuseEnds(targets.filter(({ node }) => ended.includes(node)));
        refusePauses(targets.filter(({ node }) => paused.includes(node)));
        return {
          lines: targets.map(describeTarget),
          beside: [`one helper container per node: ${targets.map(helperName).join(', ')}`],
          areOurs: targets.every(({ labels }) => labels[runLabel] !== undefined),
        };
      },
    },
    never: neverAttached,
    up: (wanted) => up(wanted, options),
  };
}

/** Throws EnvironmentError if a container is missing or cannot be tested. Read-only. */
async function findTargets(
  engine: Engine,
  nodes: readonly NodeName[],
  find: AttachOptions['find'],
): Promise<readonly Target[]> {
  const ids = await find(nodes);
  const { ownContainer } = engine;
  const own = ownContainer === undefined ? [] : [ownContainer.id, ownContainer.networkOf];
  const surroundingsOf = await lookAround(engine);
  const targets = await Promise.all(
    nodes.map(async (node) => {
      const id = ids.get(node) ?? node;
      const facts = await engine.look(id);
      if (facts === undefined) throw new EnvironmentError(`no such container: ${id}`, { node });
      await refuseHeld(engine, { id: facts.Id, container: facts.Name.slice(1) });
      return targetOf(node, facts, own, surroundingsOf(facts));
    }),
  );
  const twice = targets.find(({ id }, i) => targets.findIndex((other) => other.id === id) !== i);
  if (twice !== undefined) throw new EnvironmentError(`the container ${twice.container} is listed twice`);
  return targets;
}

async function up(wanted: Wanted, options: AttachOptions): Promise<Environment> {
  const { signal, onUnexpectedExit } = wanted;
  const note = wanted.note ?? (() => {});
  const engine = await Engine.open();
  await releaseHeld(engine);
  const targets = await findTargets(engine, wanted.nodes, options.find);
  const network = commonNetwork(targets);
  const served = targets.filter(({ node }) => wanted.clientNodes?.includes(node) ?? true);
  const portOf = (port: string, target: Target): number => {
    const { clientPort } = options;
    const given = { ...wanted.usualPorts, ...wanted.fixedPorts?.[target.node] };
    if (!served.includes(target)) return given[port] ?? 0;
    return portNumber(port, { ...given, ...(clientPort !== undefined && { client: clientPort }) }, served);
  };
  const { methods, problem: clockless } = await chooseClockMethods(engine, targets);
  const changesClocks = wanted.needs?.includes('clock') === true;
  if (changesClocks && clockless !== undefined)
    throw new ImpossibleFaultError('clock', `the clock fault is not possible here: ${clockless}`);
  const clockMethods = new Map(changesClocks ? methods : []);
  const limitsCpu = wanted.needs?.includes('cpu') === true;
  const { baseImage: base } = options;
  const image = await ensureImage(engine, {
    software: 'register',
    ...(base === undefined ? {} : { base }),
    note,
    signal,
  });
  signal.throwIfAborted();

  const directory = resolve(wanted.directory);
  await mkdir(join(directory, 'nodes'), { recursive: true });
  const run = runMark();
  const ledger = Ledger.open(directory);
  await ledger.record("the run's helpers", undoOf(run, engine));
  const reaper = await startReaper({
    engine: engine.endpoint.selection,
    run,
    directory,
    logFile: join(directory, 'nodes', 'reaper.log'),
  });
  const labels = { [runLabel]: run, [ownerLabel]: currentOwner(engine, reaper.identity) };
  const record = async (change: TargetChange, target: Target) => {
    const patchesClock = clockMethods.get(target.node) === 'patch';
    const undo = undoOfChange(change, target, { engine, run, image: image.name, patchesClock, limitsCpu });
    const id = await ledger.record(`${changeWords[change]} of ${target.container}`, undo);
    const remove = await recordOnEngine(engine, undo, labels);
    return async () => {
      await remove();
      await ledger.settle(id);
    };
  };
  const environment = new AttachedEnvironment({
    name: options.name,
    engine,
    ledger,
    reaper,
    versions: {
      docker: `engine ${engine.facts.version}, API ${engine.facts.apiVersion}, ${engine.facts.system}`,
      containers: targets.map(({ node, image: its }) => `${node}: ${its}`).join(', '),
    },
    onLost: wanted.onLost ?? note,
    clockless,
  });
  try {
    await environment.join(targets, {
      image: image.name,
      network,
      labels,
      clockMethods,
      limitsCpu,
      portOf,
      record,
      onUnexpectedExit,
      note,
    });
    if (wanted.ports.includes('client')) {
      const servers = environment.nodes.filter(({ name }) => served.some(({ node }) => node === name));
      const route = await findClientRoute(engine, servers, network);
      for (const node of environment.nodes) node.useRoute(route);
    }
    signal.throwIfAborted();
    return environment;
  } catch (error) {
    await environment[Symbol.asyncDispose]().catch((failure: unknown) => note(errorText(failure)));
    throw error;
  }
}
