// Faults that delay a node's system calls or make them fail. Only the simulator for Linux binaries intercepts those.

export type SyscallFault =
  /** Syncs take between half of `maxSyncMs` and all of it. */
  | { readonly kind: 'slow-disk'; readonly maxSyncMs: number }
  /** The next `count` writes or syncs fail with EIO. Without a count, all of them do. */
  | { readonly kind: 'disk-error'; readonly failing: 'writes' | 'syncs'; readonly count?: number }
  /** Delays threads that reach rare code. With an activity, also one thread, or the sends on one connection. */
  | {
      readonly kind: 'slow-thread';
      readonly activity?: 'thread' | 'connection';
      readonly delayMs: number;
    };

export interface SyscallFaults {
  /** Whether the node has ever written to its disk. */
  hasUsedDisk(): boolean;
  /** Whether it has synced in the last few seconds. */
  syncsRegularly(): boolean;
  /** The size of its log when a disk fault first made a call fail; undefined until then. */
  logBytesAtFirstError(): number | undefined;
  /** The last few places in rare code where its threads have been delayed since the previous call. */
  takeRarePlaces(): readonly string[];
  inject(fault: SyscallFault): Promise<void>;
  /** Returns how many calls the fault has affected. */
  heal(kind: SyscallFault['kind']): Promise<number>;
}

const kinds: readonly string[] = ['slow-disk', 'disk-error', 'slow-thread'] satisfies SyscallFault['kind'][];

/** Why an environment that does not intercept system calls lacks this capability; undefined if it does not need that. */
export function whyNoSyscallFault(capability: string): string | undefined {
  return kinds.includes(capability)
    ? "it intercepts system calls, which needs --env sim and a store's own binaries (--system), on Linux"
    : undefined;
}
