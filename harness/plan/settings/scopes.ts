// Which workloads, systems, environments and faults use a setting. A setting that chooses what is tested is refused outside its scope.
// One that only tunes a part of a test is not needed without that part, and gates and scripts pass it to every test.

export interface Scope {
  /** For the manual. */
  readonly text: string;
  /** The setting is refused in any other environment. */
  readonly environments?: readonly string[];
  /** The setting is refused unless the test runs Maelstrom nodes, or, if false, when it does. */
  readonly isMaelstrom?: boolean;
}

/** The environments whose nodes other tooling has started. */
export const runningEnvironments: readonly string[] = ['compose', 'containers', 'ssh', 'kubernetes'];

export const allTests: Scope = { text: 'all tests' };

/** For a setting that `planTest` rejects outside its scope. */
export function rejectedOutside(text: string): Scope {
  return { text };
}

export function environments(...names: readonly string[]): Scope {
  return { text: `\`--env ${names.join(', ')}\``, environments: names };
}

export function workloads(...names: readonly string[]): Scope {
  return { text: `workload ${names.map((name) => `\`${name}\``).join(', ')}` };
}

export const maelstromNodes: Scope = { text: '`--bin`', isMaelstrom: true };
export const builtInRegister: Scope = { text: 'the built-in register', isMaelstrom: false };
export const dockerImages: Scope = { text: '`--env docker`, running clusters' };
export const testsWithFaults: Scope = { text: 'tests with faults' };
export const testsWithPauses: Scope = { text: 'tests with `pause`' };
export const testsWithDataLoss: Scope = { text: 'tests with a fault that drops unsynced data' };
export const testsWithFailover: Scope = { text: 'tests with a first failover' };
export const testsWithAddition: Scope = { text: 'tests that have the addition' };
export const severalNodes: Scope = { text: 'tests with several nodes' };
export const testsWithShutdown: Scope = { text: 'tests that stop their nodes' };
export const registerWorkloads: Scope = { text: 'register workloads' };
export const keyedWorkloads: Scope = { text: 'workloads that rotate their keys' };
export const finalReadWorkloads: Scope = { text: 'workloads with final reads' };
