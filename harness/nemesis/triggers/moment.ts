// A moment is an event of a node, as it happens. Pure.

import { isMessageEvent, type Trigger, type TriggerEvent } from '../../../checkers/faults/trigger.ts';
import { hasEntries, type RaftMessage } from '../../../checkers/raft/events.ts';
import type { NodeName } from '../../core/environment.ts';
import type { ExactMoment, MomentKind } from '../../core/moment-watch.ts';

export interface Moment {
  readonly node: NodeName;
  /** The most specific name. */
  readonly event: TriggerEvent;
  readonly to?: NodeName;
  readonly message?: RaftMessage;
  /** Present if the simulation stands still for it. */
  readonly exact?: ExactMoment;
}

/** Like a trigger, but for any of several nodes. */
export interface Awaited extends Pick<Trigger, 'when' | 'event'> {
  readonly nodes: readonly NodeName[];
  readonly to?: readonly NodeName[] | undefined;
}

export function awaitedBy({ when, node, event, to }: Trigger): Awaited {
  return { when, event, nodes: [node], to: to === undefined ? undefined : [to] };
}

export function momentKindOf({ when, event }: Pick<Trigger, 'when' | 'event'>): MomentKind {
  if (isMessageEvent(event)) return 'message';
  return event === 'sync' && when === 'after' ? 'synced' : event;
}

export function isAwaited(awaited: Awaited, moment: Moment): boolean {
  const { nodes, to } = awaited;
  if (!nodes.includes(moment.node) || to?.includes(moment.to ?? '') === false) return false;
  if (moment.exact !== undefined && moment.exact.kind !== momentKindOf(awaited)) return false;
  return namesOf(moment).includes(awaited.event);
}

function namesOf({ event, message }: Moment): readonly TriggerEvent[] {
  if (event !== 'election') return isMessageEvent(event) ? [event, 'message'] : [event];
  return [event, message !== undefined && hasEntries(message) ? 'append' : 'heartbeat', 'message'];
}

/** The sides of it on which a fault can strike. The start and the end of a sync are moments of their own. */
export function sidesOf({ exact }: Moment): readonly Trigger['when'][] {
  if (exact === undefined || exact.kind === 'synced') return ['after'];
  return exact.kind === 'sync' ? ['before'] : ['before', 'after'];
}
