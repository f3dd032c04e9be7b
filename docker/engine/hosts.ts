// The engines that a run uses. Multiple engines must be in one Swarm, whose overlay network connects the nodes.

import type { NodeName } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { Engine } from './engine.ts';
import { endpointText } from './engine-endpoint.ts';

export interface Hosts {
  /** The first one has the network, and is a manager of the Swarm if there are several. */
  readonly engines: readonly [Engine, ...Engine[]];
  /** Assigns nodes round-robin, so that the engines differ by at most one node. */
  readonly engineOf: (node: NodeName) => Engine;
}

/** `addresses` as in DOCKER_HOST; absent: the engine that the docker client would use. Throws EnvironmentError. */
export async function openHosts(
  addresses: readonly string[] | undefined,
  nodes: readonly NodeName[],
): Promise<Hosts> {
  const opened =
    addresses === undefined
      ? [await Engine.open()]
      : await Promise.all(
          addresses.map((DOCKER_HOST) =>
            Engine.open(undefined, { ...process.env, DOCKER_HOST }, '--engines'),
          ),
        );
  const [first] = opened;
  if (first === undefined) throw new EnvironmentError('no engine was specified');
  const manager = opened.length === 1 ? first : await managerOf(opened);
  return {
    engines: [manager, ...opened.filter((engine) => engine !== manager)],
    engineOf: (node) => opened[nodes.indexOf(node) % opened.length] ?? first,
  };
}

async function managerOf(engines: readonly Engine[]): Promise<Engine> {
  const outside = engines.find(({ facts }) => facts.swarmNode === undefined);
  if (outside !== undefined) {
    throw new EnvironmentError(
      `the Docker engine at ${nameOf(outside)} is not in a Swarm, which is needed to connect nodes across engines; run "docker swarm init" on one engine, then "docker swarm join-token worker" there to get the command for the others`,
    );
  }
  const manager = engines.find(({ facts }) => facts.swarmNode?.isManager);
  if (manager === undefined) {
    throw new EnvironmentError(
      `only a Swarm manager can create networks, but ${engines.map(nameOf).join(', ')} are workers; add a manager (see "docker node ls")`,
    );
  }
  const members = await manager.attempt("list the Swarm's nodes", (docker) => docker.listNodes());
  const ids = new Set((members as readonly { readonly ID: string }[]).map(({ ID }) => ID));
  const seen = new Map<string, Engine>();
  for (const engine of engines) {
    const id = engine.facts.swarmNode?.id ?? '';
    if (!ids.has(id)) {
      throw new EnvironmentError(
        `the Docker engines at ${nameOf(manager)} and ${nameOf(engine)} are in different Swarms, so the nodes could not reach each other`,
      );
    }
    const same = seen.get(id);
    if (same !== undefined)
      throw new EnvironmentError(`${nameOf(same)} and ${nameOf(engine)} are the same Docker engine`);
    seen.set(id, engine);
  }
  return manager;
}

export function nameOf({ endpoint }: Engine): string {
  return endpointText(endpoint);
}
