// Which workloads, systems, environments and faults use a setting.

import { adds } from '../../facts/additions.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { losesUnsyncedData } from '../faults/first-start.ts';

/** What scopes know about a test. A workload trait is undefined if only running the workload's file could tell. */
export interface TestTraits {
  readonly environment: string;
  readonly isCustomEnvironment: boolean;
  readonly isMaelstrom: boolean;
  /** The values of `--nemesis`. */
  readonly nemesis: readonly string[];
  readonly keepsCluster: boolean;
  readonly plan?: PlanSummary | undefined;
  readonly workload: {
    readonly name: string | undefined;
    /** A `Workload` object, to which no setting is passed. */
    readonly isPrebuilt: boolean;
    readonly usesRegisters: boolean | undefined;
    readonly replacesKeys: boolean | undefined;
    readonly hasFinalReads: boolean | undefined;
  };
}

export interface Scope {
  /** For the manual. */
  readonly text: string;
  /** Why a setting has no effect in this test; false if it has one. */
  readonly whyIgnored: (test: TestTraits, entry?: string) => string | false;
}

/** The environments whose nodes other tooling has started. */
export const runningEnvironments: readonly string[] = ['compose', 'containers', 'ssh', 'kubernetes'];

export const allTests: Scope = { text: 'all tests', whyIgnored: () => false };

/** For a setting that `planTest` rejects outside its scope, so that no warning is needed. */
export function rejectedOutside(text: string): Scope {
  return { text, whyIgnored: () => false };
}

export function environments(...names: readonly string[]): Scope {
  return {
    text: `\`--env ${names.join(', ')}\``,
    whyIgnored: ({ environment }) => !names.includes(environment) && `it is for --env ${names.join(', ')}`,
  };
}

export function workloads(...names: readonly string[]): Scope {
  return {
    text: `workload ${names.map((name) => `\`${name}\``).join(', ')}`,
    whyIgnored: ({ workload: { name = '' } }) =>
      !names.includes(name) && `it is for the workload ${names.join(', ')}`,
  };
}

export const dockerImages: Scope = {
  text: '`--env docker`, running clusters',
  whyIgnored: ({ environment, isCustomEnvironment }) =>
    !isCustomEnvironment &&
    !['docker', ...runningEnvironments].includes(environment) &&
    'it is for --env docker',
};

export const maelstromNodes: Scope = {
  text: '`--bin`',
  whyIgnored: ({ isMaelstrom }) => !isMaelstrom && 'it is for Maelstrom nodes (--bin)',
};

export const builtInRegister: Scope = {
  text: 'the built-in register',
  whyIgnored: ({ isMaelstrom }) => isMaelstrom && 'it is for the built-in register',
};

export const testsWithFaults: Scope = {
  text: 'tests with faults',
  whyIgnored: ({ nemesis }) =>
    nemesis.every((name) => name === 'none') && 'there are no faults (--nemesis none)',
};

export const testsWithPauses: Scope = {
  text: 'tests with `pause`',
  whyIgnored: ({ nemesis }) =>
    !nemesis.some((names) => /(?:^|,)\s*(?:pause|all)\b/.test(names)) && 'no fault pauses a node',
};

export const testsWithDataLoss: Scope = {
  text: 'tests with a fault that drops unsynced data',
  whyIgnored({ nemesis }) {
    const faults = nemesis.flatMap((names) => names.split(',')).map((name) => name.replace(/:.*/, '').trim());
    return (
      !faults.includes('all') && !losesUnsyncedData(faults) && 'no fault drops unsynced data, as power does'
    );
  },
};

export const testsWithFailover: Scope = {
  text: 'tests with a first failover',
  whyIgnored({ plan }) {
    if (plan === undefined || adds(plan, 'failover')) return false;
    return plan.turnedOff?.includes('failover')
      ? '--without turns the first failover off'
      : 'the first failover needs random partitions that may isolate a leader, and nodes that can take over';
  },
};

export const testsWithAddition: Scope = {
  text: 'tests that have the addition',
  whyIgnored({ plan }, name) {
    if (plan === undefined || plan.turnedOff?.some((each) => each === name)) return false;
    return 'the test does not have this addition';
  },
};

export const severalNodes: Scope = {
  text: 'tests with several nodes',
  whyIgnored: ({ plan }) => plan?.nodes.length === 1 && 'there is only one node',
};

export const testsWithShutdown: Scope = {
  text: 'tests that stop their nodes',
  whyIgnored: ({ plan, keepsCluster }) =>
    (keepsCluster || plan?.isAttached === true) && 'the nodes keep running after the test',
};

const prebuilt = 'the workload is a prebuilt object, which generates its own operations';

export const registerWorkloads: Scope = {
  text: 'register workloads',
  whyIgnored: ({ workload }) =>
    workload.isPrebuilt ? prebuilt : workload.usesRegisters === false && 'it is for the workload register',
};

export const keyedWorkloads: Scope = {
  text: 'workloads that rotate their keys',
  whyIgnored: ({ workload: { name, isPrebuilt, replacesKeys } }) =>
    isPrebuilt ? prebuilt : replacesKeys === false && `the workload ${name} does not rotate its keys`,
};

export const finalReadWorkloads: Scope = {
  text: 'workloads with final reads',
  whyIgnored: ({ workload: { name, hasFinalReads } }) =>
    hasFinalReads === false && `the workload ${name} has no final reads`,
};
