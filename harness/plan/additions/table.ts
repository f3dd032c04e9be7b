// Decides what Faultline adds to the test that its user wrote. A test gets every row that it can have, unless `--without` names it. Pure.

import { actions } from '../../../checkers/actions/steps.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import type { AdditionName, PlannedAdditions } from '../../facts/additions.ts';
import { hasConsensusChecks } from '../../facts/raft-roles.ts';
import { stormFault } from '../../facts/storm-conditions.ts';
import type { ResolvedConfig, TestConfig } from '../config/test-config.ts';

export interface Test extends Pick<TestPlan, 'system' | 'environment' | 'workload' | 'faults'> {
  readonly config: ResolvedConfig;
  /** A partition may cut off a leader, and another node could take over. */
  readonly canIsolateLeader: boolean;
  /** One of its roles has enough nodes to replace a leader. */
  readonly hasQuorum: boolean;
}

export interface Addition {
  readonly about: string;
  /** The flag that limits a wait which cannot be turned off, because verdicts rest on it. */
  readonly limitedBy?: string;
  /** `--without` that addition also turns this one off. */
  readonly partOf?: AdditionName;
  readonly needs: (test: Test) => boolean;
}

const silencingFaults = ['partition', 'pause', 'freeze', stormFault];
/** Such a timeout frees clients soon enough. Campaigns measure a store with it, and scale their trials to the result. */
const maxShortTimeoutMs = 1_000;

const isSimulatedStore = ({ environment }: Test): boolean => environment.simulatesController === true;
const canDelete = ({ system, workload }: Test): boolean =>
  system.deletesRegisters === true && workload.canDelete === true;
const hasRandomFaults = ({ faults, config }: Test): boolean =>
  faults.length > 0 && (config.faultCalls ?? config.faults ?? config.scenario) === undefined;

function expectsFailover({ config, system }: Test): boolean {
  if (config.failoverTimeoutMs !== undefined) return config.failoverTimeoutMs > 0;
  // A service with actions seldom has a leader.
  return !system.hasFixedPrimary && config.workload !== actions;
}

export const additions: Readonly<Record<AdditionName, Addition>> = {
  laps: {
    about: 'bursts of calls before and after the faults, which show whether the store works',
    needs: ({ workload }) => workload.progressCalls !== undefined,
  },
  failover: {
    about: 'a partition that isolates the leader until another node takes over, before the random faults',
    needs: (test) => hasRandomFaults(test) && test.canIsolateLeader && expectsFailover(test),
  },
  'early-timeouts': {
    about:
      'new clients in place of stuck ones, so that reads and writes go on in a partition, pause or storm',
    needs: (test) =>
      test.hasQuorum &&
      test.config.opTimeoutMs > maxShortTimeoutMs &&
      test.faults.some((fault) => silencingFaults.includes(fault)) &&
      test.workload.progressCalls !== undefined &&
      test.config.workload !== actions,
  },
  'late-faults': {
    about: 'up to the time limit again, if a fault has not taken effect by then',
    // Only in real time can a busy machine use up the time limit.
    needs: (test) => hasRandomFaults(test) && !traitsOf(test.environment.name).hasVirtualTime,
  },
  'growing-intervals': {
    about: 'faults that begin half a second apart, and slow down as a simulated run gets longer',
    needs: (test) =>
      isSimulatedStore(test) &&
      test.faults.length > 0 &&
      (test.config.nemesisIntervalMs ?? test.config.shortestWaitMs) === undefined,
  },
  'quiet-waits': {
    about: 'fewer calls while a fault has kept a simulated store from taking writes for over two seconds',
    needs: (test) =>
      isSimulatedStore(test) && test.faults.length > 0 && test.workload.progressCalls !== undefined,
  },
  'write-once-keys': {
    about: 'registers that are written once throughout the run, and read at its end',
    needs: ({ workload }) => workload.canAddKeys === true,
  },
  deletes: {
    about: 'registers that are written and deleted, and then read for the rest of the run',
    needs: canDelete,
  },
  'mixed-deletes': {
    about: 'deletes in place of one in eight changes of the ordinary registers',
    partOf: 'deletes',
    needs: canDelete,
  },
  'size-search': {
    about: 'large values of the largest size that the store accepts, enough to exceed 4 MiB when compressed',
    needs: ({ config }) => config.largeValueBytes !== undefined,
  },
  'recovery-wait': {
    about: 'a wait for every node to come back after the last heal',
    limitedBy: '--recovery-timeout',
    needs: () => true,
  },
  'replica-wait': {
    about: 'further final reads while replicas that may lag lack acknowledged writes',
    limitedBy: '--final-timeout',
    needs: ({ workload, config }) => workload.finalGenerator !== undefined && !config.allow?.includes('lost'),
  },
  'last-look': {
    about: 'a heal and further reads of the key at which --fail-fast stops',
    needs: ({ config, workload }) => config.failFast && workload.finalReadsOf !== undefined,
  },
  'raft-stop': {
    about:
      "checks during the run, with which --fail-fast stops at a breach of Raft's rules or a stalled majority",
    needs: ({ config, system }) => config.failFast && hasConsensusChecks(system),
  },
  'control-run': {
    about: 'a run without faults, if the test ends with more refusals or slower calls',
    needs: ({ environment }) => environment.attached === undefined,
  },
  rerun: {
    about: 'a second simulation of a violation, which shows whether its seed repeats it',
    needs: isSimulatedStore,
  },
};

export const additionNames = Object.keys(additions) as readonly AdditionName[];

export function isTurnedOff(name: AdditionName, { without = [] }: Pick<TestConfig, 'without'>): boolean {
  return without.some((each) => each === name || each === additions[name].partOf);
}

function rowsOf(test: Test): readonly AdditionName[] {
  return additionNames.filter((name) => !isTurnedOff(name, test.config) && additions[name].needs(test));
}

export function planAdditions(test: Test): PlannedAdditions {
  const rows = rowsOf(test);
  const possible = rowsOf({ ...test, config: { ...test.config, without: [] } });
  const turnedOff = possible.filter((name) => !rows.includes(name));
  return { additions: rows, ...(turnedOff.length > 0 && { turnedOff }) };
}
