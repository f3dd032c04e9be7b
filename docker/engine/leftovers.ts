// Finds what runs have created on an engine, by its labels, and removes it.

import { plural } from '../../checkers/plural.ts';
import type { ForeignUndo } from '../../harness/core/clean-up/ledger.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { Engine, statusOf } from './engine.ts';
import { keepLabel, ownerLabel, runLabel } from './labels.ts';
import { isRunOver } from './run-over.ts';

export const undoKind = 'docker:run';

/** The ledger entry for everything that a run creates on the engine. */
export function undoOf(run: string, { endpoint }: Engine): ForeignUndo {
  const { DOCKER_HOST: address, DOCKER_CONTEXT: context } = endpoint.selection;
  return { kind: undoKind, run, engine: address, context, chosenBy: endpoint.chosenBy };
}

/** The undoer for such an entry. */
export async function undoRun(undo: ForeignUndo): Promise<string | undefined> {
  const { run } = undo;
  if (typeof run !== 'string') throw new EnvironmentError('the ledger entry has no run');
  return describeRemoved(await removeRun(await engineOf(undo), run));
}

/** The engine on which a run has made its changes. */
export function engineOf({ engine: address, context, chosenBy }: ForeignUndo): Promise<Engine> {
  const selection = {
    DOCKER_HOST: typeof address === 'string' ? address : '',
    DOCKER_CONTEXT: typeof context === 'string' ? context : 'default',
  };
  return Engine.open(
    undefined,
    { ...process.env, ...selection },
    typeof chosenBy === 'string' ? chosenBy : undefined,
  );
}

/** How many objects were removed. */
export interface Removed {
  readonly containers: number;
  readonly networks: number;
  readonly volumes: number;
}

export function describeRemoved({ containers, networks, volumes }: Removed): string | undefined {
  const parts = [
    countIfAny(containers, 'container'),
    countIfAny(networks, 'network'),
    countIfAny(volumes, 'volume'),
  ].filter((part) => part !== '');
  return parts.length === 0 ? undefined : parts.join(', ');
}

function countIfAny(count: number, what: string): string {
  return count === 0 ? '' : plural(count, what);
}

/** Removes everything that has the run's label. Throws EnvironmentError if containers are left. */
export async function removeRun(engine: Engine, run: string): Promise<Removed> {
  const filters = { label: [`${runLabel}=${run}`] };
  const removed = { containers: 0, networks: 0, volumes: 0 };
  const containers = await engine.containers(`${runLabel}=${run}`);
  await Promise.all(
    containers.map(async ({ Id, State }) => {
      // A paused container cannot be killed.
      if (State === 'paused')
        await retryRemoval(engine, 'thaw a container', (docker) => docker.getContainer(Id).unpause());
      await retryRemoval(engine, 'remove a container', (docker) =>
        docker.getContainer(Id).remove({ force: true, v: true }),
      );
      removed.containers++;
    }),
  );
  const { Volumes: volumes } = await engine.attempt('list volumes', (docker) =>
    docker.listVolumes({ filters }),
  );
  for (const { Name } of volumes ?? []) {
    await retryRemoval(engine, 'remove a volume', (docker) => docker.getVolume(Name).remove({ force: true }));
    removed.volumes++;
  }
  const networks = await engine.attempt('list networks', (docker) => docker.listNetworks({ filters }));
  for (const { Id, Scope } of networks) {
    await leaveNetwork(engine, Id);
    // A worker of a Swarm drops the network with its last container, and only a manager can remove it.
    if (Scope === 'swarm' && engine.facts.swarmNode?.isManager !== true) continue;
    await retryRemoval(engine, 'remove a network', (docker) => docker.getNetwork(Id).remove()).catch(
      (error: Error) => {
        if (!error.message.includes('in use by task')) throw error;
        throw new EnvironmentError("the Swarm keeps the run's network until the lost engine returns");
      },
    );
    removed.networks++;
  }
  const left = await engine.containers(`${runLabel}=${run}`);
  if (left.length > 0) throw new EnvironmentError(`could not remove ${left.length} containers of run ${run}`);
  return removed;
}

/** Disconnects the last container of a run's network: the one in which the controller runs, see make-network.ts. */
async function leaveNetwork(engine: Engine, network: string): Promise<void> {
  const found = await engine.find('inspect a network', (docker) => docker.getNetwork(network).inspect());
  const { Containers: joined } = (found ?? {}) as { Containers?: Readonly<Record<string, unknown>> };
  for (const Container of Object.keys(joined ?? {})) {
    await retryRemoval(engine, 'leave a network', (docker) =>
      docker.getNetwork(network).disconnect({ Container, Force: true }),
    );
  }
}

/** 404: already removed. 409, 403 and 500: another process is removing it, so this waits. */
async function retryRemoval(
  engine: Engine,
  what: string,
  act: Parameters<typeof engine.attempt<unknown>>[1],
): Promise<void> {
  for (let round = 0; ; round++) {
    try {
      await engine.attempt(what, act);
      return;
    } catch (error) {
      const status = statusOf(error);
      if (status === 404) return;
      const isPassing = status === 409 || status === 403 || status === 500;
      if (!isPassing || round === 20) throw error;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}

interface Orphan {
  readonly run: string;
  readonly isKept: boolean;
}

/** The runs that are over and still have objects on the engine, including kept ones. */
export async function orphans(engine: Engine): Promise<readonly Orphan[]> {
  const filters = { label: [runLabel] };
  const containers = await engine.containers(runLabel);
  const networks = await engine.attempt('list networks', (docker) => docker.listNetworks({ filters }));
  const { Volumes: volumes } = await engine.attempt('list volumes', (docker) =>
    docker.listVolumes({ filters }),
  );
  const found = new Map<string, Orphan>();
  for (const { Labels: labels } of [...containers, ...networks, ...(volumes ?? [])]) {
    const run = labels?.[runLabel];
    if (run === undefined || found.has(run)) continue;
    if (!(await isRunOver(engine, run, labels?.[ownerLabel]))) continue;
    found.set(run, { run, isKept: labels?.[keepLabel] !== undefined });
  }
  return [...found.values()];
}
