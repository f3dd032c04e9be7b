// Warns of a node that keeps sending an old term of Raft after the last fault.

import { excused, staleTerm } from '../../../../checkers/excused-event.ts';
import { faultSpans } from '../../../../checkers/faults/fault-spans.ts';
import { plural } from '../../../../checkers/plural.ts';
import type { RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import type { RaftRecording } from '../../../../checkers/raft/events.ts';
import { type Period, staleSendersIn } from '../../../../checkers/raft/stale-senders.ts';
import { nanosPerSecond } from '../../../core/time/clock.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import type { Outcome } from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

export function withStaleSenders(
  findings: RaftFindings,
  { events }: RaftRecording,
  run: JudgedRun,
): RaftFindings {
  if (findings.messages === 0) return findings;
  const removed = run.timeline.nodesHitBy('membership');
  const staleSenders = staleSendersIn(events, faultPeriods(run)).filter(
    ({ node }) => !removed.includes(node),
  );
  return staleSenders.length === 0 ? findings : { ...findings, staleSenders };
}

/** A fault that needs no heal ends with its call. The start of the cluster counts as a fault. */
function faultPeriods({ plan: { faults }, timeline: { history, calls } }: JudgedRun): readonly Period[] {
  const lasting = faultSpans(
    history,
    faults.filter(({ to }) => to.length > 0),
  );
  const injections = calls.filter(({ f }) => faults.some(({ from }) => from.includes(f)));
  return [
    { from: -Infinity, to: 0 },
    ...lasting,
    ...injections.map(({ index, completion }) => ({
      from: history.time(index),
      to: history.time(completion),
    })),
  ];
}

export function checkStaleTerms({ raftFindings }: Pick<CheckedRun, 'raftFindings'>): Outcome {
  const reason = 'Raft is safe under any delay; look for a deadlock, or a timer that was never stopped';
  const items = (raftFindings?.staleSenders ?? []).map(
    ({ node, term, laterTerm, requests, durationNanos }) => {
      const seconds = Math.round(durationNanos / nanosPerSecond);
      const sentence =
        `${node} kept sending term ${term} for ${seconds} s without a fault ` +
        `(${plural(requests, 'request')}), although it had seen term ${laterTerm}`;
      return excused({
        excuse: staleTerm,
        level: 'warning',
        signature: 'kept sending an old term',
        sentence,
        reason,
      });
    },
  );
  return { items };
}
