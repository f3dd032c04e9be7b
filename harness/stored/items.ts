// Migrates the excused events and the omissions of any stored result. Up to 0.10.0, gaps in a run were stored as excused events, and
// the level of an event was that of its row in the table of excuses. Pure.

import { eachObject, elementsOf, ifObject, type Members, membersOf, update } from './members.ts';

const failover = { kind: 'situation', name: 'failover' };

/** By former row: what today's item has besides its name and reason. */
const gaps: Readonly<Record<string, Members>> = {
  'unknown-leader': { level: 'warning' },
  'no-failover': { level: 'warning', closedBy: failover },
  'unshown-replication': { level: 'warning', closedBy: failover, isInHeadline: true },
  'unaimed-fault': { level: 'detail' },
  'unread-keys': { level: 'warning' },
  'unchecked-large-values': { level: 'warning' },
  'unchecked-follower': { level: 'warning' },
  'recurring-exits': { level: 'detail' },
  'turned-off': { level: 'detail' },
  'unseen-raft': { level: 'warning', closedBy: { kind: 'check', name: 'raft-rules' } },
  'idle-raft-rules': { level: 'detail' },
  'unread-raft': { level: 'warning' },
  'raft-doubt': { level: 'detail' },
  'unread-setting': { level: 'warning' },
};

const warnings = ['slow-shutdown', 'stale-term', 'absent-key-error', 'without-faults', 'hanging-call'];

/** `holder` has the lists `excused` and `omissions`, or either. Today's items stay as they are. */
export function migrateItems(holder: Members): Members {
  const former = elementsOf(holder['excused']).filter(isGap);
  const omissions = [...elementsOf(holder['omissions']), ...former.map(membersOf).flatMap(asOmissions)];
  return update(former.length === 0 ? holder : { ...holder, omissions }, {
    excused: (events) =>
      migrateEvents(Array.isArray(events) ? events.filter((each) => !isGap(each)) : events),
    // Up to 0.8.0, every omission was a warning.
    omissions: (all) => eachObject(all, (each) => ({ status: 'unchecked', level: 'warning', ...each })),
  });
}

export function withMigratedItems(holder: unknown): unknown {
  return ifObject(holder, migrateItems);
}

export function migrateEvents(events: unknown): unknown {
  return eachObject(events, (event) => {
    if (event['status'] !== undefined) return event;
    const isOutage = String(event['signature']).startsWith('no operation succeeded during');
    return {
      status: 'excused',
      level: levelOf(event),
      ...event,
      ...(isOutage && { excuse: 'fault-outage' }),
    };
  });
}

function isGap(event: unknown): boolean {
  return Object.hasOwn(gaps, String(membersOf(event)['excuse']));
}

function asOmissions({ excuse, signature, reason: why }: Members): readonly Members[] {
  const gap = { ...gaps[String(excuse)], kind: 'other', name: signature, why };
  if (excuse !== 'idle-raft-rules') return [gap];
  const rules = String(signature)
    .replace(/^Raft's rules? /, '')
    .split(', ');
  return rules.map((name) => ({ ...gap, kind: 'rule', name, closedBy: { kind: 'rule', name } }));
}

function levelOf({ excuse, exception }: Members): string {
  const { kind } = membersOf(exception);
  return warnings.includes(String(excuse)) || kind === 'bug' || kind === 'dead-thread' ? 'warning' : 'detail';
}

/** A check of the run lists these again, as gaps. */
export function withoutGapNotes(notes: unknown): unknown {
  const ofGap = /never served a client, so no result shows|^the leader never changed, although/;
  return Array.isArray(notes) ? notes.filter((note) => !ofGap.test(String(note))) : notes;
}
