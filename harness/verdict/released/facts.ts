// Reads the runs of released versions, which recorded conclusions instead of the facts behind them. They keep their verdicts.

import {
  awaitRecoveryCall,
  type LostService,
  lapValue,
  type StallEvidence,
} from '../../../checkers/faults/liveness.ts';
import type { UnexpectedExit } from '../../core/environment.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import type { OutageRules } from '../checks/recovery.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import type { Ruling } from '../excuses/excuses.ts';
import { allowedStall } from '../excuses/outage-excuses.ts';
import type { Timeline } from '../timeline.ts';

/** Versions up to 0.5.0 compared their laps while they ran. */
export function recordedFailures({ calls, history }: Timeline) {
  const waits = calls
    .filter(({ f, index }) => f === awaitRecoveryCall && history.value(index) !== lapValue)
    .map(({ outcome }) => outcome.evidence as Partial<StallEvidence> & { lostServices?: LostService[] });
  const stall =
    waits[0]?.timeoutMs === undefined ? undefined : ({ attempts: 0, ...waits[0] } as StallEvidence);
  return { stall, lost: waits.flatMap(({ lostServices = [] }) => lostServices) };
}

/** Versions up to 0.3.0 added these members to a stall's evidence, a node's return and the checker of `actions`. */
interface RecordedExcuse {
  readonly excuse?: string;
  readonly mayStayDown?: boolean;
}

/** They recorded only the exits that were crashes. */
export function releasedExits(crashes: readonly UnexpectedExit[]): readonly RecordedExit[] {
  return crashes.map((exit) => ({ ...exit, stage: 'operations' }));
}

/** After these faults, those versions did not require a log to deliver its records in time. */
const delayingFaults = ['clock', 'monotonic', 'disk-full', 'disk-error', 'disk-read-only'];

export function releasedRules(run: JudgedRun, checker: object | undefined): OutageRules {
  const isLog = Object(checker).checker === 'log';
  return (outage, subject): Ruling | undefined => {
    const id = 'recorded';
    if (subject === 'deadline' && isLog) {
      const hit = run.timeline.firstHit(delayingFaults, run.plan.nodes);
      return hit === undefined ? undefined : { id, effect: 'unknown', reason: `${hit} may delay delivery` };
    }
    if (typeof subject === 'object' && Object(subject).state === 'exempt')
      return { id, effect: 'valid', reason: subject.detail };
    if (typeof subject === 'object' && subject.state === 'crashed')
      return { id, effect: 'unknown', reason: 'it had crashed' };
    const allowed = subject !== 'deadline' && allowedStall.outage(outage, run);
    if (allowed) return { id: allowedStall.id, effect: allowedStall.effect, reason: allowed };
    const recorded =
      subject === 'cluster'
        ? recordedFailures(run.timeline).stall
        : subject === 'deadline'
          ? checker
          : subject;
    const { excuse, mayStayDown } = Object(recorded) as RecordedExcuse;
    return excuse === undefined
      ? undefined
      : { id, effect: mayStayDown ? 'unknown' : 'stall', reason: excuse };
  };
}

/** Runs of versions up to 0.4.0 had no control run, and keep their verdicts without one. */
export function predatesControls({ progressCalls }: JudgedRun['plan']): boolean {
  return progressCalls === undefined;
}
