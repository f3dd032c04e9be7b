// Makes messages unreadable to an observer. The nodes still understand them.

import type { Random } from '../../../../core/random.ts';
import type { Packet, TraceEvent } from '../raft/messages.ts';

const disguises = ['opaque', 'all-renamed', 'renamed-except-term', 'payload-renamed'] as const;

export type Disguise = (typeof disguises)[number];

export interface Damage {
  readonly disguise: Disguise;
  readonly packets: ReadonlySet<Packet>;
}

const payloadNames: Readonly<Record<string, string>> = {
  entries: 'log',
  success: 'ok',
  voteGranted: 'agreed',
};

export function disguisedName(name: string, disguise: Disguise | undefined): string {
  if (disguise === undefined || (disguise === 'renamed-except-term' && name === 'term')) return name;
  return disguise === 'payload-renamed'
    ? (payloadNames[name] ?? name)
    : name.toLowerCase().split('').reverse().join('');
}

export function packetsOf(trace: readonly TraceEvent[]): Packet[] {
  return trace.flatMap((event) => (event.kind === 'send' ? event.packet : []));
}

export function damageSome(random: Random, packets: readonly Packet[], share: number): Damage {
  return { disguise: random.pick(disguises), packets: new Set(packets.filter(() => random.next() < share)) };
}

/** Damages any messages, or only those of one type, one sender, one link or one term. */
export function drawDamage(random: Random, trace: readonly TraceEvent[]): Damage {
  const packets = packetsOf(trace);
  const sample = random.pick(packets);
  const type = random.pick([...new Set(packets.map(({ message }) => message.type))]);
  const isEligible = random.pick<(packet: Packet) => boolean>([
    () => true,
    ({ message }) => message.type === type,
    ({ from }) => from === sample.from,
    ({ from, to }) => from === sample.from && to === sample.to,
    ({ message }) => message.term === sample.message.term,
  ]);
  return damageSome(random, packets.filter(isEligible), random.pick([0.02, 0.1, 0.5, 1]));
}
