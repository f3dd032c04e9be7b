// The rules for the outgoing packets of a node as input for `tc -batch`: a class for each affected destination, with a queue that applies
// the rule. Packets to other destinations bypass the classes.

import type { OutboundRule, Rules } from '../helper/protocol.ts';
import { ofFamily } from './address-family.ts';

/** Identifies our queue. */
export const rootHandle = 'fa17:';

/** Classes only sort packets. This rate is faster than any link between containers. */
const unlimited = 'rate 32gbit quantum 60000';
/** A full queue drops packets, so it must hold everything that a connection sends during the longest delay. */
const maxQueuedPackets = 100_000;

/** The lines of a batch, empty without rules. Expects that the interface does not have our queue yet. */
export function shapingBatch(outbound: Rules['outbound'], device: string): readonly string[] {
  if (outbound.length === 0) return [];
  return [
    `qdisc add dev ${device} root handle ${rootHandle} htb default 0`,
    ...classes(outbound).flatMap(({ queue, toAddresses }, i) => {
      const classId = `${rootHandle}${(i + 1).toString(16)}`;
      const to = `flowid ${classId}`;
      const filter = `filter add dev ${device} parent ${rootHandle}`;
      return [
        `class add dev ${device} parent ${rootHandle} classid ${classId} htb ${unlimited}`,
        `qdisc add dev ${device} parent ${classId} ${queue}`,
        ...ofFamily(toAddresses, 'v4').map(
          (address) => `${filter} protocol ip prio 1 u32 match ip dst ${address}/32 ${to}`,
        ),
        ...ofFamily(toAddresses, 'v6').map(
          (address) => `${filter} protocol ipv6 prio 2 u32 match ip6 dst ${address}/128 ${to}`,
        ),
      ];
    }),
  ];
}

interface ShapingClass {
  readonly queue: string;
  readonly toAddresses: readonly string[];
}

/**
 * Each limit applies to one link and has its own class. netem treats each packet separately, so equal rules share a class: kernels refuse a
 * second netem beside one that duplicates packets.
 */
function classes(outbound: Rules['outbound']): readonly ShapingClass[] {
  const found = new Map<string, ShapingClass>();
  for (const { name, toAddresses, rule } of outbound) {
    const queue = queueOf(rule);
    const key = rule.kind === 'limit' ? `limit ${name}` : queue;
    found.set(key, { queue, toAddresses: [...(found.get(key)?.toAddresses ?? []), ...toAddresses] });
  }
  return [...found.values()];
}

function queueOf(rule: OutboundRule): string {
  const netem = `netem limit ${maxQueuedPackets}`;
  switch (rule.kind) {
    case 'limit': {
      const { bytesPerSecond } = rule;
      // tbf splits the large packets of TCP offloading, which a class of htb would let through whole.
      const rate = `rate ${Math.max(8, Math.round(bytesPerSecond * 8))}bit`;
      return `tbf ${rate} burst ${burstBytes(bytesPerSecond)}b limit ${heldBytes(bytesPerSecond)}b`;
    }
    case 'delay': {
      const jitter = rule.jitterMs === undefined ? '' : ` ${microseconds(rule.jitterMs)}`;
      return `${netem} delay ${microseconds(rule.delayMs)}${jitter}`;
    }
    case 'duplicate':
      return `${netem} duplicate ${percent(rule.share)}`;
    case 'reorder':
      return `${netem} delay ${microseconds(rule.delayMs)} reorder ${percent(rule.share)}`;
  }
}

/** The longest that a packet waits in this rule's queue. */
export function maxQueueMs(rule: OutboundRule): number {
  switch (rule.kind) {
    case 'limit':
      return (1000 * heldBytes(rule.bytesPerSecond)) / Math.max(1, rule.bytesPerSecond);
    case 'delay':
      return rule.delayMs + (rule.jitterMs ?? 0);
    case 'duplicate':
      return 0;
    case 'reorder':
      return rule.delayMs;
  }
}

/** Bytes that may pass at once: two packets, or 10 ms of traffic if that is more. */
export function burstBytes(bytesPerSecond: number): number {
  return Math.max(3_200, Math.round(bytesPerSecond / 100));
}

/** Bytes that may wait before packets are dropped: 0.5 s of traffic, at least the initial window of several connections. */
function heldBytes(bytesPerSecond: number): number {
  return Math.max(64 * 1024, Math.round(bytesPerSecond / 2));
}

function microseconds(ms: number): string {
  return `${Math.round(ms * 1000)}us`;
}

function percent(share: number): string {
  return `${Number((share * 100).toFixed(6))}%`;
}
