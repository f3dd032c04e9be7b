// The rows of the table of excuses for a process that exits.

import { exceptionOf } from '../../core/process/crash-site.ts';
import { exitKind, hasGivenUp } from '../../core/process/exit-kind.ts';
import { failingDiskFaults } from '../nemesis/machine/disk-faults.ts';
import { type Excuse, has } from './excuse.ts';
import type { RecordedExit } from './recorded-facts.ts';
import { currentOutage, outagesBefore, outageText, unnoticedOutage } from './service-outages.ts';

const restarted = 'and its restart policy started it again';
const isRetried = (exit: RecordedExit): boolean => exit.isSupervised === true && hasGivenUp(exit);

export const isCompletion = ({ mayBeJob, code }: RecordedExit): boolean => mayBeJob === true && code === 0;

export const isRecycling = (exit: RecordedExit): boolean =>
  exit.code === 0 && exit.isSupervised === true && exceptionOf(exit) === undefined;

/** An environment that cannot see system calls assumes that a disk fault makes one fail. */
function hadDiskError(exit: RecordedExit): boolean {
  const { ofProcess = 0, ofNode = 1 } = exit.failedDiskCalls ?? {};
  return ofProcess > 0 || (has(exit, ...failingDiskFaults) && ofNode > 0);
}

export const afterDiskFault = {
  id: 'disk-error',
  effect: 'valid',
  exit: (exit) => hadDiskError(exit) && 'a store may stop after an I/O error',
} as const satisfies Excuse;

export const exitExcuses = [
  afterDiskFault,
  {
    id: 'damaged-data',
    exit: (exit) => has(exit, 'damaged') && 'a fault damaged its data',
    outage: (outage) => has(outage, 'damaged') && 'a fault damaged its data',
  },
  {
    id: 'joining',
    exit(exit, run) {
      if (!has(exit, 'joining') || !hasGivenUp(exit)) return false;
      const others = outagesBefore(exit, run, [exit.node, ...(exit.uses ?? [])]).filter(
        ({ fault, node }) => fault !== 'membership' || node !== exit.node,
      );
      const outage = currentOutage(exit, others);
      const cause = outage === undefined ? exit.downServices?.[0]?.concat(' being down') : outageText(outage);
      return cause && `its join was disturbed by ${cause}`;
    },
  },
  {
    id: 'removed',
    exit: (exit) =>
      has(exit, 'removed') && !has(exit, 'joining') && hasGivenUp(exit) && 'it was removed from the cluster',
    outage: (outage) =>
      has(outage, 'removed') && !has(outage, 'joining') && 'it was removed from the cluster',
  },
  {
    id: 'stopping',
    exit: (exit) =>
      (exit.isRequested === true || (exit.stage === 'shutdown' && isRetried(exit))) && 'it was being stopped',
  },
  {
    id: 'startup',
    exit: (exit) =>
      exit.stage === 'startup' &&
      exit.isSupervised &&
      exitKind(exit) !== 'abort' &&
      `the cluster was still starting, ${restarted}`,
  },
  {
    id: 'service-down',
    exit(exit, run) {
      const outage = isRetried(exit) && currentOutage(exit, outagesBefore(exit, run));
      return outage && `it gave up during ${outageText(outage)}, ${restarted}`;
    },
  },
  {
    id: 'idle-connection',
    exit(exit, run) {
      const outage = isRetried(exit) && unnoticedOutage(exit, run);
      return outage && `it may only then have noticed ${outageText(outage)}, ${restarted}`;
    },
  },
  {
    id: 'job-or-worker',
    effect: 'stall',
    exit(exit, run) {
      const outage =
        isCompletion(exit) && outagesBefore(exit, run).findLast(({ node }) => node !== exit.node);
      if (!outage) return false;
      return `it may be a job, or a worker that gave up after ${outageText(outage)}; set oneShot on its role to true or false`;
    },
  },
  {
    id: 'job',
    exit(exit, { exits, isPartial }) {
      if (isCompletion(exit))
        return 'it was taken for a job; set oneShot on its role to true if it is one, or to false if not';
      const completes = isPartial || exits.some((other) => other.node === exit.node && isCompletion(other));
      return (
        exit.mayBeJob && isRetried(exit) && completes && 'it is a job, and its restart policy retried it'
      );
    },
  },
  {
    id: 'recycling',
    exit: (exit) => isRecycling(exit) && `it reported no error, ${restarted}`,
  },
  {
    id: 'orchestrator',
    exit: ({ restartedBy }) =>
      restartedBy !== undefined && `other tooling restarts it, with the policy "${restartedBy}"`,
  },
  {
    id: 'planned',
    exit: ({ plannedBecause }) =>
      plannedBecause !== undefined && `the system had planned it (${plannedBecause})`,
  },
] as const satisfies readonly Excuse[];
