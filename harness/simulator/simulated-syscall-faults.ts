// The faults that the simulator injects into one machine's system calls.

import type { Json } from '../../checkers/json.ts';
import type { Node, NodeName } from '../core/environment.ts';
import { EnvironmentError } from '../core/errors.ts';
import type { SyscallFault, SyscallFaults } from '../core/syscall-faults.ts';
import { randomBelow, sendCommand } from './commands.ts';
import { takeHolds } from './simulated-rare-code.ts';

/** The simulator's answer to `counters`. Calls are counted from the start of the run. */
interface Counters {
  readonly diskCalls: number;
  readonly slowSyncs: number;
  readonly failedCalls: number;
  readonly delayedCalls: number;
  readonly msSinceSync: number;
  readonly msSinceAllocation: number;
  readonly logBytesAtFirstError: number;
}

type Kind = SyscallFault['kind'] | 'disk-full';

const counterOf: Readonly<Record<Kind, keyof Counters>> = {
  'slow-disk': 'slowSyncs',
  'disk-error': 'failedCalls',
  'disk-full': 'failedCalls',
  'slow-thread': 'delayedCalls',
};

/** More calls than any run makes. */
const unlimited = 1e9;
/** A fault is aimed at syncs or at new blocks only if the node has needed one this recently. */
const recentMs = 2000;

export class SimulatedSyscallFaults implements SyscallFaults {
  readonly #node: NodeName;
  /** For each active fault, its counter's value at the injection. */
  readonly #active = new Map<Kind, number>();
  #hasHadFault = false;

  constructor(node: NodeName) {
    this.#node = node;
  }

  /** Since the start of the run. The simulator is not asked before the first disk fault, so that it affects no other run. */
  failedCalls(): number {
    return this.#hasHadFault ? this.#counters().failedCalls : 0;
  }

  hasUsedDisk(): boolean {
    return this.#counters().diskCalls > 0;
  }

  syncsRegularly(): boolean {
    return this.#counters().msSinceSync < recentMs;
  }

  logBytesAtFirstError(): number | undefined {
    const { failedCalls, logBytesAtFirstError } = this.#counters();
    return failedCalls > 0 ? logBytesAtFirstError : undefined;
  }

  takeRarePlaces(): readonly string[] {
    return [...new Set(takeHolds(this.#node).map(({ place }) => place))];
  }

  inject(fault: SyscallFault): Promise<void> {
    this.#begin(fault.kind);
    if (fault.kind === 'slow-thread') {
      sendCommand('slow', this.#node, 'rare-code', fault.delayMs);
      if (fault.activity !== undefined) sendCommand('slow', this.#node, fault.activity, fault.delayMs);
    } else if (fault.kind === 'slow-disk') this.#setDisk('slow', fault.maxSyncMs);
    else this.#setDisk(fault.failing === 'writes' ? 'write-errors' : 'sync-errors', fault.count ?? unlimited);
    return Promise.resolve();
  }

  heal(kind: SyscallFault['kind']): Promise<number> {
    if (kind === 'slow-thread') sendCommand('slow', this.#node, 'thread', 0);
    else
      for (const each of kind === 'slow-disk' ? ['slow'] : ['write-errors', 'sync-errors'])
        this.#setDisk(each, 0);
    return Promise.resolve(this.#end(kind));
  }

  readonly disk: NonNullable<Node['disk']> = {
    fill: (): Promise<Json> => {
      // A copy-on-write file system needs space for overwrites too.
      const copyOnWrite = randomBelow(2) === 0 || this.#counters().msSinceAllocation >= recentMs;
      this.#begin('disk-full');
      // With blocks as small as sectors, even a short fault cuts one of a store's small records in two.
      this.#setDisk('full', copyOnWrite ? 2 : 3);
      return Promise.resolve({ writable: false, copyOnWrite });
    },
    free: (): Promise<Json> => {
      this.#setDisk('full', 0);
      return Promise.resolve({ writable: true, affectedCalls: this.#end('disk-full') });
    },
    setReadOnly: () => Promise.reject(new EnvironmentError('simulated disks cannot be made read-only')),
  };

  #begin(kind: Kind): void {
    this.#hasHadFault = true;
    this.#active.set(kind, this.#counters()[counterOf[kind]]);
  }

  /** Returns how many calls the fault has affected. */
  #end(kind: Kind): number {
    const count = this.#counters()[counterOf[kind]];
    const atInjection = this.#active.get(kind) ?? count;
    this.#active.delete(kind);
    return count - atInjection;
  }

  #setDisk(fault: string, amount: number): void {
    sendCommand('disk-fault', this.#node, fault, amount);
  }

  #counters(): Counters {
    return JSON.parse(sendCommand('counters', this.#node)) as Counters;
  }
}
