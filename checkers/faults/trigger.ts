// A trigger is an event of a node, right before or after which a fault strikes. Pure.

import { isJsonObject, type Json } from '../json.ts';

/** By event, what the node sends. */
const messageWords = {
  message: 'a message',
  'pre-vote': 'a pre-vote request',
  'pre-vote-reply': 'its answer to a pre-vote request',
  vote: 'a vote request',
  'vote-reply': 'its answer to a vote request',
  election: 'its first append as the leader',
  append: 'entries',
  'append-reply': 'its acknowledgment of entries',
  'append-refusal': 'its refusal of an append',
  heartbeat: 'a heartbeat',
  'heartbeat-reply': 'its answer to a heartbeat',
  snapshot: 'a snapshot',
  'snapshot-reply': 'its answer to a snapshot',
} as const;

/** All but `message` are kinds of Raft's messages. */
export type MessageEvent = keyof typeof messageWords;

/** A message to a peer, a reply to a client, or a sync. */
export type TriggerEvent = MessageEvent | 'reply' | 'sync';

export const messageEvents = Object.keys(messageWords) as readonly MessageEvent[];
export const triggerEvents: readonly TriggerEvent[] = [...messageEvents, 'reply', 'sync'];

export type Trigger = {
  readonly when: 'before' | 'after';
  readonly node: string;
  readonly event: TriggerEvent;
  /** The receiver of a message. Default: any. */
  readonly to?: string;
};

export function isMessageEvent(event: TriggerEvent): event is MessageEvent {
  return Object.hasOwn(messageWords, event);
}

/** Undefined for any other value. */
export function parseTrigger(value: Json | undefined): Trigger | undefined {
  const { when, node, event: name, to, ...others } = isJsonObject(value) ? value : {};
  const event = triggerEvents.find((each) => each === name);
  if ((when !== 'before' && when !== 'after') || typeof node !== 'string') return undefined;
  if (event === undefined || Object.keys(others).length > 0) return undefined;
  if (to === undefined) return { when, node, event };
  return typeof to === 'string' && isMessageEvent(event) ? { when, node, event, to } : undefined;
}

/** Such as `a vote request to n2`. */
export function messageText({ event, to }: Pick<Trigger, 'event' | 'to'>): string {
  if (!isMessageEvent(event)) return 'a reply to a client';
  return to === undefined ? messageWords[event] : `${messageWords[event]} to ${to}`;
}

/** Such as `right after n1 sends a vote request to n2`. */
export function triggerText(trigger: Trigger): string {
  const { when, node, event } = trigger;
  return `right ${when} ${node} ${event === 'sync' ? 'syncs' : `sends ${messageText(trigger)}`}`;
}
