// Faults that delay a node's system calls or make them fail. Only the simulator for Linux binaries intercepts those.

import type { Capability } from '../api/environment.ts';

export type { SyscallFault, SyscallFaults } from '../api/simulation.ts';

const kinds: readonly string[] = ['slow-disk', 'disk-error', 'slow-thread', 'hold'] satisfies Capability[];

/** Why an environment that does not intercept system calls lacks this capability; undefined if it does not need that. */
export function whyNoSyscallFault(capability: string): string | undefined {
  return kinds.includes(capability)
    ? "it intercepts system calls, which needs --env sim and a store's own binaries (--system), on Linux"
    : undefined;
}
