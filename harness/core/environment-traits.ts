// What each environment guarantees. Saved runs, gates and scorecards hold only an environment's name, so the traits are
// declared by name.

import type { EnvironmentProvider } from './environment.ts';

export interface EnvironmentTraits {
  /** A test's seed reproduces its run byte for byte. */
  readonly isDeterministic: boolean;
  /** Time is simulated: a run takes CPU time rather than its time limit, and a busy machine does not change its result. */
  readonly hasVirtualTime: boolean;
  /** Each run starts its own nodes directly on this machine, so they can use its files, and runs do not share a cluster. */
  readonly runsLocally: boolean;
  /** It can keep the nodes from reaching anything but each other. */
  readonly confinesNodes: boolean;
}

const remote: EnvironmentTraits = {
  isDeterministic: false,
  hasVirtualTime: false,
  runsLocally: false,
  confinesNodes: false,
};

const traits = {
  local: { isDeterministic: false, hasVirtualTime: false, runsLocally: true, confinesNodes: false },
  sim: { isDeterministic: true, hasVirtualTime: true, runsLocally: true, confinesNodes: true },
  docker: { ...remote, confinesNodes: true },
  compose: remote,
  containers: remote,
  ssh: remote,
  kubernetes: remote,
} satisfies Record<string, EnvironmentTraits>;

export type EnvironmentName = keyof typeof traits;

/** An unknown environment, such as a library user's or the `none` of an imported history, guarantees nothing. */
export function traitsOf(environment: string): EnvironmentTraits {
  return Object.hasOwn(traits, environment) ? traits[environment as EnvironmentName] : remote;
}

/**
 * Whether the nodes are objects in this process that run in virtual time, as in the built-in register's simulator. Such nodes make no
 * system calls, and their run must not depend on the real clock. The Linux simulator is named `sim` too, so the name does not tell.
 */
export function simulatesInProcess({ epochMs }: Pick<EnvironmentProvider, 'epochMs'>): boolean {
  return epochMs !== undefined;
}
