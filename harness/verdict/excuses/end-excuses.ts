// The rows of the table of excuses for a failure that only the end of a run shows.

import { answerOfControl, isInControl, isNewError } from '../checks/control-evidence.ts';
import { isOpen } from '../laps/lost-services.ts';
import { quotaAdvice } from '../notes/added-keys-advice.ts';
import { sharesNoWrite } from '../notes/replication-gaps.ts';
import type { EndFailure, Excuse } from './excuse.ts';

/** A control run can excuse these. It can only make the others unknown. */
const isSymptom = ({ kind }: EndFailure): boolean => ['errors', 'stale', 'slow'].includes(kind);

export const withoutControl = {
  id: 'no-control',
  level: 'detail',
  effect: 'stall',
  text: {
    what: 'What `without-faults` would excuse',
    nodes: 'Every node',
    howLong: 'If the control run did not reach its end, and on a running cluster, which gets none',
    why: 'Nothing shows that a fault caused it.',
  },
  endFailure: (failure, { control, plan }) =>
    (control === undefined && !plan.isAttached
      ? failure.kind !== 'hang'
      : (control?.isPartial ?? plan.isAttached) && isSymptom(failure)) &&
    'no control run shows whether it also happens without faults',
} as const satisfies Excuse;

export const withoutFaults = {
  id: 'without-faults',
  level: 'warning',
  text: {
    what:
      'Errors after the quiet time, a call that keeps failing in part or stays slow, an action that is always ' +
      'refused, a property that one node never answers, and a node that lacks writes',
    nodes: 'Every node',
    howLong: 'If the run had no faults, or its control run fails in the same way, before any crash',
    why: 'Sessions expire, caches are stale, and a system slows down as its data grows.',
  },
  endFailure(failure, run) {
    const isOwnControl =
      !run.timeline.hasFaults && (failure.rises === undefined || run.timeline.firstServerExitAt === Infinity);
    return (
      isSymptom(failure) &&
      (isOwnControl || isInControl(failure, run.control)) &&
      'it also happens without faults'
    );
  },
} as const satisfies Excuse;

const unreplicated = {
  id: 'unreplicated',
  level: 'detail',
  effect: 'stall',
  text: {
    what: 'A node that lacks writes, even without faults',
    nodes: 'Every node of a system without roles',
    howLong: 'If no node ever returned a write to another, unless the test has `--allow stale`',
    why: 'The store may not replicate at all, or only on a slow timer.',
  },
  endFailure(failure, run) {
    const { roles, nodes, allow = [] } = run.plan;
    const mustReplicate = roles === undefined && nodes.length > 1 && !allow.includes('stale');
    return (
      mustReplicate &&
      failure.kind === 'stale' &&
      withoutFaults.endFailure(failure, run) &&
      sharesNoWrite(run) &&
      'replication may only be slow, although no node ever returned what was written to another'
    );
  },
} as const satisfies Excuse;

const unclearControl = {
  id: 'unclear-control',
  level: 'detail',
  effect: 'stall',
  text: {
    what: 'What `without-faults` would excuse',
    nodes: 'Every node',
    howLong:
      'If the control run shows it only some time after a crash, or has too few calls to show that an error is new',
    why: 'It may follow from any restart, or from none.',
  },
  endFailure(failure, { control }) {
    if (control?.afterCrash?.includes(failure.signature))
      return 'the control run shows it only after a crash, so nothing tells whether it needs a restart';
    const isUnclear =
      answerOfControl(failure, control) === 'open' && isOpen(failure) && isNewError(failure, control);
    return (
      isUnclear &&
      'too few calls were made before any fault or exit to show that the error is new; raise --rate'
    );
  },
} as const satisfies Excuse;

export const tooFewCalls = {
  id: 'too-few-calls',
  level: 'detail',
  text: {
    what: 'An error that may have become more frequent',
    nodes: 'Every node',
    howLong: 'If it also occurs without faults, and the comparison stays open',
    why: 'The difference may be chance.',
  },
  endFailure(failure, { control }) {
    const answer = answerOfControl(failure, control);
    const isUndecided = answer === undefined ? isOpen(failure) : answer === 'open';
    return (
      isUndecided &&
      control?.isPartial !== true &&
      !isNewError(failure, control) &&
      'the error also occurs without faults, and the calls are too few to tell whether it became more frequent'
    );
  },
} as const satisfies Excuse;

export const endExcuses = [
  {
    id: 'latency-limit',
    level: 'detail',
    text: {
      what: 'A kind of call that stays far slower than in the warm-up',
      nodes: 'Every node',
      howLong: 'While its median is within the limit of `--at-most median=DURATION`',
      why: 'You have said how slow is too slow.',
    },
    endFailure: ({ slowdown }, { plan }) =>
      slowdown && slowdown.ms <= (plan.costLimits?.medianMs ?? 0) && 'it is within the limit of --at-most',
  },
  unreplicated,
  withoutFaults,
  unclearControl,
  tooFewCalls,
  {
    id: 'load',
    level: 'detail',
    effect: 'stall',
    text: {
      what: 'Answering every call with an error',
      nodes: 'Every node',
      howLong: 'If the control run ends with the same error, and none of its nodes exited',
      why: 'The load may have used up a quota.',
    },
    endFailure: ({ kind, signature }, { control, timeline }) =>
      kind === 'outage' &&
      control?.failures.includes(signature) &&
      [
        'the load alone has the same effect, as with a quota; raise that limit, or lower --rate or --time-limit',
        ...quotaAdvice(timeline.history),
      ].join('; '),
  },
  {
    id: 'late-work',
    level: 'detail',
    effect: 'stall',
    text: {
      what: 'A missed deadline',
      nodes: 'Every node in the simulator',
      howLong: 'If the property took even longer to hold in the control run',
      why: 'The work may wait for a slow timer.',
    },
    endFailure({ signature, wait }, { control }) {
      const { totalMs = 0, unchangedMs = 0 } = control?.waits?.[signature] ?? {};
      if (wait === undefined || totalMs <= wait.totalMs || unchangedMs < wait.unchangedMs) return false;
      // A restart may set a timer back, so the advice leaves a margin.
      return `without faults the work is only late, and done after ${Math.ceil(totalMs / 1000)} s; use --final-timeout ${Math.ceil(totalMs / 30_000)}m`;
    },
  },
  withoutControl,
] as const satisfies readonly Excuse[];
