// The rows of the table of excuses for a process that exits.

import { exceptionOf } from '../../core/crash-logs/crash-site.ts';
import {
  blamesOutage,
  exitKind,
  hasFailedAssertion,
  hasGivenUp,
  mayBeRequested,
} from '../../core/crash-logs/exit-kind.ts';
import { failingDiskFaults } from '../../facts/disk-faults.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import { type Excuse, has } from './excuse.ts';
import { currentOutage, graceSeconds, outagesBefore, outageText, possibleCause } from './service-outages.ts';

const restarted = 'and its restart policy started it again';
const hasRestartPolicy = ({ isSupervised, restartedBy }: RecordedExit): boolean =>
  isSupervised === true || restartedBy !== undefined;
const isRetried = (exit: RecordedExit): boolean => hasRestartPolicy(exit) && hasGivenUp(exit);
const mayBeStoppedByOthers = (exit: RecordedExit): boolean =>
  exit.restartedBy !== undefined && mayBeRequested(exit);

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
  level: 'detail',
  effect: 'valid',
  text: {
    what: 'Any exit, and forbidden log lines',
    nodes: 'A node whose disk has failed a call',
    howLong: 'Exits: until the heal, or for the life of the process that got the error. Lines: from then on.',
    why: 'A store may stop on purpose after an I/O error.',
  },
  exit: (exit) => hadDiskError(exit) && 'a store may stop after an I/O error',
} as const satisfies Excuse;

export const exitExcuses = [
  afterDiskFault,
  {
    id: 'damaged-data',
    level: 'detail',
    text: {
      what: 'Any exit, and staying down',
      nodes: 'A node whose data a fault has damaged',
      howLong: 'The rest of the run',
      why: 'Refusing to run on damaged data is correct.',
    },
    exit: (exit) => has(exit, 'damaged') && 'a fault damaged its data',
    outage: (outage) => has(outage, 'damaged') && 'a fault damaged its data',
  },
  {
    id: 'joining',
    level: 'detail',
    text: {
      what: 'Giving up',
      nodes: 'A joining node, while another fault hits it, its peers or its links',
      howLong: `Until ${graceSeconds} s after that fault`,
      why: 'A join cannot succeed without the cluster, and is tried again.',
    },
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
    level: 'detail',
    text: {
      what: 'Giving up, and staying down',
      nodes: 'A node that is being removed from the cluster',
      howLong: 'From the request until its join begins',
      why: 'A removed node has no work.',
    },
    exit: (exit) =>
      has(exit, 'removed') && !has(exit, 'joining') && hasGivenUp(exit) && 'it was removed from the cluster',
    outage: (outage) =>
      has(outage, 'removed') && !has(outage, 'joining') && 'it was removed from the cluster',
  },
  {
    id: 'stopping',
    level: 'detail',
    text: {
      what: 'Giving up, other uncaught errors and panics after SIGTERM, and giving up under a restart policy while the cluster stops',
      nodes: 'A node that is being stopped',
      howLong: 'Until it has stopped',
      why:
        'A shutdown may interrupt work, and all nodes are stopped at once. Exits during the run’s own ' +
        'shutdown are not listed.',
    },
    exit: (exit) =>
      (exit.isRequested === true || (exit.stage === 'shutdown' && isRetried(exit))) &&
      !hasFailedAssertion(exit) &&
      'it was being stopped',
  },
  {
    id: 'startup',
    level: 'detail',
    text: {
      what: 'Giving up, and other uncaught errors',
      nodes: 'A node with a restart policy',
      howLong: 'Until the cluster is ready',
      why: 'It may start before the services or tables that it needs.',
    },
    exit: (exit) =>
      exit.stage === 'startup' &&
      exit.isSupervised &&
      exitKind(exit) !== 'abort' &&
      `the cluster was still starting, ${restarted}`,
  },
  {
    id: 'service-down',
    level: 'detail',
    text: {
      what: 'Giving up with an outage error',
      nodes:
        'A node with a restart policy, if a fault or an exit hit a service that it uses, or the link to ' +
        'it, or if a fault paused it, slowed it or changed its clock',
      howLong: `Until ${graceSeconds} s after that service is back, and once more at any later time`,
      why: 'Crash-only software leaves retries to its supervisor, and an idle connection fails only when it is next used.',
    },
    exit(exit, run) {
      const outage = isRetried(exit) && blamesOutage(exit) && possibleCause(exit, run);
      return outage && `it gave up after ${outageText(outage)}, ${restarted}`;
    },
  },
  {
    id: 'job-or-worker',
    level: 'detail',
    effect: 'stall',
    text: {
      what: 'Exit code 0',
      nodes: 'A service that may be a job, after a fault on a service that it uses',
      howLong: 'The rest of the run',
      why: 'It may have finished, or be a worker that gave up. Set `oneShot` on its role.',
    },
    exit(exit, run) {
      const outage =
        isCompletion(exit) && outagesBefore(exit, run).findLast(({ node }) => node !== exit.node);
      if (!outage) return false;
      return `it may be a job, or a worker that gave up after ${outageText(outage)}; set oneShot on its role to true or false`;
    },
  },
  {
    id: 'job',
    level: 'detail',
    text: {
      what: 'Exit code 0, and giving up under a restart policy before that',
      nodes: 'A service that may be a job',
      howLong: 'Until it has completed',
      why: 'Few Compose files mark their jobs.',
    },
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
    level: 'detail',
    text: {
      what: 'Exit code 0, unless the log ends with an exception',
      nodes: 'A node whose restart policy starts it again after that code',
      howLong: 'The whole run. A node that keeps exiting at once has not come back.',
      why: 'A worker may exit after some jobs to free its memory.',
    },
    exit: (exit) => isRecycling(exit) && `it reported no error, ${restarted}`,
  },
  {
    id: 'orchestrator',
    level: 'detail',
    text: {
      what: 'Stopping without an error',
      nodes:
        'A node of a running cluster that other tooling restarts, if a fault hit it or a service that it uses',
      howLong: `Until ${graceSeconds} s after that fault`,
      why: 'That tooling stops a node that fails its probes.',
    },
    exit(exit, run) {
      const hit = [exit.node, ...(exit.uses ?? [])];
      const outage = mayBeStoppedByOthers(exit) && currentOutage(exit, outagesBefore(exit, run, hit));
      return outage && `other tooling restarted it during ${outageText(outage)}`;
    },
  },
  {
    id: 'unexplained-exit',
    level: 'detail',
    effect: 'stall',
    text: {
      what: 'What `service-down` or `orchestrator` would excuse',
      nodes: 'The same nodes',
      howLong: 'If its log ends without an outage error, or no fault was active',
      why: 'It may have crashed, or may have had a reason to stop.',
    },
    exit(exit, run) {
      if (mayBeStoppedByOthers(exit))
        return 'other tooling may have stopped it; look at its events, such as a failed probe or a memory limit';
      const outage = isRetried(exit) && possibleCause(exit, run);
      return (
        outage &&
        `it may have given up after ${outageText(outage)}; if its error says so, add that to outageErrors`
      );
    },
  },
] as const satisfies readonly Excuse[];
