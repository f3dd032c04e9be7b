// Checks what a node owes its host: what it calls durable is synced, and a graceful shutdown leaves nothing open or unfinished.

import type { Address } from '../../../../harness/core/environment.ts';
import type { HostNetwork, Listener } from '../../server/host.ts';
import type { Replica } from '../../server/replica.ts';
import type { ProcessContext } from '../world/machine.ts';
import type { World } from '../world/world.ts';
import { CheckedDisk } from './checked-disk.ts';

type Report = (misuse: string) => void;

/** Watches every process that starts from now on. `report` gets a sentence. */
export function watchHosts({ machines }: World, report: Report): void {
  for (const { name, wrappers } of machines)
    wrappers.push((context) => checkedContext(context, (misuse) => report(`${name} ${misuse}`)));
}

function checkedContext(context: ProcessContext, report: Report): ProcessContext {
  const disk = new CheckedDisk(context.host.disk, report);
  const ports = new Set<number>();
  return {
    ...context,
    host: { ...context.host, disk, network: trackPorts(context.host.network, ports) },
    reveal(watched) {
      if (watched.replica !== undefined) checkDurability(watched.replica, disk, report);
      context.reveal(watched);
    },
    exit(code, lastWords) {
      if (code === 0) checkShutdown(disk, ports, report);
      context.exit(code, lastWords);
    },
  };
}

function checkShutdown(disk: CheckedDisk, ports: ReadonlySet<number>, report: Report): void {
  for (const call of disk.pendingCalls) report(`exits before "${call}" has finished`);
  for (const path of disk.unsynced) report(`exits before ${path} is synced`);
  for (const resource of disk.heldResources) report(`exits without releasing ${resource}`);
  for (const port of ports) report(`exits before port ${port} is closed`);
}

function checkDurability({ storage, written }: Replica, disk: CheckedDisk, report: Report): void {
  const requireSynced = (ending: string, moment: string): void => {
    // In a sharded node, the replica is that of the first group.
    const own = disk.unsynced.filter((path) => !/\/group-[1-9]/.test(path));
    for (const path of own) if (path.endsWith(ending)) report(`${moment} before ${path} is synced`);
  };
  const thenSynced = (done: Promise<void>, ending: string): Promise<void> =>
    whenDone(done, () => requireSynced(ending, 'treats a write as durable'));
  requireSynced('identity.json', 'is ready');
  // A peer that connected during the recovery may already have caused a write.
  if (written === undefined) requireSynced('.seg', 'is ready');
  const persist = storage.persist.bind(storage);
  const saveSnapshot = storage.saveSnapshot.bind(storage);
  storage.persist = (changes) => thenSynced(persist(changes), '.seg');
  storage.saveSnapshot = (snapshot) => thenSynced(saveSnapshot(snapshot), '.snap');
}

/** `action` runs before the node learns of the success. The node handles errors. */
function whenDone(write: Promise<void>, action: () => void): Promise<void> {
  write.then(action, () => {});
  return write;
}

/** Keeps the open ports in `ports`. */
function trackPorts(network: HostNetwork, ports: Set<number>): HostNetwork {
  const track = async ({ port }: Address, opening: Promise<Listener>): Promise<Listener> => {
    const listener = await opening;
    ports.add(port);
    return {
      async close() {
        await listener.close();
        ports.delete(port);
      },
    };
  };
  return {
    ...network,
    listen: (address, accept) => track(address, network.listen(address, accept)),
    serve: (address, options, handler) => track(address, network.serve(address, options, handler)),
  };
}
