// The moments at which nodes crashed, left the cluster and joined it. Pure.

import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import { crashedText } from '../../../harness/core/crash-logs/crashed-text.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { findDetails } from '../../../harness/verdict/details.ts';

export interface NodeEvent {
  readonly kind: 'crash' | 'removed' | 'added' | 'unconfirmed';
  readonly node: string;
  /** Nanoseconds since the start of the history. */
  readonly time: number;
  readonly text: string;
}

const changes = new Map<string, 'removed' | 'added'>([
  ['shrink', 'removed'],
  ['shrink-cut-off', 'removed'],
  ['shrink-twice', 'removed'],
  ['grow', 'added'],
]);

export function nodeEvents({ history, result }: Pick<TestRun, 'history' | 'result'>): readonly NodeEvent[] {
  const crashes = (findDetails(result, 'crashes') ?? []).flatMap((crash): NodeEvent[] => {
    const { node, time, site } = crash;
    return time === undefined
      ? []
      : [{ kind: 'crash', node, time, text: `${node} ${crashedText(crash)} (${site})` }];
  });
  return [...crashes, ...membershipChanges(history)];
}

function membershipChanges(history: History): readonly NodeEvent[] {
  return faultCalls(history).flatMap(({ f, completion, outcome: { status, evidence } }) => {
    const [change, targets] = [changes.get(f), evidence.targets];
    if (change === undefined || targets === undefined) return [];
    const time = history.time(completion);
    return targets.map(
      (node): NodeEvent =>
        status === 'applied' && evidence.isolated === undefined
          ? { kind: change, node, time, text: `${node} was ${change}` }
          : {
              kind: 'unconfirmed',
              node,
              time,
              text: `${node} was to be ${change}, which was not confirmed`,
            },
    );
  });
}
