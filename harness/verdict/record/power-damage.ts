// Names the files that a power loss damaged on a node. Pure.

import { type FaultCall, faultCalls } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import { damageText, type PowerLoss } from '../../../checkers/raft/power-losses.ts';

const maxLosses = 5;

/** Each at the start of its call, since the node may be back before the call ends. */
export function listPowerLosses(
  history: History,
  calls: readonly FaultCall[] = faultCalls(history),
): readonly PowerLoss[] {
  return calls
    .filter(({ f }) => f === 'power-off')
    .flatMap(({ index, outcome }) =>
      Object.entries(outcome.evidence.nodes ?? {})
        .filter(([, { status }]) => status === 'applied')
        .map(([node, { lost }]) => ({
          node,
          time: history.time(index),
          ...(lost && { dropped: lossesText(lost) }),
        })),
    );
}

/** Undefined if the node has served since its last power loss. `until` is in nanoseconds. */
export function powerDamage(history: History, node: string, until = Infinity): string | undefined {
  const last = faultCalls(history)
    .flatMap(({ completion, outcome }) => {
      const lost = outcome.evidence.nodes?.[node]?.lost;
      return lost === undefined ? [] : { completion, lost };
    })
    .findLast(({ completion }) => history.time(completion) <= until);
  if (last === undefined || hasServed(history, node, last.completion, until)) return undefined;
  return damageText(history.time(last.completion), lossesText(last.lost));
}

function lossesText(lost: readonly string[]): string {
  return `${lost.slice(0, maxLosses).join(', ')}${lost.length > maxLosses ? ', and more' : ''}`;
}

export function withPowerDamage(sentence: string, history: History, node: string, until?: number): string {
  const damage = powerDamage(history, node, until);
  return damage === undefined ? sentence : `${sentence}; ${damage}`;
}

function hasServed(history: History, node: string, since: number, until: number): boolean {
  for (let index = since; index < history.length && history.time(index) <= until; index++)
    if (history.type(index) === 'ok' && history.node(index) === node && history.partner(index) > since)
      return true;
  return false;
}
