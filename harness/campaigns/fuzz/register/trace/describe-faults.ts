// Describes nemesis steps and network partitions. Pure.

import type { Op } from '../../../../../checkers/history/operation.ts';
import type { Json } from '../../../../../checkers/json.ts';
import { isJsonObject } from '../../../../../checkers/json.ts';

/** `nemesis: kill n1, n2`, `nemesis: bump-clock n1 (byMs 4)`, `nemesis: pause the leader`. */
export function describeFaultStep({ f, value }: Pick<Op, 'f' | 'value'>): string {
  const fields = (isJsonObject(value) ? value : { targets: value }) as Readonly<
    Record<string, Json | undefined>
  >;
  const { targets, ...amounts } = fields;
  const nodes = Array.isArray(targets)
    ? targets.join(', ')
    : targets === 'primaries'
      ? 'the leader'
      : typeof targets === 'string'
        ? targets
        : undefined;
  const details = Object.entries(amounts).map(
    ([name, amount]) => `${name} ${typeof amount === 'number' ? amount : JSON.stringify(amount)}`,
  );
  const words = [f, nodes, details.length === 0 ? undefined : `(${details.join(', ')})`];
  return `nemesis: ${words.filter((word) => word !== undefined).join(' ')}`;
}

/**
 * Describes which nodes do not receive messages of which others. Nodes that miss the same ones form a side; for a partition that is
 * not symmetric, lists the lost messages.
 */
export function describeCut(unheard: ReadonlyMap<string, readonly string[]>): string {
  if (unheard.size === 0) return 'partition healed';
  const isMutual = [...unheard].every(([receiver, names]) =>
    names.every((name) => unheard.get(name)?.includes(receiver) === true),
  );
  const sides = new Map<string, string[]>();
  for (const [receiver, names] of unheard) {
    const senders = names.toSorted().join(', ');
    sides.set(senders, [...(sides.get(senders) ?? []), receiver]);
  }
  const lines = [...sides].map(([senders, receivers]) => ({
    senders,
    receivers: receivers.toSorted().join(', '),
  }));
  const [one, two] = lines.toSorted((a, b) => a.receivers.length - b.receivers.length);
  if (isMutual && lines.length === 2 && one?.senders === two?.receivers && two?.senders === one?.receivers) {
    return `partition between ${one?.receivers} and ${two?.receivers}`;
  }
  return lines
    .map(({ senders, receivers }) => `messages from ${senders} to ${receivers} are lost`)
    .join('; ');
}
