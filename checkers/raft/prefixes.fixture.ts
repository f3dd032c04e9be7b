import { checkPrefix } from './check-prefix.ts';
import type { RaftRecording } from './events.ts';
import { undisturbed } from './rules/knowledge.ts';
import { runToEnd } from './slices.ts';

/** The breaches at which a run with these messages could have been stopped. */
export function settledInPrefixes({ source, events }: RaftRecording): readonly string[] {
  const all = [...events];
  const found: string[] = [];
  for (let length = 50; length < all.length; length = Math.ceil(length * 1.4)) {
    const prefix = { source, events: all.slice(0, length) };
    const { settled } = runToEnd(checkPrefix(prefix, { ...undisturbed, firstFaultAt: 0 }));
    found.push(...settled.map(({ rule, fact }) => `${rule} after ${length} events: ${fact}`));
  }
  return found;
}
