// Names the files that a power loss damaged on a node that has not worked since. Pure.

import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';

const maxLosses = 5;

/** Such as `the power loss at 2.1 s had dropped bytes 0–9 of data/log`. `until` is in nanoseconds. */
export function powerDamage(history: History, node: string, until = Infinity): string | undefined {
  const last = faultCalls(history)
    .flatMap(({ completion, outcome }) => {
      const lost = outcome.evidence.nodes?.[node]?.lost;
      return lost === undefined ? [] : { completion, lost };
    })
    .findLast(({ completion }) => history.time(completion) <= until);
  if (last === undefined || hasServed(history, node, last.completion, until)) return undefined;
  const seconds = (history.time(last.completion) / 1e9).toFixed(1);
  const more = last.lost.length > maxLosses ? ', and more' : '';
  return `the power loss at ${seconds} s had dropped ${last.lost.slice(0, maxLosses).join(', ')}${more}`;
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
