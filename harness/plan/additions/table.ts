// Decides what Faultline adds to the test that its user wrote. No other code compares versions for that. Pure.
//
// Anything that changes a test's calls, keys or length needs a row with a new version or field, since it could break a correct store that was
// sized for the test. A check that only reads the record needs none.

import { actions } from '../../../checkers/actions/steps.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { simulatesInProcess } from '../../core/environment-traits.ts';
import { findVersion, pinnedVersions } from '../../core/pinned-versions.ts';
import type { System } from '../../core/system.ts';
import type { AdditionName, PlannedAdditions, TestVersion } from '../../facts/additions.ts';
import { hasConsensusChecks } from '../../facts/raft-roles.ts';
import type { ResolvedConfig, TestConfig } from '../config/test-config.ts';
import { hadNoFailover, unpinnedVersionOf } from '../released/unpinned-tests.ts';

/** Oldest first. */
export const testVersions: readonly TestVersion[] = ['0.6', '0.7', ...pinnedVersions];

export interface Test extends Pick<TestPlan, 'system' | 'environment' | 'workload' | 'faults'> {
  readonly config: ResolvedConfig;
  /** A partition may cut off a leader, and another node could take over. */
  readonly canIsolateLeader: boolean;
}

export interface Addition {
  readonly about: string;
  readonly since: TestVersion;
  /** The last version that has it. */
  readonly until?: TestVersion;
  /** The flag that limits a wait which cannot be turned off, because verdicts rest on it. */
  readonly limitedBy?: string;
  /** `--without` that addition also turns this one off. */
  readonly partOf?: AdditionName;
  readonly needs: (test: Test) => boolean;
}

/** The built-in register's simulator replays stored runs event by event, so nothing can be added to them. */
const mayGrow = ({ environment }: Test): boolean => !simulatesInProcess(environment);
const isSimulatedStore = ({ environment }: Test): boolean => environment.simulatesController === true;
const canDelete = ({ system, workload }: Test): boolean =>
  system.deletesRegisters === true && workload.canDelete === true;
const hasRandomFaults = ({ faults, config }: Test): boolean =>
  faults.length > 0 && (config.faultCalls ?? config.faults) === undefined;

export const additions: Readonly<Record<AdditionName, Addition>> = {
  laps: {
    about: 'bursts of calls before and after the faults, whose outcomes are compared',
    since: '0.6',
    needs: (test) => mayGrow(test) && test.workload.progressCalls !== undefined,
  },
  failover: {
    about: 'a partition that isolates the leader until another node takes over, before the random faults',
    since: '0.6',
    needs: (test) => hasRandomFaults(test) && test.canIsolateLeader,
  },
  'growing-intervals': {
    about: 'faults that begin half a second apart, and slow down as a simulated run gets longer',
    since: '0.6',
    needs: (test) =>
      isSimulatedStore(test) &&
      test.faults.length > 0 &&
      (test.config.nemesisIntervalMs ?? test.config.shortestWaitMs) === undefined,
  },
  'quiet-waits': {
    about: 'fewer calls while a fault has kept a simulated store from taking writes for over two seconds',
    since: '0.8',
    needs: (test) =>
      isSimulatedStore(test) && test.faults.length > 0 && test.workload.progressCalls !== undefined,
  },
  'witness-key': {
    about: 'the register k0, which is written first and read last',
    since: '0.6',
    until: '0.6',
    needs: ({ workload }) => workload.canAddKeys === true,
  },
  'write-once-keys': {
    about: 'registers that are written once throughout the run, and read at its end',
    since: '0.7',
    needs: ({ workload }) => workload.canAddKeys === true,
  },
  deletes: {
    about: 'registers that are written and deleted, and then read for the rest of the run',
    // The adapter's field asks for them, whatever the version.
    since: '0.6',
    needs: canDelete,
  },
  'mixed-deletes': {
    about: 'deletes in place of one in eight changes of the ordinary registers',
    since: '0.10',
    partOf: 'deletes',
    needs: canDelete,
  },
  'size-search': {
    about: 'large values of the largest size that the store accepts, enough to exceed 4 MiB when compressed',
    since: '0.10',
    needs: ({ config }) => config.largeValueBytes !== undefined,
  },
  'recovery-wait': {
    about: 'a wait for every node to come back after the last heal',
    since: '0.6',
    limitedBy: '--recovery-timeout',
    needs: mayGrow,
  },
  'error-sample': {
    about: 'further laps, to measure an error that is new or has clearly become more frequent',
    since: '0.8',
    needs: (test) =>
      test.faults.length > 0 && additions.laps.needs(test) && asksFor('laps', test.config, test.system),
  },
  'replica-wait': {
    about: 'further final reads while replicas that may lag lack acknowledged writes',
    since: '0.6',
    limitedBy: '--final-timeout',
    needs: ({ workload, config }) => workload.finalGenerator !== undefined && !config.allow?.includes('lost'),
  },
  'last-look': {
    about: 'a heal and further reads of the key at which --fail-fast stops',
    since: '0.6',
    needs: (test) => mayGrow(test) && test.config.failFast && test.workload.finalReadsOf !== undefined,
  },
  'raft-stop': {
    about:
      "checks during the run, with which --fail-fast stops at a breach of Raft's rules or a stalled majority",
    since: '0.6',
    needs: (test) => mayGrow(test) && test.config.failFast && hasConsensusChecks(test.system),
  },
  'control-run': {
    about: 'a run without faults, if only the end of the test shows a failure',
    since: '0.6',
    needs: ({ environment }) => environment.attached === undefined,
  },
  rerun: {
    about: 'a second simulation of a violation, which shows whether its seed repeats it',
    since: '0.6',
    needs: isSimulatedStore,
  },
};

export const additionNames = Object.keys(additions) as readonly AdditionName[];

/** Its seeds give the same runs in every version. */
const ofBuiltInRegister: readonly AdditionName[] = [
  'laps',
  'recovery-wait',
  'last-look',
  'raft-stop',
  'control-run',
];

type VersionedSystem = Pick<System, 'isBuiltIn' | 'pin' | 'usesFieldOf07' | 'hasFixedPrimary'>;

/** Undefined for the built-in register. */
export function versionOf(config: TestConfig, system: VersionedSystem): TestVersion | undefined {
  if (system.isBuiltIn) return undefined;
  return findVersion(testVersions, config.faultline) ?? system.pin ?? unpinnedVersionOf(config, system);
}

function isOlder(version: TestVersion, other: TestVersion): boolean {
  return testVersions.indexOf(version) < testVersions.indexOf(other);
}

const isPin = (version: TestVersion | undefined): boolean => pinnedVersions.some((pin) => pin === version);

export function isTurnedOff(name: AdditionName, { without = [] }: Pick<TestConfig, 'without'>): boolean {
  return without.some((each) => each === name || each === additions[name].partOf);
}

/** Whether the test's version and settings ask for the row. The workload is made from this, and the rows' needs depend on the workload. */
export function asksFor(name: AdditionName, config: ResolvedConfig, system: VersionedSystem): boolean {
  if (isTurnedOff(name, config)) return false;
  const version = versionOf(config, system);
  if (name === 'failover') {
    if (config.failoverTimeoutMs !== undefined) return config.failoverTimeoutMs > 0;
    if (system.hasFixedPrimary) return false;
    // A service with actions seldom has a leader.
    if (config.workload === actions || (!isPin(version) && hadNoFailover(config))) return false;
  }
  if (version === undefined) return ofBuiltInRegister.includes(name);
  return isInVersion(name, version);
}

export function isInVersion(name: AdditionName, version: TestVersion): boolean {
  const { since, until = version } = additions[name];
  return !isOlder(version, since) && !isOlder(until, version);
}

/** The rows of the test, or of the same test with other settings. */
export function rowsOf(
  test: Test,
  changes: Pick<TestConfig, 'faultline' | 'without'> = {},
): readonly AdditionName[] {
  const config = { ...test.config, ...changes };
  return additionNames.filter(
    (name) => asksFor(name, config, test.system) && additions[name].needs({ ...test, config }),
  );
}

export function planAdditions(test: Test): PlannedAdditions {
  const rows = rowsOf(test);
  const turnedOff = rowsOf(test, { without: [] }).filter((name) => !rows.includes(name));
  const writtenFor = versionOf(test.config, test.system);
  return {
    additions: rows,
    ...(turnedOff.length > 0 && { turnedOff }),
    ...(writtenFor && { writtenFor, marksAddedCalls: true }),
    ...(isPin(writtenFor) && { isPinned: true }),
  };
}
