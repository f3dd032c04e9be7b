// A corruption kills its node first. If the other nodes then fail to converge, it is undone and skipped, but the node has been down.

import type { Evidence } from './fault-record.ts';

export interface AbandonedKill {
  readonly node: string;
  /** From the start of the call until it gave up. */
  readonly downMs: number;
  /** The call did not restart the node. */
  readonly staysDown: boolean;
}

/** The nodes that a call killed before it skipped them. */
export function abandonedKills({ nodes = {} }: Evidence): readonly AbandonedKill[] {
  return Object.entries(nodes).flatMap(([node, { status, downMs, now }]) =>
    status === 'skipped' && downMs !== undefined ? { node, downMs, staysDown: now === 'dead' } : [],
  );
}
