// The faults of a node's disk, as data. Node states, excuses, campaigns and reports derive what they know about them from this table, and
// disk-actions.ts has the code that injects and heals each.

import type { RoleSystem } from '../core/system.ts';
import { anySystem, type FaultTraits } from './fault-traits.ts';

interface DiskCall {
  readonly action: string;
  /** As a step of the sentence that `why` prints. `%` stands for the nodes. */
  readonly step: string;
}

interface DiskFault extends Omit<FaultTraits, 'minNodes' | 'targets'> {
  readonly about: string;
  readonly colour: string;
  /** What holds of a node while the fault lasts. */
  readonly state: string;
  /** `fails` and `drops` make disk calls fail, so a process may exit. `drops` also discards data that was not synced. */
  readonly disk: 'slows' | 'fails' | 'drops';
  /** Changing the disk may recreate the machine (a container), without its CPU limit. */
  readonly recreatesMachine?: true;
  readonly inject: DiskCall;
  readonly heal: DiskCall;
}

const onlySimulated = { refused: 'Faultline intercepts system calls only in the simulator' };
const untouched = { refused: "Faultline never touches a running cluster's disks" };

/** In healing order. */
const table = {
  'slow-disk': {
    about: 'makes each sync on some nodes take up to 2 seconds',
    needs: ['slow-disk'],
    whyUnsupported: anySystem,
    effect: 'other',
    storeOwes: 'recovery',
    onRunningCluster: onlySimulated,
    colour: '#B5D9C8',
    state: 'its disk is slow',
    disk: 'slows',
    inject: { action: 'slow-down-disk', step: 'slow down the syncs of %' },
    heal: { action: 'speed-up-disk', step: 'restore the disk of %' },
  },
  'disk-full': {
    about: 'fills the disks of some nodes, then frees them and restarts the processes that exited',
    needs: ['disk-full'],
    whyUnsupported: anySystem,
    effect: 'other',
    storeOwes: 'safety',
    onRunningCluster: untouched,
    colour: '#99F2E2',
    state: 'its disk is full',
    disk: 'fails',
    inject: { action: 'fill-disk', step: 'fill the disk of %' },
    heal: { action: 'free-disk', step: 'free the disk of %' },
  },
  'disk-error': {
    about: 'makes writes or syncs on some nodes fail with EIO, then restarts those nodes',
    needs: ['disk-error'],
    whyUnsupported: ({ name, syncsLater }: RoleSystem) =>
      syncsLater === true
        ? `is not supported by ${name}, which acknowledges writes before syncing them`
        : undefined,
    effect: 'kills',
    storeOwes: 'safety',
    onRunningCluster: onlySimulated,
    colour: '#7FC4B8',
    state: 'its disk is failing',
    disk: 'drops',
    inject: { action: 'break-disk', step: 'make the disk of % return errors' },
    heal: { action: 'fix-disk', step: 'restart % on a working disk' },
  },
  'disk-read-only': {
    about: 'restarts some nodes on read-only disks, then makes the disks writable',
    needs: ['disk-read-only'],
    whyUnsupported: anySystem,
    effect: 'kills',
    storeOwes: 'safety',
    onRunningCluster: untouched,
    colour: '#A0E9B4',
    state: 'its disk is read-only',
    disk: 'fails',
    recreatesMachine: true,
    inject: { action: 'make-read-only', step: 'restart % on a read-only disk' },
    heal: { action: 'make-writable', step: 'make the disk of % writable' },
  },
} as const satisfies Readonly<Record<string, DiskFault>>;

export type DiskFaultName = keyof typeof table;
export type DiskAction = (typeof table)[DiskFaultName]['inject' | 'heal']['action'];
export type NamedDiskFault = DiskFault & (typeof table)[DiskFaultName] & { readonly name: DiskFaultName };

export const diskFaults: readonly NamedDiskFault[] = (Object.keys(table) as DiskFaultName[]).map((name) => ({
  name,
  ...table[name],
}));

function namesOf(...effects: readonly DiskFault['disk'][]): readonly DiskFaultName[] {
  return diskFaults.filter(({ disk }) => effects.includes(disk)).map(({ name }) => name);
}

export const slowDiskFaults = namesOf('slows');
/** The faults under which disk calls fail. */
export const failingDiskFaults = namesOf('fails', 'drops');
/** The faults that discard data that was not synced. */
export const lossyFaults: readonly string[] = ['power', ...namesOf('drops')];
/** The faults that matter only to a node that stores data. */
export const storageFaults: readonly string[] = ['power', ...slowDiskFaults, ...failingDiskFaults];
